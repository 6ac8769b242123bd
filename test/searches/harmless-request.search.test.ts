import { describeHarmlessRequest } from './harmless-request.ts'

describeHarmlessRequest(10_000)
