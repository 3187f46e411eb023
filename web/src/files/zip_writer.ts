// SPDX-License-Identifier: Apache-2.0
// Writes a ZIP file without compression.  Attached files are mostly compressed already.

/** Without the extension ZIP64, the format ends at 65,535 parts and 4 GiB. */
export const ZIP_PARTS_MAX = 60_000,
  ZIP_BYTES_MAX = 2 ** 30;

const VERSION = 20,
  HAS_UTF8_NAME = 0x800,
  FIRST_OF_JANUARY_1980 = 0x21;

const CRC_TABLE = Uint32Array.from({length: 256}, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; ++bit) crc = crc & 1 ? 0xedb88320 ^ (crc >>> 1) : crc >>> 1;
  return crc;
});

const computeCrc = (bytes: Uint8Array): number =>
  ~bytes.reduce((crc, byte) => CRC_TABLE[(crc ^ byte) & 255] ^ (crc >>> 8), -1);

const write16 = (...all: number[]): number[] =>
  all.flatMap((one) => [one & 255, (one >>> 8) & 255]);
const write32 = (...all: number[]): number[] => all.flatMap((one) => write16(one, one >>> 16));

/** `parts` are by their paths. */
export function writeZip(parts: Map<string, Uint8Array>): Blob {
  const [pieces, directory]: Uint8Array[][] = [[], []];
  let offset = 0;
  for (const [path, bytes] of parts) {
    const name = new TextEncoder().encode(path);
    const fields = [
      ...write16(VERSION, HAS_UTF8_NAME, 0, 0, FIRST_OF_JANUARY_1980),
      ...write32(computeCrc(bytes), bytes.length, bytes.length),
      ...write16(name.length, 0),
    ];
    const header = Uint8Array.of(...write32(0x04034b50), ...fields, ...name);
    directory.push(
      Uint8Array.of(
        ...write32(0x02014b50),
        ...write16(VERSION),
        ...fields,
        ...write16(0, 0, 0),
        ...write32(0, offset),
        ...name,
      ),
    );
    pieces.push(header, bytes);
    offset += header.length + bytes.length;
  }
  const size = directory.reduce((sum, {length}) => sum + length, 0);
  const end = Uint8Array.of(
    ...write32(0x06054b50),
    ...write16(0, 0, parts.size, parts.size),
    ...write32(size, offset),
    ...write16(0),
  );
  return new Blob([...pieces, ...directory, end] as BlobPart[]);
}
