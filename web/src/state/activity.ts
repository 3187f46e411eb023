// SPDX-License-Identifier: Apache-2.0
let runningTasks = 0;

export const hasRunningTasks = (): boolean => runningTasks > 0;

/** The task counts as use of the page.  A computer that sleeps meanwhile still signs out. */
export function staySignedIn<T>(task: Promise<T>): Promise<T> {
  ++runningTasks;
  return task.finally(() => --runningTasks);
}
