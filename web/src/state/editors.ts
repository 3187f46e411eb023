// SPDX-License-Identifier: Apache-2.0
// Without this import, the bundler gives the router a file of its own, and the first page grows.
import "./router";

/** Whether this contract, table or action belongs to documents or buttons, which have editors. */
export const isOfEditor = (name: string): boolean =>
  /^((create|update|delete|set|note)_)?(document_(wording|logo)|record_button|button_run)s?$/.test(
    name,
  );
