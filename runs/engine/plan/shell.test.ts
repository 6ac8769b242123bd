import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { readPlan } from '../../files/plan-file.ts'
import { workflowTemplate } from '../../commands/new/workflow-template.ts'
import { currentHost, useHost } from './host.ts'
import { parsePlan } from './plan.ts'
import { commandLine, planCommand } from './repeat.ts'

describe('on Windows', () => {
  const host = currentHost()
  beforeEach(() => useHost({ ...host, isWindows: true }))
  afterEach(() => useHost(host))

  it('a command with a plan needs no quotes, and gives the same plan', () => {
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm: './locks.ts#old',
      scenario: `"ü' 锁 %a% $b???>>>`,
    })
    const command = planCommand(plan)
    expect(command).toMatch(/^npx locksim run \.\/locks\.ts#old --plan base64:[\w-]+$/)
    expect(readPlan(command.split(' ').at(-1) ?? '')).toEqual(plan)
  })

  it('other words get double quotes', () => {
    expect(commandLine(["./o'neil/a b.ts", 'pause,clock', '@scope/lock'])).toBe(
      `npx locksim "./o'neil/a b.ts" "pause,clock" "@scope/lock"`,
    )
  })

  it('a workflow is still written for Linux', () => {
    expect(workflowTemplate({ directory: '', folder: '$a', lockFile: undefined })).toContain(`'$a'`)
  })
})
