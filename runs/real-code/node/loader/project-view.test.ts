/** A simulated process sees POSIX paths, also if its host has those of Windows. */

import { posix, win32 } from 'node:path'
import { describe, expect, it } from 'vitest'
import { ProjectView, shownPathOf, shownUrl } from './project-view.ts'

describe('the view of a project on Windows', () => {
  const TOP = 'C:\\My Code\\shop'
  const view = new ProjectView([TOP, TOP], ['D:\\other', `${TOP}\\api`], win32)

  it.each([
    [`${TOP}\\src\\lock.ts`, '/project/src/lock.ts'],
    [TOP, '/project'],
    [`${TOP}-old\\a.js`, '/C:/My Code/shop-old/a.js'],
    ['D:\\store\\a.js', '/D:/store/a.js'],
    ['\\\\host\\share\\a.js', '/UNC/host/share/a.js'],
  ])('shows %s as %s, also through a URL', (real, shown) => {
    expect(view.shown(real)).toBe(shown)
    expect(view.real(shownPathOf(shownUrl(shown)))).toBe(real)
  })

  it('has the same current folder as on Linux', () => {
    const onLinux = new ProjectView(['/shop', '/shop'], ['/other', '/shop/api'], posix)
    expect([view.folder, onLinux.folder]).toEqual(['/project/api', '/project/api'])
    expect(view.real('../lua/free.lua')).toBe(`${TOP}\\lua\\free.lua`)
  })

  it('translates whole paths in errors, in both directions', () => {
    const message = `ENOENT: open '${TOP}\\lua\\free.lua'`
    const error = view.shownError(new Error(message))
    expect(error).toMatchObject({ message: "ENOENT: open '/project/lua/free.lua'" })
    expect(view.realError(error)).toMatchObject({ message })
  })
})
