// SPDX-License-Identifier: Apache-2.0
// Keys that a node holds for a person (docs/SPEC.md, "Held keys").

/**
 * Whether a node has signed the transactions of a wallet in a block.
 * @param {{held?: unknown, held_until?: unknown}} record of the wallet, after this or a later block
 * @param {number} height
 */
export const wasKeyHeld = ({held, held_until: until}, height) =>
  held === true || (typeof until === "number" && height <= until);
