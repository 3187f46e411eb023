export * from "./index.js";
/**
 * Returns a value for the option `fetch` of a client, which accepts only this certificate.
 * @param {string} fingerprint SHA-256, as `jotchain status` prints it
 * @returns {(url: string, options: RequestInit) => Promise<Response>}
 */
export declare function pinnedFetch(fingerprint: string): (url: string, options: RequestInit) => Promise<Response>;
