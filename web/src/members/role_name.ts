// SPDX-License-Identifier: Apache-2.0

/** Makes the name of a role of what the user has typed. */
export const toRoleName = (text: string): string =>
  text
    .trim()
    .toLowerCase()
    .replaceAll("ß", "ss")
    .normalize("NFD")
    .replace(/([aou])\u0308/g, "$1e")
    .replace(/\p{M}/gu, "")
    .replace(/[\s-]+/g, "_");

export const isRoleName = (name: string): boolean => /^[a-z]\w{0,63}$/.test(name);
