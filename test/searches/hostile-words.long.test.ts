import { describeHostileWords } from './hostile-words.ts'

describeHostileWords(150)
