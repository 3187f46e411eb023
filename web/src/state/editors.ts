// SPDX-License-Identifier: Apache-2.0

/** Whether this contract, table or action belongs to documents or buttons, which have editors. */
export const isOfEditor = (name: string): boolean =>
  /^((create|update|delete|set)_)?(document_(wording|logo)|record_button)s?$/.test(name);
