/** Opens the browser of the user. */

/** Why no browser can be opened here; undefined if one can. */
const whyNoBrowser = (): string | undefined => {
  const { CI, DISPLAY, WAYLAND_DISPLAY, WSL_DISTRO_NAME } = process.env
  if (CI !== undefined && CI !== '' && CI !== 'false') return 'this is CI'
  const hasDisplay = [DISPLAY, WAYLAND_DISPLAY, WSL_DISTRO_NAME].some(Boolean)
  return process.platform === 'linux' && !hasDisplay ? 'there is no display' : undefined
}

/** Opens a file or an address in the browser; returns the reason if that is not possible. */
export const openInBrowser = async (target: string): Promise<string | undefined> => {
  const why = whyNoBrowser()
  if (why !== undefined) return why
  try {
    const { default: open } = await import('open')
    await open(target)
    return undefined
  } catch (error) {
    return String(error)
  }
}
