// SPDX-License-Identifier: Apache-2.0
// Anyone can give a file any name and type, so only its bytes tell whether it is a picture.

const SIGNATURES = new Map([
  ["image/png", /^89504e470d0a1a0a/],
  ["image/jpeg", /^ffd8ff/],
  ["image/webp", /^52494646.{8}57454250/],
]);
const SIGNATURE_BYTES_MAX = 12;

export const RASTER_TYPES = [...SIGNATURES.keys()];

/** Returns nothing unless the file begins as a PNG, JPEG or WebP picture does. */
export function findRasterType(bytes: Uint8Array): string | undefined {
  const start = [...bytes.subarray(0, SIGNATURE_BYTES_MAX)]
    .map((byte) => byte.toString(16).padStart(2, "0"))
    .join("");
  return RASTER_TYPES.find((type) => SIGNATURES.get(type)!.test(start));
}

/** Returns a data: URL.  content.tsx says why a picture gets no blob: URL. */
export const readAsUrl = (file: Blob): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener("load", () => resolve(String(reader.result)));
    reader.addEventListener("error", reject);
    reader.readAsDataURL(file);
  });
