import { describeShrinking } from './shrinking.ts'

describeShrinking(50)
