/** Turns a function that runs a job under its lock into `acquire` and `release`. */

export interface RunningJob {
  readonly finish: () => void
  readonly done: Promise<unknown>
}

/** Resolves when the job has begun. The job lasts until `finishJob`. */
export const beginJob = (withLock: (job: () => Promise<void>) => Promise<unknown>) =>
  new Promise<RunningJob>((resolve, reject) => {
    const done = withLock(() => new Promise((finish) => resolve({ finish, done })))
    done.then(() => reject(new Error('the job did not run')), reject)
  })

export const finishJob = ({ finish, done }: RunningJob) => {
  finish()
  return done
}
