// SPDX-License-Identifier: Apache-2.0
// Verifies a proof without a node (docs/SPEC.md, section 3, Proofs).  src/protocol/chain/succession.cpp
// explains which attack each check of a step stops.
/** @import {Block, Json, Proof, Proven, PublicKey, Step, Trust} from "./types.js" */
import {findDigests, reveal, splitSdJwt} from "./disclosures.js";
import {canonicalJson, fromHex, hashText} from "./encoding.js";
import {verify} from "./errors.js";
import {listRoot, verifyRecord} from "./merkle.js";
import {readBlock, readProof} from "./proof_format.js";
import {unwrapToken} from "./saved_text.js";
import {isSignedBy, signingInput, thumbprint} from "./tokens.js";

export const PROOF_BYTES_MAX = 8_388_608;

/** @param {Proof} proof @param {Block} start @param {Trust} trust */
function verifyStart(proof, start, {network, pin}) {
  verify(proof.network === (network ?? proof.network) &&
    (start.height > 0 || start.id === proof.network), "The proof belongs to another network.");
  verify(start.id === network || (start.id === pin?.id && start.height === pin.height),
    `The proof begins with a block ${start.height} that you do not know. Pass its published pin.`);
}

/**
 * @param {string} aud @param {Step} step @param {Map<string, PublicKey>} keys
 * @param {string[]} witnesses
 */
async function verifyVotes(aud, {finality, signatures, source, target}, keys, witnesses) {
  const hash = await hashText(canonicalJson(finality));
  const vote = {aud, source, target: {...target, finality: hash}};
  for (const [kid, signature] of Object.entries(signatures)) {
    const key = keys.get(kid);
    verify(key && await isSignedBy(key, signingInput("vote+jwt", kid, vote), signature),
      "The signature of a witness is wrong.");
  }
  for (const group of [witnesses, finality.voters]) {
    const votes = group.filter((kid) => Object.hasOwn(signatures, kid)).length;
    verify(votes > 0 && 3 * votes >= 2 * group.length, "Too few witnesses have signed.");
  }
}

/** Returns the block that the steps make final. @param {Proof} proof @param {Block} start */
async function verifySuccession(proof, start) {
  const {steps, keys = [], start: {finality: first, path}} = proof;
  if (!steps) return start;
  await verifyRecord({collection: "finality", key: "now", value: first}, path, start);
  const keysById = new Map();
  for (const key of keys) keysById.set(await thumbprint(key), key);
  verify(keysById.size === keys.length, "The proof contains a key twice.");
  let witnesses = first.witnesses;
  let last = {height: start.height - 1, id: ""};
  for (const step of steps) {
    const {finality, source, target} = step;
    verify(source.height > last.height, "The votes are in the wrong order.");
    verify(target.height - source.height === first.checkpoint_interval,
      "The votes do not make a block final.");
    verify(finality.restarts === first.restarts, "The witnesses were replaced without votes.");
    await verifyVotes(proof.network, step, keysById, witnesses);
    if (finality.witnesses_changed <= source.height) witnesses = finality.witnesses;
    last = source;
  }
  const final = await readBlock(proof.final ?? proof.start.block);
  verify(final.id === last.id, "The votes are for another block.");
  return final;
}

/** Returns the block that the facts are about. @param {Proof} proof @param {Block} final */
async function verifyHistory({history}, final) {
  if (!history) return final;
  const block = await readBlock(history.block);
  const root = await listRoot(fromHex(block.id), block.height, final.height, history.path);
  verify(root === final.history_root, "The block is not in the history of the final block.");
  return block;
}

/** @param {Required<Proof>["receipt"]} receipt @param {Block} block */
async function verifyReceipt({index, line, path, entry, entry_path}, {entries, receipts_root}) {
  verify(await listRoot(canonicalJson(line), index, entries.count, path) === receipts_root,
    "The block does not contain this receipt.");
  verify(entry === undefined || (line.id === await hashText(entry) &&
    await listRoot(entry, index, entries.count, entry_path) === entries.root),
  "The block does not contain this transaction.");
  return {receipt: line};
}

/** @param {Proof} proof @param {Block} block */
async function verifyRecords({records = []}, block) {
  /** @type {string[]} */
  let path = [];
  for (const record of records) {
    verify(record.shared <= path.length, "The path of a record is not complete.");
    path = path.slice(0, record.shared).concat(record.path);
    await verifyRecord(record, path, block);
  }
  return {records: records.map(({collection, key, value}) => ({collection, key, value}))};
}

/** @param {object} facts @param {Map<string, Json>} values */
function disclose(facts, values) {
  if (values.size === 0) return facts;
  const digests = findDigests(facts);
  verify(new Set(digests).size === digests.length, "The proof contains a digest twice.");
  const revealed = reveal(facts, values);
  verify(digests.length - findDigests(revealed).length === values.size,
    "A disclosure matches no digest in the proof.");
  return revealed;
}

/**
 * Like `verifyProof`, but also returns the ids of the network and of the block of the facts.
 * @param {string | Uint8Array} text @param {Trust} trust
 * @returns {Promise<{network: string, blockId: string, proven: Proven}>}
 */
export async function verifyProofWithIds(text, trust) {
  verify(text.length <= PROOF_BYTES_MAX, "The file is too large for a proof. The limit is 8 MiB.");
  const {token, values} = await splitSdJwt(unwrapToken(text));
  const proof = await readProof(token);
  const start = await readBlock(proof.start.block);
  verifyStart(proof, start, trust);
  const final = await verifySuccession(proof, start);
  const block = await verifyHistory(proof, final);
  const {receipt} = proof;
  const facts = await (receipt ? verifyReceipt(receipt, block) : verifyRecords(proof, block));
  const proven = {height: block.height, time: block.iat, start: start.height, final: final.height,
    ...disclose(facts, values)};
  return {network: proof.network, blockId: block.id, proven};
}

/**
 * Returns what the proof shows, or throws VerificationError.  Do not take `trust` from the person
 * who gave you the proof.
 * @param {string | Uint8Array} text @param {Trust} trust @returns {Promise<Proven>}
 */
export const verifyProof = async (text, trust) => (await verifyProofWithIds(text, trust)).proven;
