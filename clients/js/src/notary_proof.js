// SPDX-License-Identifier: Apache-2.0
// Proofs of notarised files (docs/SPEC.md).  src/tasks/notary/notary_proof.hpp does the same.
/** @import {Proven, Trust} from "./types.js" */
import {canonicalJson, isObject, parseJson, sha256, toBytes, toHex} from "./encoding.js";
import {InputError, verify} from "./errors.js";
import {wasKeyHeld} from "./held_keys.js";
import {listRoot} from "./merkle.js";
import {unwrapToken} from "./saved_text.js";
import {verifyProof} from "./verify_proof.js";

/**
 * @typedef {{salt: string, sha256: string}} SaltedFile
 * @typedef {{format: string, proof: string, files: SaltedFile[], index?: number, count?: number,
 *   path?: string[]}} NotaryProof
 * @typedef {object} Notarisation
 * @property {number} time In seconds.  If `proven.time` is later, it rests on the contract.
 * @property {string} wallet
 * @property {string} name
 * @property {string} [organisation] Its name.
 * @property {true} [held] The organisation's node has signed for the wallet.
 * @property {Proven} proven
 * @property {NotaryProof} proof
 */

export const NOTARY_FORMAT = "jotchain-notary-1";
export const NOTARY_COLLECTION = "notarisations";
export const NOTARY_PROOF_BYTES_MAX = 67_108_864;
const NOTARY_VALUES_MAX = 1_000_000;
/** WebCrypto hashes only what is in memory. */
export const NOTARY_FILE_BYTES_MAX = 1_073_741_824;
const BATCH_FILES_MAX = 250_000;

/** @param {Blob} file @returns {Promise<string>} */
export async function hashFile(file) {
  if (file.size > NOTARY_FILE_BYTES_MAX)
    throw new InputError("The file is larger than 1 GiB. Use the command jotchain for it.");
  return toHex(new Uint8Array(await crypto.subtle.digest("SHA-256", await file.arrayBuffer())));
}

/** @param {SaltedFile} file @param {string} wallet */
const makeLeaf = (file, wallet) => `${wallet}:${file.salt}:${file.sha256}`;

/**
 * Returns the root of a batch, and the audit path of the file with this index.
 * @param {SaltedFile[]} files @param {string} wallet
 * @returns {Promise<{root: string, path: string[]}>}
 */
export async function hashBatch(files, wallet, index = 0) {
  let level = [];
  for (const file of files) level.push(await sha256("\0", makeLeaf(file, wallet)));
  const path = [];
  for (; level.length > 1; index >>= 1) {
    if ((index ^ 1) < level.length) path.push(toHex(level[index ^ 1]));
    const parents = [];
    for (let i = 0; i < level.length; i += 2)
      parents.push(level[i + 1] ? await sha256("\x01", level[i], level[i + 1]) : level[i]);
    level = parents;
  }
  return {root: toHex(level[0]), path};
}

/** @param {string | undefined} root @param {string} wallet @returns {string} */
export const notarisationKey = (root, wallet) => JSON.stringify([root, wallet]);

/** @param {string | Uint8Array} saved @returns {boolean} */
export function isNotaryProof(saved) {
  const text = unwrapToken(saved);
  return /^(json)?\{/.test(text) && /"jotchain-notary-|"files":\[\{"salt":/.test(text);
}

/** @param {unknown} text @param {number} digits */
const isHex = (text, digits) =>
  typeof text === "string" && text.length === digits && /^[0-9a-f]*$/.test(text);

/** @param {string | Uint8Array} saved @returns {NotaryProof} */
function readNotaryProof(saved) {
  verify(
    saved.length <= NOTARY_PROOF_BYTES_MAX,
    "The file is too large for a proof of notarised files. The limit is 64 MiB.",
  );
  verify(isNotaryProof(saved), "This is not a proof of notarised files.");
  const text = unwrapToken(saved).replace(/^json/, "");
  // A value of two characters can need a hundred bytes of memory.
  verify(
    text.split(/[,[{]/, NOTARY_VALUES_MAX + 1).length <= NOTARY_VALUES_MAX,
    "The proof has more values than a proof of notarised files can have.",
  );
  const json = parseJson(toBytes(text));
  const {format, proof, files, index, count, path} = json;
  verify(format === NOTARY_FORMAT, "The proof has an unknown format. A newer version may read it.");
  verify(
    proof !== undefined || !json.wallet,
    "This batch is not finished. Pass it to `jotchain notarise --finish`.",
  );
  verify(
    typeof proof === "string" &&
      Array.isArray(files) &&
      files.length > 0 &&
      files.length <= BATCH_FILES_MAX &&
      files.every((file) => isObject(file) && isHex(file.salt, 32) && isHex(file.sha256, 64)),
    "The proof is damaged: its token or its list of files is wrong.",
  );
  verify(
    path === undefined ||
      (Array.isArray(path) &&
        path.every((hash) => isHex(hash, 64)) &&
        files.length === 1 &&
        Number.isInteger(index) &&
        Number.isInteger(count) &&
        index >= 0),
    "The proof is damaged: its path is wrong.",
  );
  return json;
}

/** @param {Proven} proven @param {string} collection @param {string} [key] */
function findRecord({records = []}, collection, key) {
  const found = records.find(
    (one) => one.collection === collection && one.key === (key ?? one.key),
  );
  verify(
    found && isObject(found.value),
    `The proof is damaged: it lacks a record of ${collection}.`,
  );
  return {key: found.key, value: /** @type {Record<string, any>} */ (found.value)};
}

/**
 * Returns who has recorded the files of a proof, and when, or throws VerificationError.
 * `extractFile` tells whether a file is among them.
 * @param {string | Uint8Array} saved @param {Trust} trust @returns {Promise<Notarisation>}
 */
export async function verifyNotaryProof(saved, trust) {
  const proof = readNotaryProof(saved);
  const proven = await verifyProof(proof.proof, trust);
  const {
    key,
    value: {wallet, time, block = 0},
  } = findRecord(proven, NOTARY_COLLECTION);
  verify(
    typeof wallet === "string" && Number.isInteger(time) && time >= 0 && time <= proven.time,
    "The proof is damaged: its record is impossible.",
  );
  const {files, index = 0, count = 0, path} = proof;
  const root = path
    ? await listRoot(makeLeaf(files[0], wallet), index, count, path)
    : (await hashBatch(files, wallet)).root;
  verify(
    root && key === notarisationKey(root, wallet),
    "The proof is damaged: its files do not lead to the recorded root.",
  );
  const member = findRecord(proven, "wallets", wallet).value;
  const {name, organisation: id} = member;
  const organisation = id && findRecord(proven, "roles", `organisation.${id}`).value.name;
  return {
    time,
    wallet,
    name,
    organisation,
    proven,
    proof,
    ...(wasKeyHeld(member, block) && {held: true}),
  };
}

/**
 * Returns the text of a proof of only this file, or undefined if the proof does not contain it.
 * @param {Pick<Notarisation, "proof" | "wallet">} notarisation
 * @param {string} hash from `hashFile` @returns {Promise<string | undefined>}
 */
export async function extractFile({proof, wallet}, hash) {
  const {files} = proof;
  const index = files.findIndex((file) => file.sha256 === hash);
  if (index < 0) return undefined;
  const single = proof.path
    ? proof
    : {
        format: NOTARY_FORMAT,
        proof: proof.proof,
        index,
        files: [files[index]],
        count: files.length,
        path: (await hashBatch(files, wallet, index)).path,
      };
  return `${canonicalJson(single)}\n`;
}
