// SPDX-License-Identifier: Apache-2.0
// Pictures that contain a credential, as section 5.3 of Open Badges 3.0 defines them.
/** @import {CertificateFacts} from "./types.js" */
import {toBytes} from "./encoding.js";
import {PICTURE_FONT, fitText} from "./fitted_text.js";
import {decodeSavedText, unwrapToken} from "./saved_text.js";

// The type and keyword of the chunk are followed by: not compressed, no language, no translation.
const PNG_CHUNK_START = "iTXtopenbadgecredential\0\0\0\0\0";
const PNG_SIGNATURE_BYTES = 8;
const PNG_HEADER_BYTES = 33;  // the signature and the chunk IHDR

/** @param {string} text */
const escapeXml = (text) => text.replace(/[\p{Cc}\ufffe\uffff]/gu, " ")
  .replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/**
 * A long text gets more lines and smaller letters, so that it stays within this height around `y`.
 * @param {string} text @param {number} y @param {number} height @param {number} sizeMax
 */
function writeText(text, y, height, sizeMax) {
  const {size, isRightToLeft, lines} = fitText(text, {y, width: 500, height}, sizeMax);
  const elements = lines.map((line) => `<text x="300" y="${line.y.toFixed(1)}"` +
    (line.length ? ` textLength="${line.length.toFixed(1)}" lengthAdjust="spacingAndGlyphs"` : "") +
    `>${escapeXml(line.text)}</text>`);
  return `<g font-size="${size.toFixed(2)}" direction="${isRightToLeft ? "rtl" : "ltr"}">` +
    `${elements.join("\n")}</g>`;
}

/**
 * Returns an SVG file that contains the credential.  The caller translates the title and the date.
 * @param {{facts: CertificateFacts, credential: string}} certificate
 * @param {{title: string, date: string}} texts
 */
export const certificatePicture = ({facts, credential}, {title, date}) => `\
<svg xmlns="http://www.w3.org/2000/svg" xmlns:openbadges="https://purl.imsglobal.org/ob/v3p0"
  width="600" height="600" viewBox="0 0 600 600">
<openbadges:credential verify="${escapeXml(credential)}"></openbadges:credential>
<rect width="600" height="600" fill="#fffdf8"/>
<g fill="none" stroke="#1f3a5f"><rect x="20" y="20" width="560" height="560" stroke-width="3"/>
<rect x="28" y="28" width="544" height="544"/><path d="M250 170h100M250 430h100"/></g>
<g fill="#1f3a5f" font-family="${PICTURE_FONT}" text-anchor="middle" text-rendering="geometricPrecision">
${writeText(facts.site.name, 110, 100, 26)}${writeText(title, 235, 60, 30)}
${writeText(facts.student.name, 342, 150, 46)}${writeText(date, 472, 30, 20)}
${writeText(facts.site.url, 522, 60, 16)}</g>
</svg>
`;

/** @param {Uint8Array} bytes */
function crc32(bytes) {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1;
  }
  return ~crc;
}

/** @param {number} number */
const toBigEndian = (number) => Uint8Array.of(number >> 24, number >> 16, number >> 8, number);

/** @param {Uint8Array} png @param {string} credential */
export function addCredentialToPng(png, credential) {
  const chunk = toBytes(PNG_CHUNK_START, credential);
  return toBytes(png.subarray(0, PNG_HEADER_BYTES), toBigEndian(chunk.length - 4), chunk,
    toBigEndian(crc32(chunk)), png.subarray(PNG_HEADER_BYTES));
}

/** @param {Uint8Array} png */
function extractFromPng(png) {
  const view = new DataView(png.buffer, png.byteOffset, png.length);
  const decoder = new TextDecoder();
  for (let at = PNG_SIGNATURE_BYTES; at + 12 <= png.length; at += view.getUint32(at) + 12) {
    const chunk = decoder.decode(png.subarray(at + 4, at + 8 + view.getUint32(at)));
    if (chunk.startsWith(PNG_CHUNK_START)) return chunk.slice(PNG_CHUNK_START.length);
  }
  return "";
}

/** Returns the credential of a PNG or SVG file, or the text of a file. @param {Uint8Array} file */
export function extractCredential(file) {
  if (file[0] === 0x89) return extractFromPng(file);
  const text = decodeSavedText(file);
  return unwrapToken(/<openbadges:credential\s+verify=["']([^"'<]+)["']/.exec(text)?.[1] ?? text);
}
