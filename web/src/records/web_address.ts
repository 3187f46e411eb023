// SPDX-License-Identifier: Apache-2.0

/** A user name before the host, or an invisible character, could disguise where a link leads. */
export const isWebAddress = (text: string): boolean =>
  /^https?:\/\/[^/?#@]+([/?#]|$)/i.test(text) && !/[\s\\\p{C}]/u.test(text);
