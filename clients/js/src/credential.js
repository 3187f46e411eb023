// SPDX-License-Identifier: Apache-2.0
// The credential of a certificate: Open Badges 3.0 as a JWT that contains a proof of the ledger.
//
// The text of a credential follows from its proof and three statements of its signer: the id, the
// time and the number of grades.  A verifier writes the credential again and compares the texts, so
// no member can say something else than the ledger.  Issued credentials must verify permanently:
// do not change what `writeCredential` writes, but add a second version beside it.
// programs/jotchain/open_badge.cpp writes the same text.
/** @import * as T from "./types.js" */
import {decodeJson, encodeJson, isObject} from "./encoding.js";
import {verify} from "./errors.js";
import {readBlock, readProof} from "./proof_format.js";
import {isPublicKey, isSignedBy, thumbprint} from "./tokens.js";
import {verifyProof} from "./verify_proof.js";

export const ISSUER_ROLES = ["admin", "registrar"];
const ID = /^urn:uuid:[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
const SITE_URL = /^(https:\/\/[\w.-]+(:\d+)?|http:\/\/127\.0\.0\.1:\d+)(\/[\w.~%-]+)*\/?$/;
const TIME_MAX = 253_402_300_799;  // the end of the year 9999
const OPEN_BADGES = "https://purl.imsglobal.org/spec/ob/v3p0";
const CONTEXT = [
  "https://www.w3.org/ns/credentials/v2",
  `${OPEN_BADGES}/context-3.0.3.json`,
  `${OPEN_BADGES}/extensions.json`,
  {
    ledgerProof: "urn:jotchain:ledgerProof",
    gradesRecorded: "urn:jotchain:gradesRecorded",
    // Older copies of the context of Open Badges lack this term.
    jti: {"@id": "https://www.iana.org/assignments/jwt#jti", "@type": "@id"},
  },
];

/** @param {unknown} value @returns {value is string} */
export const isText = (value) => typeof value === "string";

/** Returns whether the address is safe in a link.  It has no query. @param {unknown} url */
export const isSiteUrl = (url) => isText(url) && SITE_URL.test(url);

/** @param {T.CertificateFacts} facts */
export const isTranscript = ({grades, gradesRecorded}) => grades.length === gradesRecorded;

/** @param {T.Proven} proven @param {string} collection @returns {{key: string, value: any}[]} */
function recordsOf({records = []}, collection) {
  const found = records.filter((record) => record.collection === collection);
  verify(found.length > 0 && found.every(({value}) => isObject(value)) &&
    new Set(found.map(({key}) => key)).size === found.length,
  `The proof lacks a record of ${collection}, or has one twice.`);
  return found.map(({key, value}) => ({key, value}));
}

/** @param {T.Proven} proven @param {string} collection */
function onlyRecordOf(proven, collection) {
  const records = recordsOf(proven, collection);
  verify(records.length === 1, `The proof has more than one record of ${collection}.`);
  return records[0];
}

/** @param {T.Proven} proven @param {string} student */
function readGrades(proven, student) {
  const courses = new Map(recordsOf(proven, "courses").map(({key, value}) => [key, value.name]));
  return recordsOf(proven, "grades").map(({value}) => {
    // The key does not tell whose grade it is, because an id can contain a slash.
    verify(value.student === student, "A grade belongs to another student.");
    const grade = {course: value.course, name: courses.get(value.course), grade: value.grade};
    verify(Object.values(grade).every(isText), "The proof does not show a grade or its course.");
    return grade;
  }).sort((one, other) => one.course < other.course ? -1 : 1);
}

/** @param {T.Proven} proven */
function readSigner(proven) {
  const {name, jwk, roles, revoked, held} = onlyRecordOf(proven, "wallets").value;
  verify(isPublicKey(jwk) && revoked === undefined &&
    ISSUER_ROLES.some((role) => roles.includes(role)), "The signer may not issue certificates.");
  return {name, jwk, ...held && {held}};
}

/** @param {string} ledgerProof @param {T.CertificateTrust} trust */
export async function verifyFromPins(ledgerProof, {network, pins}) {
  const start = await readBlock((await readProof(ledgerProof.split("~")[0])).start.block);
  return verifyProof(ledgerProof, {network, pin: pins.find(({id}) => id === start.id)});
}

/**
 * Verifies the proof of a credential, and returns the facts that come from the ledger.
 * @param {string} ledgerProof @param {T.CertificateTrust} trust
 */
export async function readLedgerFacts(ledgerProof, trust) {
  const proven = await verifyFromPins(ledgerProof, trust);
  const {key: id, value: {name, department}} = onlyRecordOf(proven, "students");
  verify(isText(name) && isText(department), "The proof does not show the name of the student.");
  const {key, value: site} = onlyRecordOf(proven, "certificate_site");
  verify(key === "site" && isSiteUrl(site.url) && isText(site.name),
    "The address of the website is not valid. An admin must correct it.");
  return {height: proven.height, time: proven.time, site: {url: site.url, name: site.name},
    signer: readSigner(proven), student: {id, name, department}, grades: readGrades(proven, id)};
}

/** @param {T.CertificateFacts} facts @param {string} title */
function writeSubject(facts, title) {
  const {id, site, student, grades} = facts;
  /** @param {string} course */
  const courseUrl = (course) => `${site.url}/courses/${encodeURIComponent(course)}`;
  return {
    id: `${id}#holder`,
    type: ["AchievementSubject"],
    identifier:
      [{type: "IdentityObject", hashed: false, identityType: "name", identityHash: student.name}],
    achievement: {
      id: `${id}#achievement`,
      type: ["Achievement"],
      achievementType: isTranscript(facts) ? "LearningProgram" : "Certificate",
      name: title,
      description: `${student.department}, ${site.name}`,
      criteria: {narrative: "The register of the issuer contains these grades."},
      resultDescription: grades.map(({course, name}) =>
        ({id: courseUrl(course), type: ["ResultDescription"], name, resultType: "LetterGrade"})),
    },
    result: grades.map(({course, grade}) =>
      ({type: ["Result"], resultDescription: courseUrl(course), value: grade})),
  };
}

/**
 * Returns the credential without its signature.
 * @param {T.CertificateFacts} facts @param {string} ledgerProof
 */
export async function writeCredential(facts, ledgerProof) {
  const {id, time, gradesRecorded, site: {url, name}, signer} = facts;
  const title = isTranscript(facts) ? "Transcript of records" : "Certificate";
  const issuer = {id: `${url}/issuer.json`, type: ["Profile"], name, url: `${url}/`};
  const credentialSubject = writeSubject(facts, title);
  const header = {alg: "RS256", kid: `${url}/key-${await thumbprint(signer.jwk)}.json`, typ: "JWT"};
  const payload = {
    "@context": CONTEXT, id, type: ["VerifiableCredential", "OpenBadgeCredential"], name: title,
    issuer, credentialSubject, validFrom: new Date(time * 1000).toISOString().replace(".000", ""),
    credentialStatus: {id: `${url}/withdrawn.json`, type: "1EdTechRevocationList"},
    credentialSchema: [{type: "1EdTechJsonSchemaValidator2019",
      id: `${OPEN_BADGES}/schema/json/ob_v3p0_achievementcredential_schema.json`}],
    iss: issuer.id, jti: id, nbf: time, sub: credentialSubject.id, gradesRecorded, ledgerProof,
  };
  return `${encodeJson(header)}.${encodeJson(payload)}`;
}

/**
 * Returns what a credential says, or throws VerificationError.  It does not know whether the
 * certificate is listed or withdrawn: `checkCertificate` also asks the website.
 * @param {string} credential @param {T.CertificateTrust} trust
 * @returns {Promise<T.CertificateFacts>}
 */
export async function verifyCredential(credential, trust) {
  const parts = credential.split(".");
  verify(parts.length === 3, "The text is not a credential.");
  const {id, nbf: time, gradesRecorded, ledgerProof} = Object(decodeJson(parts[1]));
  verify(isText(id) && ID.test(id) && isText(ledgerProof) &&
    [time, gradesRecorded].every(Number.isInteger), "The members of the credential are not valid.");
  const ledger = await readLedgerFacts(ledgerProof, trust);
  const input = `${parts[0]}.${parts[1]}`;
  verify(await isSignedBy(ledger.signer.jwk, input, parts[2]),
    "The signature is not that of the member whom the proof names.");
  const facts = {...ledger, id, time, gradesRecorded};
  verify(time >= ledger.time && time <= TIME_MAX && gradesRecorded >= ledger.grades.length &&
    input === await writeCredential(facts, ledgerProof), "The credential differs from the ledger.");
  return facts;
}
