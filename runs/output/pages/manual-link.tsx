/** A link to the manual, if the page says where that is. Only the public site does: `locksim play` serves no manual. */
export const ManualLink = () => {
  const mark = document.querySelector<HTMLMetaElement>('meta[name="locksim-manual"]')
  return mark && <a href={mark.content}>Manual</a>
}
