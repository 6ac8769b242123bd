import { describeHostileWords } from './hostile-words.ts'

describeHostileWords(4_000)
