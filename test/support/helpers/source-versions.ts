/** Recognises whether an entry of `sources` names a version or a date. */

/** Numbers that are neither: those of issues and of parts of a text, also in lists, and durations. */
const OTHER_NUMBERS = [
  /(?:#|§|\b(?:issue|pull request|PR|RFC|worklog|chapter|section|figure|page|no\.)s?) ?\d[\d.]*(?:(?:,| and| to) #?\d[\d.]*)*/gi,
  /\b\d[\d.]* (?:ms|s)\b/g,
]

const YEAR = String.raw`(?:19|20)\d\d`
const MONTH =
  '(?:January|February|March|April|May|June|July|August|September|October|November|December)'

const FORMS = [
  // 4.7.0, v1.22.0, 5.0.0-beta.2
  String.raw`v?\d+(?:\.\d+)+(?:-(?:alpha|beta|rc)[.\d]*)?`,
  // PostgreSQL 15 manual
  String.raw`[A-Z]\w+ \d{1,2} (?:manual|reference|documentation)`,
  // (2017), (SIGMOD 1981)
  String.raw`\((?:[^()]* )?${YEAR}\)`,
  `${MONTH} ${YEAR}`,
  String.raw`${YEAR}-\d\d-\d\d`,
]

/** One of the forms as words of their own, so not as a part of an address or a file name. */
const VERSION_OR_DATE = new RegExp(
  String.raw`(?<=^|[\s(])(?:${FORMS.join('|')})(?=$|[\s,:;)]|\.$|\.\s)`,
)

/** Whether a reader can tell from the text which version of the software or of the page was modelled. */
export const namesVersionOrDate = (source: string): boolean =>
  VERSION_OR_DATE.test(OTHER_NUMBERS.reduce((rest, other) => rest.replace(other, '_'), source))
