// SPDX-License-Identifier: Apache-2.0
// Reads the lines of a trail in a statement (docs/SPEC.md, sections 4 and 15).
//
// Until its last link matches the head, a trail is only what a stranger says.  So `verifyTrail`
// first hashes it and keeps nothing, and `readEntries` may then trust its labels and bodies.
/** @import {Entry, Head} from "./statement_types.js" */
/** @import {ZipPart} from "./zip.js" */
import {openDisclosure} from "./disclosures.js";
import {toBase64url, toBytes, toHex} from "./encoding.js";
import {verify} from "./errors.js";
import {HASH_BYTES, Sha256} from "./sha256.js";

const LINE_BYTES_MAX = 4_194_304;
const [TAB, NEWLINE, OPENING_BRACE] = [9, 10, 123];
const HEX_DIGITS = "0123456789abcdef";

/** @param {string} name @returns {Head} */
export const emptyHead = (name) => ({
  count: 0,
  link: toHex(new Sha256().update(toBytes(name)).finish()),
});

/** @param {ZipPart} part @param {(line: Uint8Array) => void} take gets it without its newline */
async function readLines(part, take) {
  const tooLong = `A line of ${part.name} is too long. The limit is 4 MiB.`;
  /** @type {Uint8Array[]} */
  let begun = [];
  let begunBytes = 0;
  await part.stream((piece) => {
    let start = 0;
    for (let end; (end = piece.indexOf(NEWLINE, start)) >= 0; start = end + 1) {
      verify(begunBytes + end - start < LINE_BYTES_MAX, tooLong);
      const rest = piece.subarray(start, end);
      take(begunBytes > 0 ? toBytes(...begun, rest) : rest);
      [begun, begunBytes] = [[], 0];
    }
    begun.push(piece.subarray(start));
    begunBytes += piece.length - start;
    verify(begunBytes < LINE_BYTES_MAX, tooLong);
  });
  verify(begunBytes === 0, `The last line of ${part.name} is cut.`);
}

/**
 * Returns false if the text is not a hash in hex.
 * @param {Uint8Array} text @param {Uint8Array} target
 */
function decodeHash(text, target) {
  const digit = (/** @type {number} */ at) => HEX_DIGITS.indexOf(String.fromCharCode(text[at]));
  for (let at = 0; at < HASH_BYTES; at++) {
    const byte = (digit(2 * at) << 4) | digit(2 * at + 1);
    if (byte < 0) return false;
    target[at] = byte;
  }
  return text.length === 2 * HASH_BYTES;
}

/**
 * Returns the links after these numbers of entries, as far as the trail has them.
 * @param {string} name @param {ZipPart} part @param {Head} head @param {Set<number>} counts
 */
export async function verifyTrail(name, part, head, counts) {
  const hasher = new Sha256();
  const input = new Uint8Array(3 * HASH_BYTES);
  const [link, labelHash, bodyHash] = [0, 1, 2].map((index) =>
    input.subarray(index * HASH_BYTES, (index + 1) * HASH_BYTES),
  );
  const links = new Map([[0, toHex(hasher.update(toBytes(name)).finish(link))]]);
  const tooMany = `The trail ${name} has more entries than the ${head.count} of the ledger.`;
  const damaged = `A line of the trail ${name} has neither a body nor its hash.`;
  let count = 0;
  await readLines(part, (line) => {
    verify(++count <= head.count, tooMany);
    const bodyStart = line.indexOf(TAB) + 1;
    verify(bodyStart > 0, damaged);
    hasher.update(line, 0, bodyStart - 1).finish(labelHash);
    if (line[bodyStart] === OPENING_BRACE) {
      const bodyEnd = line.indexOf(TAB, bodyStart);
      hasher.update(line, bodyStart, bodyEnd < 0 ? line.length : bodyEnd).finish(bodyHash);
    } else verify(decodeHash(line.subarray(bodyStart), bodyHash), damaged);
    hasher.update(input).finish(link);
    if (counts.has(count)) links.set(count, toHex(link));
  });
  verify(
    count === head.count,
    `The trail ${name} has ${count} entries, but the ledger has ${head.count}.`,
  );
  verify(
    toHex(link) === head.link,
    `The trail ${name} differs from that of the ledger: an entry was altered, moved or replaced.`,
  );
  return links;
}

/** @param {ZipPart} part which `verifyTrail` has accepted @param {(entry: Entry) => void} take */
export async function readEntries(part, take) {
  const [decoder, hasher] = [new TextDecoder("utf-8", {ignoreBOM: true}), new Sha256()];
  const hash = new Uint8Array(HASH_BYTES);
  let number = 0;
  await readLines(part, (line) => {
    const [label, body, ...texts] = decoder.decode(line).split("\t");
    const disclosures = new Map();
    // A valid disclosure is ASCII, so its length gives its place in the bytes of the line.
    let end = line.length;
    for (const text of texts.reverse()) {
      const value = openDisclosure(text);
      disclosures.set(toBase64url(hasher.update(line, end - text.length, end).finish(hash)), value);
      end -= text.length + 1;
    }
    verify(disclosures.size === texts.length, "A disclosure occurs twice.");
    take({
      number: ++number,
      label: JSON.parse(label),
      disclosures,
      body: body.startsWith("{") ? JSON.parse(body) : undefined,
    });
  });
}
