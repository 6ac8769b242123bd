/** Helps to build regular expressions. */

/** The pattern that matches exactly this text. */
export const escaped = (text: string): string =>
  text.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`)
