import type * as T from "./types.js";
/** @param {string} credential @param {T.PublishedSite} site @returns {Promise<T.Check>} */
export declare function checkCertificate(credential: string, site: T.PublishedSite): Promise<T.Check>;
/**
 * Checks the link of a QR code.  Only the part after `#` counts, so no other server is asked.
 * @param {string} link @param {T.PublishedSite} site @returns {Promise<T.Check>}
 */
export declare function checkCertificateLink(link: string, site: T.PublishedSite): Promise<T.Check>;
