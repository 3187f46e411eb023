// SPDX-License-Identifier: Apache-2.0
// Checkpoints and their signatures (C2SP), as in src/protocol/vouchers/signed_note.cpp.
import {fromBase64url, sha256, toBytes, toHex} from "./encoding.js";
import {InputError, verify} from "./errors.js";

const NOTE_BYTES_MAX = 16_384;
const SECONDS_MAX = 253_402_300_799;
const NOTE = /^((.+)\n(0|[1-9]\d{0,14})\n([\w+/]{43}=)\n(?:.+\n)*)(?:\n((?:— \S+ \S+\n)*))?$/;
export const [LOG, WITNESS] = [1, 4];

/** @typedef {{name: string, kind: number, id: string, bytes: Uint8Array}} NoteKey */

/** @param {string} text */
export const fromBase64 = (text) =>
  fromBase64url(
    text
      .replace(/={1,2}$/, "")
      .replaceAll("+", "-")
      .replaceAll("/", "_"),
  );

/**
 * Some witnesses publish their key with the type of a log, and cosign with it nevertheless.
 * @param {string} text @param {number} kind @returns {Promise<NoteKey | undefined>}
 */
export async function readNoteKey(text, kind) {
  const [, name, id, key] = /^([!-*,-~]{1,255})\+([0-9a-f]{8})\+([\w+/]{44,}=*)$/.exec(text) ?? [];
  if (!key || key.length % 4 !== 0) return undefined;
  const typed = fromBase64(key);
  const [type, bytes] = [typed[0], typed.slice(1)];
  if (bytes.length > 32 && type !== LOG && type !== WITNESS)
    throw new InputError(
      `The key of ${name} has a type that is not supported, such as ML-DSA or ` +
        "ECDSA. Ask for its Ed25519 key.",
    );
  /** @param {number} as */
  const findId = async (as) =>
    toHex(await sha256(name, "\n", Uint8Array.of(as), bytes)).slice(0, 8);
  const isValid = bytes.length === 32 && [kind, LOG].includes(type) && (await findId(type)) === id;
  return isValid ? {name, kind, id: await findId(kind), bytes} : undefined;
}

/** @param {string} text */
export function readNote(text) {
  const match = text.length <= NOTE_BYTES_MAX && NOTE.exec(text);
  verify(match, "A voucher is damaged.");
  const [, body, origin, size, root, lines = ""] = match;
  const signatures = lines
    .split("\n")
    .slice(0, -1)
    .map((line) => line.split(" "))
    .map(([, name, bytes]) => ({name, bytes: fromBase64(bytes)}));
  return {body, origin, size: Number(size), root: toHex(fromBase64(root)), signatures};
}

/**
 * Returns the time of a witness, 0 for a log, or undefined if the key has not signed.
 * @param {ReturnType<typeof readNote>} note @param {NoteKey} key
 */
export async function findSignature(note, key) {
  const isLog = key.kind === LOG;
  const found = note.signatures.find(
    ({name, bytes}) => name === key.name && toHex(bytes).startsWith(key.id),
  );
  if (!found || (isLog && key.name !== note.origin)) return undefined;
  const time = isLog ? 0 : parseInt(toHex(found.bytes.subarray(4, 12)), 16);
  const message = toBytes(isLog ? "" : `cosignature/v1\ntime ${time}\n`, note.body);
  const signer = await crypto.subtle
    .importKey("raw", key.bytes.slice(), "Ed25519", false, ["verify"])
    .catch(() => {
      throw new InputError("This program cannot check Ed25519. Use a newer browser.");
    });
  verify(
    time <= SECONDS_MAX &&
      (await crypto.subtle.verify("Ed25519", signer, found.bytes.slice(isLog ? 4 : 12), message)),
    `The signature of ${key.name} on a checkpoint is wrong.`,
  );
  return time;
}
