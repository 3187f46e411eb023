// SPDX-License-Identifier: Apache-2.0
// Paths in Merkle trees, as section 3 of docs/SPEC.md defines them.
/** @import {Block, RecordProof} from "./types.js" */
import {canonicalJson, fromHex, sha256, toHex} from "./encoding.js";
import {verify} from "./errors.js";

export const PROTOCOL_COLLECTION =
  /^(changes|epochs|finality|functions|keys|open_changes|params|roles|seqs|wallets)$/;

/** @param {Uint8Array} hash @param {string} sibling @param {boolean} isRight */
const hashParent = (hash, sibling, isRight) =>
  isRight ? sha256("\x01", fromHex(sibling), hash) : sha256("\x01", hash, fromHex(sibling));

/** @param {Uint8Array} hash */
const toBits = (hash) => Array.from(hash, (byte) => byte.toString(2).padStart(8, "0")).join("");

/** @param {RecordProof} record @param {Uint8Array} keyHash @param {number} depth */
async function hashLeaf({value, leaf}, keyHash, depth) {
  if (!leaf)
    return value === undefined ? new Uint8Array(32)
      : sha256("\0", keyHash, await sha256(canonicalJson(value)));
  const [own, other] = [keyHash, fromHex(leaf.key_hash)].map(toBits);
  verify(value === undefined && own !== other && other.startsWith(own.slice(0, depth)),
    "The proof does not show that the record is absent.");
  return sha256("\0", fromHex(leaf.key_hash + leaf.value_hash));
}

/** @param {RecordProof} record @param {string[]} path from the root on @param {Block} block */
export async function verifyRecord(record, path, block) {
  const keyHash = await sha256(record.collection, "\0", record.key);
  const bits = toBits(keyHash);
  verify(path.length <= bits.length, "The path of a record is too long.");
  let hash = await hashLeaf(record, keyHash, path.length);
  for (const [depth, sibling] of [...path.entries()].reverse())
    hash = await hashParent(hash, sibling, bits[depth] === "1");
  const root = PROTOCOL_COLLECTION.test(record.collection) ? block.ledger_root : block.state_root;
  verify(toHex(hash) === root, `The block does not contain this record of ${record.collection}.`);
}

/**
 * Returns the root of a list (RFC 6962), or undefined if the path does not fit the index.
 * @param {string | Uint8Array} item @param {number} index @param {number} size
 * @param {string[]} path from the leaf on
 */
export async function listRoot(item, index, size, path) {
  if (index >= size) return undefined;
  const sides = [];
  for (let last = size - 1; last > 0; last = Math.floor(last / 2), index = Math.floor(index / 2))
    if (index % 2 === 1 || index < last) sides.push(index % 2 === 1);
  if (sides.length !== path.length) return undefined;
  let hash = await sha256("\0", item);
  for (const [level, isRight] of sides.entries())
    hash = await hashParent(hash, path[level], isRight);
  return toHex(hash);
}
