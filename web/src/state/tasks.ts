// SPDX-License-Identifier: Apache-2.0
/** A line under "Needs attention" on the home page. */
export type Task = {icon: string; title: string; text?: string; link: string; action?: string};
