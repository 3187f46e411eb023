// SPDX-License-Identifier: Apache-2.0
// What an office does with certificates (docs/CERTIFICATES.md, contracts/certificates.jot).
/** @import {Client} from "./client.js" */
/** @import * as T from "./types.js" */
import {
  ISSUER_ROLES, isText, isTranscript, readLedgerFacts, verifyCredential, writeCredential,
} from "./credential.js";
import {findDigests, isSealed, joinSdJwt} from "./disclosures.js";
import {canonicalJson, hashText, randomBytes, toBase64url} from "./encoding.js";
import {InputError, NotFinalError, SignedOutError, verify} from "./errors.js";
import {CLOCK_TOLERANCE_SECONDS, nowSeconds} from "./time.js";
import {thumbprint} from "./tokens.js";
import {apiPath} from "./transport.js";

const GRADES_MAX = 120;  // A proof has at most 256 records, and each grade needs two.
const PART_CHARACTERS = 11_900;  // A private value has at most 12,000 bytes.
const PARTS_PER_TRANSACTION = 6;  // A request has at most 128 KiB.

/** @typedef {T.RecordName & {value: any, disclosure?: string}} Source */

/**
 * Returns the records as the ledger has them, each with the disclosure of one member.
 * @param {Client} client @param {string} collection @param {object} filter @param {string} member
 * @returns {Promise<Source[]>}
 */
async function readDisclosed(client, collection, filter, member) {
  const records = [];
  let after;
  do {
    const page =
      await client.request(apiPath("private", collection), {query: {...filter, limit: 500, after}});
    for (const {key, value} of page.records) {
      const disclosure = page.private[findDigests(value[member])[0]]?.disclosure;
      if (isSealed(value[member])) records.push({collection, key, value, disclosure});
    }
    after = page.next;
  } while (after);
  return records;
}

/** @param {Client} client @param {T.CertificateRequest} request */
async function readSources(client, {student, courses}) {
  const [person] = await readDisclosed(client, "students", {key: student}, "name");
  const all = await readDisclosed(client, "grades", {"where.student": student}, "grade");
  const grades = all.filter(({value}) => courses?.includes(value.course) ?? true);
  if (!person || grades.length < 1 || grades.length > GRADES_MAX)
    throw new InputError(`A certificate needs a name and 1 to ${GRADES_MAX} grades.`);
  if (courses && new Set(courses).size !== grades.length)
    throw new InputError("The student has no grade in one of these courses.");
  if (![person, ...grades].every(({disclosure}) => disclosure))
    throw new InputError("The name or a grade has not reached this node yet. Try again later.");
  return {person, grades, gradesRecorded: all.length};
}

/**
 * Throws unless the final records already have the values that the office sees.
 * @param {T.Proof} proof @param {Source[]} expected
 */
function requireFinal({records = []}, expected) {
  for (const {collection, key, value} of expected) {
    const final = records.find((one) => one.collection === collection && one.key === key)?.value;
    if (canonicalJson({...Object(final), ...value}) !== canonicalJson(Object(final)))
      throw new NotFinalError(`The record ${collection}/${key} is not final yet. Try again soon.`);
  }
}

/** Returns the signer and the site, as the proof must show them. @param {Client} client */
async function readIssuer(client) {
  if (!client.login) throw new SignedOutError("Nobody is signed in. Call `signIn` first.");
  const {id, jwk, roles} = await client.member(client.login.wallet);
  if (!ISSUER_ROLES.some((role) => roles.includes(role)))
    throw new InputError("Only an admin or a registrar can issue certificates.");
  const site = await readCertificateSite(client);
  if (!site) throw new InputError("An admin must first set the address of the website.");
  return {pins: site.pins, records: [{collection: "wallets", key: id, value: {jwk, roles}},
    {collection: "certificate_site", key: "site", value: {url: site.url, name: site.name}}]};
}

/** @param {Client} client @returns {Promise<T.CertificateSite | undefined>} */
export const readCertificateSite = (client) => client.record("certificate_site", "site");

/**
 * Prepares a credential for the key of the user who is signed in.  Throws NotFinalError if a record
 * has just changed.  `prover` only signs the proof inside, so it can be any key.
 * @param {Client} client @param {T.TokenSigner} prover @param {T.CertificateRequest} request
 * @returns {Promise<T.CertificateDraft>}
 */
export async function draftCertificate(client, prover, request) {
  const {pins, records} = await readIssuer(client);
  const {person, grades, gradesRecorded} = await readSources(client, request);
  const sources = [...records, person, ...grades];
  const record = [...sources.map(({collection, key}) => `${collection}/${key}`),
    ...grades.map(({value}) => `courses/${value.course}`)];
  const proof = await client.request("/v1/proofs", {query: {record, start: pins.at(-1)?.height}});
  requireFinal(proof, sources);
  const token = await prover.signToken("proof+jwt",
    {...proof, iss: prover.keyId, jwk: prover.jwk, iat: nowSeconds()});
  const ledgerProof = joinSdJwt(token, [person, ...grades].map((one) => String(one.disclosure)));
  const ledger = await readLedgerFacts(ledgerProof, {network: await client.networkId(), pins});
  const time = Math.max(ledger.time, nowSeconds() - CLOCK_TOLERANCE_SECONDS);
  const facts = {...ledger, id: `urn:uuid:${crypto.randomUUID()}`, time, gradesRecorded};
  return {facts, input: await writeCredential(facts, ledgerProof), replaces: request.replaces};
}

/** @param {string} id */
export const withdrawCertificate = (id) => ({action: "withdraw_certificate", id});

/** @param {{id: string, replaces?: string}} record @param {string} credential */
function splitIntoTransactions(record, credential) {
  const parts = credential.match(new RegExp(`.{1,${PART_CHARACTERS}}`, "g")) ?? [];
  /** @type {T.Action[][]} */
  const transactions = [];
  for (let after = 0; after < parts.length; after += PARTS_PER_TRANSACTION) {
    const some = parts.slice(after, after + PARTS_PER_TRANSACTION);
    const certificate = {...record, parts: parts.length, credential: some};
    transactions.push([after === 0 ? {action: "issue_certificate", certificate}
      : {action: "continue_certificate", id: record.id, after, parts: some}]);
  }
  if (record.replaces) transactions.at(-1)?.push(withdrawCertificate(record.replaces));
  return transactions;
}

/** @param {T.CertificateFacts} facts @param {string} file @param {string} key */
const writeLink = ({site, id}, file, key) =>
  `${site.url}/#${id.replace("urn:uuid:", "")}.${file}.${key}`;

/**
 * Returns those members of the record that follow from the credential.
 * @param {T.CertificateFacts} facts @param {string} credential
 */
async function summarise(facts, credential) {
  const {id, student, grades} = facts;
  return {
    id, student: student.id, courses: grades.map(({course}) => course),
    transcript: isTranscript(facts), proven: facts.height,
    kid: await thumbprint(facts.signer.jwk), sha256: await hashText(credential),
    shows: {name: student.name, grades: grades.map(({grade}) => grade)},
  };
}

/**
 * @param {T.CertificateDraft} draft @param {string} signature RS256 of `draft.input`
 * @returns {Promise<T.SignedCertificate>}
 */
export async function completeCertificate({facts, input, replaces}, signature) {
  const credential = `${input}.${signature}`;
  const file = toBase64url(randomBytes(16));
  const key = toBase64url(randomBytes(32));
  const record = {...await summarise(facts, credential), replaces, file, key};
  const transactions = splitIntoTransactions(record, credential);
  return {id: facts.id, facts, credential, link: writeLink(facts, file, key), transactions};
}

/**
 * Signs a certificate with the wallet that is signed in.  The caller submits its `transactions`.
 * @param {Client} client @param {T.TokenSigner} wallet @param {T.CertificateRequest} request
 */
export async function createCertificate(client, wallet, request) {
  const draft = await draftCertificate(client, wallet, request);
  return completeCertificate(draft, await wallet.signText(draft.input));
}

/**
 * Verifies a record that was read with its private values, and returns what its paper needs.
 * Returns undefined if it is withdrawn or incomplete, or if a value is missing.
 * @param {Client} client @param {T.CertificateRecord} record
 */
export async function openCertificate(client, record) {
  const {state, credential: parts, file, key, shows} = record;
  if (state !== "issued" || !isText(file) || !isText(key) || !parts.every(isText)) return;
  if (isSealed(shows)) return;
  const credential = parts.join("");
  const pins = (await readCertificateSite(client))?.pins ?? [];
  const facts = await verifyCredential(credential, {network: await client.networkId(), pins});
  for (const [name, value] of Object.entries(await summarise(facts, credential)))
    verify(canonicalJson(Object(record)[name]) === canonicalJson(value),
      "The record differs from its credential.");
  return {facts, credential, link: writeLink(facts, file, key)};
}
