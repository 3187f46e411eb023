// SPDX-License-Identifier: Apache-2.0
// Checks what outsiders say about the block of a proof (docs/VERIFY.md).
/** @import {Block} from "./types.js" */
import {Der} from "./der.js";
import {fromBase64url, fromHex} from "./encoding.js";
import {InputError, verify} from "./errors.js";
import {listRoot} from "./merkle.js";
import {matches, readBlock, readProof} from "./proof_format.js";
import {decodeSavedText, unwrapToken} from "./saved_text.js";
import {findSignature, fromBase64, readNote} from "./signed_note.js";
import {checkStamp} from "./time_stamp.js";
import {WitnessPolicy} from "./witness_policy.js";
import {Certificate} from "./x509.js";

const VOUCHERS_MAX = 16;
const TRUST_BYTES_MAX = 1_048_576;
const PATH = [/^[0-9a-f]{64}$/];
const FORMS = [{stamp: /^/}, {stamp: /^/, block: /^/, path: PATH}, {checkpoint: /^/, path: PATH}];

/** @param {string} pem */
function readAuthorities(pem) {
  const texts = pem.split("-----BEGIN CERTIFICATE-----").slice(1);
  try {
    verify(texts.length > 0, "");
    return texts.map(
      (text) => new Certificate(new Der(fromBase64(text.split("-----")[0].replace(/[\s>]/g, "")))),
    );
  } catch {
    throw new InputError("The authority's certificate is damaged, or is not in the format PEM.");
  }
}

/** @param {Block} block @param {string[]} path @param {number} size @param {string} root */
async function verifyInTree(block, path, size, root) {
  verify(
    (await listRoot(fromHex(block.id), block.height, size, path)) === root,
    "A voucher is about a history without this block.",
  );
}

/** Returns the id of the block that was stamped. @param {any} voucher @param {Block} block */
async function findStamped(voucher, block) {
  if (voucher.block === undefined) return block.id;
  const later = await readBlock(voucher.block);
  await verifyInTree(block, voucher.path, later.height, later.history_root);
  return later.id;
}

/**
 * A cosignature counts only together with the signature of a log in the policy.
 * @param {any} voucher @param {Block} block @param {WitnessPolicy} policy
 */
async function listCosignatures({checkpoint, path}, block, policy) {
  const note = readNote(checkpoint);
  await verifyInTree(block, path, note.size, note.root);
  const logs = await Promise.all(policy.logs.map((key) => findSignature(note, key)));
  const found = [];
  for (const [by, key] of policy.witnesses) {
    const time = await findSignature(note, key);
    if (time !== undefined && logs.includes(0)) found.push({time, by});
  }
  return found;
}

/** @param {{time: number}} a @param {{time: number}} b */
const byTime = (a, b) => a.time - b.time;

/**
 * Returns the outsiders who have seen the block of a proof, the earliest first.  It does not check
 * the proof itself: call `verifyProof` too.  Believe only stamps that are `trusted`.  Throws
 * VerificationError for a wrong voucher, and InputError for a wrong certificate or policy.
 * @param {string | Uint8Array} text
 * @param {{authorities?: string | Uint8Array, policy?: string | Uint8Array}} trust certificates in
 *   PEM, and a tlog-policy.  Do not take them from the person who gave you the proof.
 */
export async function checkVouchers(text, {authorities = "", policy = ""} = {}) {
  if (Math.max(authorities.length, policy.length) > TRUST_BYTES_MAX)
    throw new InputError("The limit for certificates and for a witness policy is 1 MiB.");
  const roots = authorities.length ? readAuthorities(decodeSavedText(authorities)) : [];
  const rules = policy.length
    ? await WitnessPolicy.read(decodeSavedText(policy))
    : new WitnessPolicy();
  const {vouchers = [], history, final, start} = await readProof(unwrapToken(text).split("~")[0]);
  verify(
    vouchers.length <= VOUCHERS_MAX &&
      vouchers.every((one) => FORMS.some((form) => matches(form, one))),
    "A voucher is damaged.",
  );
  const block = await readBlock(history?.block ?? final ?? start.block);
  const [stamps, cosignatures] = /** @type {[Stamp[], Statement[]]} */ ([[], []]);
  for (const voucher of vouchers)
    if (voucher.stamp === undefined)
      cosignatures.push(...(await listCosignatures(voucher, block, rules)));
    else
      stamps.push(
        await checkStamp(fromBase64url(voucher.stamp), await findStamped(voucher, block), roots),
      );
  const witnesses = cosignatures
    .sort(byTime)
    .filter(({by}, index, all) => all.findIndex((one) => one.by === by) === index);
  const quorumTime = rules.quorumTime(new Map(witnesses.map(({by, time}) => [by, time])));
  return {stamps: stamps.sort(byTime), witnesses, hasQuorum: quorumTime !== undefined, quorumTime};
}

/** @typedef {{time: number, by: string}} Statement */
/** @typedef {Statement & {trusted: boolean, unchecked?: boolean}} Stamp */
