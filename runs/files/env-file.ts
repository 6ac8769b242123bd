/** Recognises the files that hold the variables of one machine. */

const ENV_FILE = /(?:[\\/]\.env(?:[.-][^\\/]*)?|\.env)$/
const NOT_SECRET = /\.(?:example|sample|template|schema|[cm]?[jt]s)$/

export const isNamedEnvFile = (file: string): boolean =>
  ENV_FILE.test(file) && !NOT_SECRET.test(file)
