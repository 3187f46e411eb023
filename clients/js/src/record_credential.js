// SPDX-License-Identifier: Apache-2.0
// The credential of a declared certificate: an SD-JWT VC that contains a proof of the ledger.
//
// All of its claims follow from the proof.  A verifier writes them again and compares the texts, so
// a signer can state nothing else.  Issued credentials must verify permanently: do not change what
// `writeClaims` writes.  src/tasks/certificates/record_credential.cpp writes the same text.
/** @import * as T from "./types.js" */
import {partOf, readCertificateKind, textsIn} from "./certificate_kinds.js";
import {isText, verifyFromPins} from "./credential.js";
import {findDigests} from "./disclosures.js";
import {decodeJson, isObject} from "./encoding.js";
import {verify} from "./errors.js";
import {hasValidRows} from "./linked_rows.js";
import {ProvenContract} from "./proven_contract.js";
import {computeShownFormulas} from "./shown_formulas.js";
import {hashShownValues, readShownValues} from "./shown_values.js";
import {isSignedBy, signingInput, thumbprint} from "./tokens.js";

const SECONDS_PER_DAY = 86_400;
const NETWORK_ROLES = ["admin", "miner", "witness"];

/** Returns the first second after a day, at the offset of the certificate's contract.
 * @param {string | undefined} day @param {T.CertificateKind} [kind] */
export function endOfDay(day, kind) {
  const minutes = partOf(kind?.contract, "description", "utc_offset") ?? 0;
  return day ? Date.parse(day) / 1000 + SECONDS_PER_DAY - 60 * minutes : undefined;
}

class ProvenRecords {
  #records;

  /** @param {T.Proven} proven */
  constructor({records = []}) {
    this.#records = records;
  }

  /** A record that the proof shows to be absent is undefined.
   * @param {string} collection @param {string} key @returns {any} */
  find(collection, key) {
    const found = this.#records.find((one) => one.collection === collection && one.key === key);
    verify(found, `The proof lacks a record of ${collection}.`);
    return found.value;
  }

  /** @param {string} collection @param {string} key */
  get(collection, key) {
    const value = this.find(collection, key);
    verify(isObject(value), `A record of ${collection} does not exist.`);
    return value;
  }

  /** Leaves out the records that the proof shows to be absent. @param {string} collection */
  listKeys(collection) {
    return this.#records.flatMap((one) =>
      one.collection === collection && one.value ? one.key : [],
    );
  }

  /** @param {string} kid */
  async findWalletOfKey(kid) {
    const wallets = this.#records
      .filter((one) => one.collection === "wallets" && one.value)
      .map(({value}) => Object(value));
    const kids = await Promise.all(wallets.map(({jwk}) => thumbprint(jwk)));
    return wallets[kids.indexOf(kid)];
  }
}

/**
 * Applies the rules for staff of docs/SPEC.md, "Organisations".
 * @param {ProvenRecords} records @param {T.CertificateKind} kind @param {string} kid
 * @param {string | undefined} owner
 */
async function readSigner(records, kind, kid, owner) {
  const wallet = await records.findWalletOfKey(kid);
  const employer =
    wallet?.organisation && records.get("roles", `organisation.${wallet.organisation}`);
  const roles = textsIn(wallet?.roles).filter(
    (role) => !employer || [...NETWORK_ROLES, ...employer.roles].includes(role),
  );
  verify(
    [...kind.roles, "publisher"].some((role) => roles.includes(role)) &&
      wallet.revoked === undefined &&
      employer?.suspended === undefined &&
      (!kind.isOwned || (isText(owner) && wallet.organisation === owner)),
    "The signer may not sign these certificates.",
  );
  return {
    signer: {name: wallet.name, jwk: wallet.jwk, ...(wallet.held && {held: wallet.held})},
    organisation: kind.isOwned ? {id: String(owner), name: employer.name} : undefined,
  };
}

/** @param {T.RecordFacts} facts @param {number} idx @param {string} network
 * @param {string} proof */
function writeClaims({id, time, expires, site, kind, record, values}, idx, network, proof) {
  return {
    iss: site.url,
    vct: `urn:jotchain:${network}:${kind.collection}`,
    jti: id,
    iat: time,
    exp: endOfDay(expires, kind),
    status: {status_list: {idx, uri: `${site.url}/status-${kind.collection}.jwt`}},
    title: kind.title,
    issuer_name: site.name,
    record,
    values,
    ledger_proof: proof,
  };
}

/**
 * Returns what a credential says, or throws VerificationError.  It does not know whether the
 * certificate has expired, or is withdrawn or out of date: `checkCertificate` also finds that.
 * @param {string} credential @param {T.CertificateTrust} trust @returns {Promise<T.RecordFacts>}
 */
export async function verifyRecordCredential(credential, trust) {
  const parts = credential.slice(0, -1).split(".");
  verify(credential.endsWith("~") && parts.length === 3, "The text is not a credential.");
  const {kid} = Object(decodeJson(parts[0]));
  const {jti: id, vct, values: stated, ledger_proof: proof} = Object(decodeJson(parts[1]));
  verify([kid, id, vct, proof].every(isText), "The members of the credential are not valid.");
  const proven = await verifyFromPins(proof, trust);
  const records = new ProvenRecords(proven);
  const collection = vct.split(":").at(-1);
  const contract = new ProvenContract(records, collection);
  const kind = readCertificateKind(contract.description, collection);
  verify(kind, "The registered contract does not declare this certificate.");

  const issued = /** @type {T.IssuedRecord} */ (records.get(kind.issued, id));
  verify(
    issued.state === "issued" && Array.isArray(issued.members),
    "The certificate is not issued.",
  );
  /** @param {string} table @param {string} key */
  function find(table, key) {
    contract.requireDescribed(table);
    return records.find(table, key);
  }
  verify(hasValidRows(kind, issued, find), "A row does not belong to the certificate.");
  const values = readShownValues(kind, issued, find, stated);
  verify(
    findDigests(values).length === 0 && (await hashShownValues(values)) === issued.shows,
    "The values are not those that were certified.",
  );
  for (const {path, hash} of partOf(issued, "signed") ?? [])
    verify(
      (await hashShownValues(partOf(values, path) ?? [])) === hash,
      "The values are not those that were signed.",
    );
  const {url, name} = records.get(kind.sites, kind.isOwned ? String(issued.owner) : "site");
  const issuer = records.get("wallets", issued.issued_by);
  const facts = {
    id,
    kind,
    values,
    record: issued.record,
    members: issued.members,
    ...(issued.rows && {rows: issued.rows, derived: computeShownFormulas(issued.rows, values)}),
    time: issued.issued_at,
    expires: issued.expires,
    height: proven.height,
    site: {url, name},
    issuedBy: issuer.name,
    ...(issuer.held && {isIssuerHeld: true}),
    ...(await readSigner(records, kind, kid, issued.owner)),
  };
  const input = signingInput(
    "dc+sd-jwt",
    kid,
    writeClaims(facts, issued.index, trust.network, proof),
  );
  verify(input === `${parts[0]}.${parts[1]}`, "The credential differs from the ledger.");
  verify(
    await isSignedBy(facts.signer.jwk, input, parts[2]),
    "The signature is not that of the member whom the proof names.",
  );
  return facts;
}
