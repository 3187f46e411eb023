// SPDX-License-Identifier: Apache-2.0
// Gives the verdict on a certificate, with the files that `jotchain site` writes.
//
// A valid signature is not enough.  A former registrar still has a key and an old proof of the
// role, and could sign a withdrawn certificate again under a new id.  So a certificate is genuine
// only if the site lists the hash of exactly this credential.  The proof of a declared certificate
// has its id and its content, so the site lists only its record.
/** @import * as T from "./types.js" */
import {isText, isTranscript, verifyCredential} from "./credential.js";
import {fromBase64url, hashText, toBytes} from "./encoding.js";
import {verify} from "./errors.js";
import {endOfDay, verifyRecordCredential} from "./record_credential.js";
import {unwrapToken} from "./saved_text.js";
import {nowSeconds} from "./time.js";

const LINK = /#([0-9a-f-]{36})\.([\w-]{22})\.([\w-]{43})$/;

/** Returns the payload of any JWT, without verifying it. @param {any} token */
function readClaims(token) {
  try {
    return Object(JSON.parse(new TextDecoder().decode(fromBase64url(token.split(".")[1]))));
  } catch {
    return {};
  }
}

/** @param {string} credential @param {T.PublishedSite} site @returns {T.Check} */
function explainFailure(credential, {network, name, url}) {
  const {issuer, ledgerProof, credentialSubject, vct, iss, issuer_name} = readClaims(credential);
  // The organisations of one network issue separately.
  if (vct) return {verdict: iss === url || issuer_name === name ? "forged" : "foreign"};
  if (!credentialSubject) return {verdict: "unreadable"};
  const claimsToBeOurs = readClaims(ledgerProof).network === network || issuer?.name === name ||
    (isText(issuer?.id) && issuer.id.startsWith(`${url}/`));
  return {verdict: claimsToBeOurs ? "forged" : "foreign"};
}

/** Throws if the file is missing. @param {T.PublishedSite} site @param {string} path */
const readList = async (site, path) => JSON.parse(await site.read(path) ?? "");

/** @param {T.PublishedSite} site @param {string} id @returns {Promise<T.Check | undefined>} */
async function findWithdrawal(site, id) {
  /** @type {{id: string, revokedAt: number}[]} */
  const list = (await readList(site, "withdrawn.json")).revokedCredential;
  const found = list.find((one) => one.id === id);
  return found && {verdict: "withdrawn", withdrawnAt: found.revokedAt};
}

/** @param {T.PublishedSite} site @param {string} id @returns {Promise<boolean>} */
const isOutdated = async (site, id) =>
  (await readList(site, "outdated.json")).outdated.includes(id);

/**
 * Returns `valid` unless the lists say something else.
 * @param {T.PublishedSite} site @param {string} id @param {string} listed @param {T.Check} valid
 * @returns {Promise<T.Check>}
 */
async function findStatus(site, id, listed, valid) {
  const withdrawal = await findWithdrawal(site, id);
  if (withdrawal) return withdrawal;
  const hash = await hashText(listed);
  const issued = await readList(site, `issued-${hash[0]}.json`);
  if (issued[id] !== hash) return {verdict: "unlisted"};
  return await isOutdated(site, id) ? {...valid, verdict: "outdated"} : valid;
}

/** @param {string} credential @param {T.PublishedSite} site @returns {Promise<T.Check>} */
async function checkRecordCredential(credential, site) {
  const record = await verifyRecordCredential(credential, site).catch(() => undefined);
  if (!record || (record.organisation && record.organisation.id !== site.organisation))
    return explainFailure(credential, site);
  const hasExpired = (endOfDay(record.expires, record.kind) ?? Infinity) <= nowSeconds();
  return findStatus(site, record.id, `${record.kind.issued}/${record.id}`,
    {verdict: hasExpired ? "expired" : "genuine", record})
    .catch(() => ({verdict: hasExpired ? "expired" : "offline", record}));
}

/** @param {string} credential @param {T.PublishedSite} site @returns {Promise<T.Check>} */
export async function checkCertificate(credential, site) {
  credential = unwrapToken(credential);
  if (readClaims(credential).vct) return checkRecordCredential(credential, site);
  const facts = await verifyCredential(credential, site).catch(() => undefined);
  if (!facts) return explainFailure(credential, site);
  const verdict = isTranscript(facts) ? "genuine" : "part";
  return findStatus(site, facts.id, credential, {verdict, facts})
    .catch(() => ({verdict: "offline", facts}));
}

/** @param {string} jwe @param {string} secret @param {string} id */
async function decryptCredential(jwe, secret, id) {
  const [header, , iv, ciphertext, tag] = jwe.trim().split(".");
  const key =
    await crypto.subtle.importKey("raw", fromBase64url(secret), "AES-GCM", false, ["decrypt"]);
  const credential = new TextDecoder().decode(await crypto.subtle.decrypt(
    {name: "AES-GCM", iv: fromBase64url(iv), additionalData: toBytes(header)},
    key, toBytes(fromBase64url(ciphertext), fromBase64url(tag))));
  verify(readClaims(credential).jti === id, "The file contains another certificate.");
  return credential;
}

/** A browser escapes what a mail program has put into the link. @param {string} link */
function unwrapLink(link) {
  try {
    return unwrapToken(decodeURIComponent(link.slice(link.lastIndexOf("#"))));
  } catch {
    return "";
  }
}

/**
 * Checks the link of a QR code.  Only the part after `#` counts, so no other server is asked.
 * @param {string} link @param {T.PublishedSite} site @returns {Promise<T.Check>}
 */
export async function checkCertificateLink(link, site) {
  const [, uuid, file, key] = LINK.exec(unwrapLink(link)) ?? [];
  if (!key) return {verdict: "unreadable"};
  const id = `urn:uuid:${uuid}`;
  try {
    const withdrawal = await findWithdrawal(site, id);
    if (withdrawal) return withdrawal;
    const jwe = await site.read(`certificate-${await hashText(`${id}.${file}`)}.jwe`);
    // Some servers send a page instead of the status 404.
    if (!jwe?.startsWith("eyJ"))
      return {verdict: await isOutdated(site, id) ? "outdated" : "unlisted"};
    const credential = await decryptCredential(jwe, key, id).catch(() => undefined);
    if (!credential) return {verdict: "forged"};
    return {...await checkCertificate(credential, site), credential};
  } catch {
    return {verdict: "unreachable"};
  }
}
