import fc from 'fast-check'
import { XMLParser, XMLValidator } from 'fast-xml-parser'
import { describe, expect, it } from 'vitest'
import { xmlDocument } from './xml.ts'

const parser = new XMLParser({
  ignoreAttributes: false,
  trimValues: false,
  parseTagValue: false,
  htmlEntities: true,
})

describe('an XML document', () => {
  it('has a line for each element, and leaves out attributes without a value', () => {
    const leaf = { name: 'c', attributes: { n: 1, file: undefined }, inside: '' }
    const text = { name: 'b', attributes: {}, inside: 'x\ny' }
    expect(xmlDocument({ name: 'a', attributes: {}, inside: [text, leaf] })).toBe(
      '<?xml version="1.0" encoding="UTF-8"?>\n<a>\n  <b><![CDATA[x\ny]]></b>\n  <c n="1"/>\n</a>',
    )
  })

  it('gives a parser the same text back, without the characters that XML forbids', () => {
    const allowed = [']]>', ']', '>', '<a>', '&', '"', "'", '\n', '\t', 'é', '🔒', '<![CDATA[']
    const forbidden = ['\u0000', '\u001B', '\uD800', '\uFFFE']
    fc.assert(
      fc.property(fc.array(fc.constantFrom(...allowed, ...forbidden)), (parts) => {
        const text = `.${parts.join('')}`
        const kept = `.${parts.filter((part) => allowed.includes(part)).join('')}`
        const xml = xmlDocument({ name: 'a', attributes: { text }, inside: text })
        expect(XMLValidator.validate(xml)).toBe(true)
        expect(parser.parse(xml)).toMatchObject({ a: { '@_text': kept, '#text': kept } })
      }),
      { seed: 1, numRuns: 500 },
    )
  })
})
