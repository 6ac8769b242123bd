/** Writes XML: elements with attributes, and with other elements or a text inside. */

export interface XmlElement {
  readonly name: string
  /** Those that are undefined are left out. */
  readonly attributes: Readonly<Record<string, string | number | undefined>>
  readonly inside: readonly XmlElement[] | string
}

/** XML 1.0 has no way to write these, not even as an entity. */
const FORBIDDEN = /[^\t\n\r\x20-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '"': '&quot;',
  '\t': '&#x9;',
  '\n': '&#xA;',
  '\r': '&#xD;',
}

const quoted = (value: string): string =>
  `"${value.replace(FORBIDDEN, '').replace(/[&<"\t\n\r]/g, (sign) => ENTITIES[sign] ?? sign)}"`

/** A section cannot contain its own end, so it is split there. */
const cdata = (text: string): string =>
  `<![CDATA[${text.replace(FORBIDDEN, '').replaceAll(']]>', ']]]]><![CDATA[>')}]]>`

const linesOf = ({ name, attributes, inside }: XmlElement, indent: string): readonly string[] => {
  const pairs = Object.entries(attributes).map(([key, value]) =>
    value === undefined ? '' : ` ${key}=${quoted(String(value))}`,
  )
  const start = `${indent}<${name}${pairs.join('')}`
  if (inside.length === 0) return [`${start}/>`]
  if (typeof inside === 'string') return [`${start}>${cdata(inside)}</${name}>`]
  const children = inside.flatMap((child) => linesOf(child, `${indent}  `))
  return [`${start}>`, ...children, `${indent}</${name}>`]
}

/** The document with this root, without the characters that XML forbids. */
export const xmlDocument = (root: XmlElement): string =>
  ['<?xml version="1.0" encoding="UTF-8"?>', ...linesOf(root, '')].join('\n')
