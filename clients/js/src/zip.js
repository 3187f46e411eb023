// SPDX-License-Identifier: Apache-2.0
// Reads the parts of a stranger's ZIP file as streams.  It knows neither ZIP64 nor encryption.
import {toBytes} from "./encoding.js";
import {VerificationError, verify} from "./errors.js";

const LOCAL_HEADER = {signature: 0x04034b50, bytes: 30};
const DIRECTORY_ENTRY = {signature: 0x02014b50, bytes: 46};
const DIRECTORY_END = {signature: 0x06054b50, bytes: 22};
const COMMENT_BYTES_MAX = 65_535;
const DIRECTORY_BYTES_MAX = 16_777_216;
const [STORED, DEFLATED] = [0, 8];
const ENCRYPTED_FLAG = 1;
const GZIP_HEADER = [0x1f, 0x8b, DEFLATED, 0, 0, 0, 0, 0, 0, 0];
/** The largest stored block of deflate.  A browser inflates a piece at once, to at most 65 MiB. */
const PIECE_BYTES = 65_535;
const DAMAGED_DIRECTORY = "The file is damaged: its ZIP directory is not valid.";

/** @param {Blob} file @param {number} start @param {number} end */
const readRange = async (file, start, end) =>
  new DataView(await file.slice(start, end).arrayBuffer());

/** @param {DataView} view @param {number} start @param {number} length */
const readName = (view, start, length) =>
  new TextDecoder("utf-8", {ignoreBOM: true}).decode(view.buffer.slice(start, start + length));

/** @param {number} length @param {boolean} isLast */
const storedBlockHeader = (length, isLast) =>
  Uint8Array.of(Number(isLast), length, length >> 8, ~length, ~length >> 8);

/** @param {string} name */
export const quotePartName = (name) => JSON.stringify(name.slice(0, 100));

export class ZipPart {
  #file;
  #method;
  #storedSize;
  #gzipTrailer;

  /** @param {Blob} file @param {DataView} entry of the central directory */
  constructor(file, entry) {
    this.name = readName(entry, DIRECTORY_ENTRY.bytes, entry.getUint16(28, true));
    this.size = entry.getUint32(24, true);
    this.offset = entry.getUint32(42, true);
    /** Where the next part or the directory begins. */
    this.limit = 0;
    this.#file = file;
    this.#method = entry.getUint16(10, true);
    this.#storedSize = entry.getUint32(20, true);
    this.#gzipTrailer = toBytes(...[16, 24].map((at) => new Uint8Array(entry.buffer, at, 4)));
    verify(
      !(entry.getUint16(8, true) & ENCRYPTED_FLAG) && [STORED, DEFLATED].includes(this.#method),
      `The part ${quotePartName(this.name)} is encrypted, or compressed with an unknown method.`,
    );
  }

  /**
   * Passes the bytes to `take`, piece by piece.  The size and the CRC are checked at the end.
   * @param {(piece: Uint8Array) => void} take
   */
  async stream(take) {
    const start = await this.#findData();
    // As gzip, so that the platform checks the CRC.  Node.js before 20.12 also lacks deflate-raw.
    const {readable, writable} = new DecompressionStream("gzip");
    const [reader, writer] = [readable.getReader(), writable.getWriter()];
    const feeding = this.#feed(writer, start).catch((error) => writer.abort(error));
    feeding.catch(() => {}); // The reader gets the same error.
    let size = 0;
    try {
      for (;;) {
        const {value} = await reader.read().catch(() => {
          throw this.#damaged();
        });
        if (!value) break;
        size += value.length;
        if (size > this.size) break;
        take(value);
      }
    } finally {
      reader.cancel().catch(() => {});
    }
    if (size !== this.size) throw this.#damaged();
  }

  async blob() {
    /** @type {any[]} */
    const pieces = [];
    await this.stream((piece) => pieces.push(piece));
    return new Blob(pieces);
  }

  async bytes() {
    return new Uint8Array(await (await this.blob()).arrayBuffer());
  }

  #damaged() {
    return new VerificationError(
      `The file is damaged: the part ${quotePartName(this.name)} ` +
        "does not match the ZIP directory.",
    );
  }

  /** Other programs take the name from the local header, so it must be the same. */
  async #findData() {
    const nameEnd = LOCAL_HEADER.bytes + toBytes(this.name).length;
    const header = await readRange(this.#file, this.offset, this.offset + nameEnd);
    if (
      header.byteLength < nameEnd ||
      header.getUint32(0, true) !== LOCAL_HEADER.signature ||
      LOCAL_HEADER.bytes + header.getUint16(26, true) !== nameEnd ||
      readName(header, LOCAL_HEADER.bytes, nameEnd) !== this.name
    )
      throw this.#damaged();
    const start = this.offset + nameEnd + header.getUint16(28, true);
    if (start + this.#storedSize > this.limit) throw this.#damaged();
    return start;
  }

  /** @param {WritableStreamDefaultWriter} writer @param {number} start */
  async #feed(writer, start) {
    const end = start + this.#storedSize;
    await writer.write(Uint8Array.from(GZIP_HEADER));
    for (let at = start; at < end; at += PIECE_BYTES) {
      const {buffer} = await readRange(this.#file, at, Math.min(end, at + PIECE_BYTES));
      if (this.#method === STORED) await writer.write(storedBlockHeader(buffer.byteLength, false));
      await writer.write(new Uint8Array(buffer));
    }
    if (this.#method === STORED) await writer.write(storedBlockHeader(0, true));
    await writer.write(this.#gzipTrailer);
    await writer.close();
  }
}

/** @param {Blob} file */
async function findDirectory(file) {
  const tailStart = Math.max(0, file.size - DIRECTORY_END.bytes - COMMENT_BYTES_MAX);
  const tail = await readRange(file, tailStart, file.size);
  let at = tail.byteLength - DIRECTORY_END.bytes;
  while (at >= 0 && tail.getUint32(at, true) !== DIRECTORY_END.signature) at--;
  verify(
    at >= 0 && at + DIRECTORY_END.bytes + tail.getUint16(at + 20, true) === tail.byteLength,
    "The file is cut, or is no ZIP file: it does not end with a ZIP directory.",
  );
  const [size, start] = [tail.getUint32(at + 12, true), tail.getUint32(at + 16, true)];
  verify(start + size === tailStart + at && size <= DIRECTORY_BYTES_MAX, DAMAGED_DIRECTORY);
  return {count: tail.getUint16(at + 10, true), start, size};
}

/** Returns the parts by their names. @param {Blob} file @returns {Promise<Map<string, ZipPart>>} */
export async function readZip(file) {
  const {count, start, size} = await findDirectory(file);
  const directory = await readRange(file, start, start + size);
  /** @type {Map<string, ZipPart>} */
  const parts = new Map();
  for (let at = 0; at < size;) {
    verify(
      at + DIRECTORY_ENTRY.bytes <= size &&
        parts.size < count &&
        directory.getUint32(at, true) === DIRECTORY_ENTRY.signature,
      DAMAGED_DIRECTORY,
    );
    const [name, extra, comment] = [28, 30, 32].map((one) => directory.getUint16(at + one, true));
    const end = at + DIRECTORY_ENTRY.bytes + name + extra + comment;
    verify(end <= size, DAMAGED_DIRECTORY);
    const part = new ZipPart(file, new DataView(directory.buffer.slice(at, end)));
    verify(!parts.has(part.name), `The file has the part ${quotePartName(part.name)} twice.`);
    parts.set(part.name, part);
    at = end;
  }
  verify(parts.size === count, DAMAGED_DIRECTORY);
  const inOrder = [...parts.values()].sort((a, b) => a.offset - b.offset);
  for (const [index, part] of inOrder.entries()) part.limit = inOrder[index + 1]?.offset ?? start;
  return parts;
}
