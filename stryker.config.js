// Draws mutants of checkers, reports and exit codes: `npm run mutants:drawn`. CONTRIBUTING.md says how to use it.
export default {
  mutate: [
    'checkers/*.ts',
    'runs/engine/run/outcome.ts',
    'runs/commands/fuzz/fuzz-outcome.ts',
    'runs/commands/fuzz/campaign-outcome.ts',
    'runs/commands/matrix/cells.ts',
    'runs/output/**/*.ts',
    '!runs/output/pages/**',
    '!**/*.test.ts',
  ],
  // Tests run the compiled files.
  buildCommand: 'npm run build',
  testRunner: 'vitest',
  vitest: { configFile: 'test/answers/drawn-mutants/vitest.config.ts', related: false },
  plugins: ['@stryker-mutator/vitest-runner', './dist/test/answers/drawn-mutants/plugin.js'],
  ignorers: ['labels'],
  reporters: ['progress', 'survivors'],
  // A mutant that runs for ever is found by counting; this is for a machine that is busy.
  timeoutMS: 60_000,
  // There is no such file: the tool would rewrite tsconfig.json with a TypeScript older than ours.
  tsconfigFile: 'none.json',
  ignorePatterns: ['dist', 'coverage'],
}
