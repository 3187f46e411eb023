// SPDX-License-Identifier: Apache-2.0
// What the browser verifies itself: ids, proof of work, signatures and the entries root.
import type {Block} from "jotchain/api";
import {fromBase64url, hashText, sha256, toHex} from "jotchain/encoding";
import {hasStatus} from "jotchain/errors";
import {isSignedBy, thumbprint} from "jotchain/tokens";
import {apiPath} from "jotchain/transport";
import type {PublicKey} from "jotchain/types";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/network";
import {formatNumber} from "../texts/format";

/** `isValid` is missing if the check was not possible.  `subject` is a hash or the id of a key. */
export type Result = {isValid?: boolean; text: string; subject?: string};
export type Check = () => Promise<Result>;

type Payload = {
  prev_hash?: string; difficulty?: number; work?: string;  // of a block
  entries?: {root: string; count: number};
  actions?: {action: string; token?: unknown}[];  // of a transaction
  target?: {height: number};  // of a vote
};
type Decoded = {header: {alg: string; kid: string}; payload: Payload};

/** Unlike `readToken`, this accepts tokens that break the rules, because auditors must see them. */
export function decode(token: string): Decoded | undefined {
  const decoder = new TextDecoder("utf-8", {fatal: true});
  try {
    const [header, payload] =
      token.split(".", 2).map((part) => JSON.parse(decoder.decode(fromBase64url(part))));
    return header && payload ? {header, payload} : undefined;
  } catch {
    return undefined;
  }
}

const signedPart = (token: string) => token.slice(0, token.lastIndexOf("."));

const SIGNERS_MAX = 1000;
const signers = new Map<string, Promise<{name: string; jwk: PublicKey; organisation?: string}>>();

/** Loads the wallet that has a key.  Many tokens have the same signer, so it is loaded once. */
export function loadSigner(kid: string) {
  if (signers.size > SIGNERS_MAX) signers.clear();
  if (!signers.has(kid)) {
    const request = client.request(apiPath("wallets", kid));
    signers.set(kid, request);
    request.catch(() => signers.delete(kid));
  }
  return signers.get(kid)!;
}

export async function checkSignature(token: string): Promise<Result> {
  const {alg, kid} = decode(token)!.header;
  const subject = String(kid);
  const signer = await loadSigner(subject).catch((error) => {
    if (!hasStatus(error, 404)) throw error;
  });
  if (!signer) return {text: t.network.unknownKey, subject};
  const {e, kty, n} = signer.jwk;
  if (await thumbprint(signer.jwk) !== kid)
    return {isValid: false, text: t.network.wrongKey, subject};
  const input = signedPart(token);
  const isValid = alg === "RS256" &&
    await isSignedBy({e, kty, n}, input, token.slice(input.length + 1)).catch(() => false);
  return {isValid, text: t.network.signature(signer.name, isValid), subject};
}

export async function checkId({token, id}: {token: string; id: string}): Promise<Result> {
  const subject = await hashText(token);
  const isValid = subject === id;
  return {isValid, text: isValid ? t.network.rightId : t.network.wrongId(id), subject};
}

const FOLLOW_UP_DIFFICULTY = 256;

/**
 * A follow-up block adds 1 to the work of its parent, and has the same miner.  The word of the node
 * is not enough for that.  Returns undefined if the node lacks the parent.
 */
async function isFollowUp({header, payload}: Decoded) {
  const parent: Block | undefined = await client.request(apiPath("blocks", payload.prev_hash!))
    .catch((error) => hasStatus(error, 404, 409) ? undefined : Promise.reject(error));
  if (!parent || await hashText(parent.token) !== payload.prev_hash) return undefined;
  const before = decode(parent.token)!;
  return before.header.kid === header.kid &&
    BigInt(`0x${payload.work}`) === BigInt(`0x${before.payload.work}`) + 1n;
}

export async function checkWork({token, follow_up}: Block): Promise<Result> {
  const block = decode(token)!;
  const subject = await hashText(signedPart(token));
  const followsUp = follow_up ? await isFollowUp(block) : false;
  if (followsUp === undefined) return {text: t.network.noParent, subject};
  const stated = block.payload.difficulty!;
  const difficulty = followsUp ? Math.min(stated, FOLLOW_UP_DIFFICULTY) : stated;
  const isValid = BigInt(`0x${subject}`) * BigInt(difficulty) < 1n << 256n;
  return {isValid, text: t.network.work(formatNumber(difficulty), isValid), subject};
}

/** Computes the Merkle tree hash of RFC 6962. */
async function hashList(texts: string[]): Promise<Uint8Array> {
  if (texts.length === 0) return sha256();
  if (texts.length === 1) return sha256(Uint8Array.of(0), texts[0]);
  let split = 1;
  while (split * 2 < texts.length) split *= 2;
  const halves = await Promise.all([texts.slice(0, split), texts.slice(split)].map(hashList));
  return sha256(Uint8Array.of(1), ...halves);
}

export async function checkEntries({token, entries}: Block): Promise<Result> {
  const signed = decode(token)!.payload.entries;
  const subject = toHex(await hashList(entries.map((entry) => entry.token)));
  const isValid = subject === signed?.root && entries.length === signed.count;
  return {isValid, text: isValid ? t.network.rightEntries : t.network.wrongEntries, subject};
}
