/**
 * Returns a value for the option `fetch` of a client, which accepts only this certificate.
 * @param {string} fingerprint SHA-256, as `jotchain status` prints it
 * @returns {(url: string, options: RequestInit) => Promise<Response>}
 */
export function pinnedFetch(fingerprint: string): (url: string, options: RequestInit) => Promise<Response>;
export * from "./index.js";
