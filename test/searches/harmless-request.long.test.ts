import { describeHarmlessRequest } from './harmless-request.ts'

describeHarmlessRequest(200)
