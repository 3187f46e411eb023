// SPDX-License-Identifier: Apache-2.0
// Lays out a text in a box of an SVG picture, which does not break lines by itself.

export const PICTURE_FONT = "Georgia, serif";
const LINE_HEIGHT = 1.3;
const BREAKING_SHARE = 0.45;
/** A line that needs more of the box gets a fixed length, because a viewer can have other fonts. */
const SAFE_SHARE = 0.8;
const BEGINS_RIGHT_TO_LEFT = /^\P{L}*[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{1e800}-\u{1efff}]/u;

/** @typedef {{width: number, ascent: number, descent: number}} Extent in units of the font size */
/** @typedef {{y: number, width: number, height: number}} Box whose middle is at y */

/** Without a canvas, as in Node.js, the function estimates. @returns {(text: string) => Extent} */
function createMeasure() {
  const context =
    typeof OffscreenCanvas === "undefined" ? null : new OffscreenCanvas(1, 1).getContext("2d");
  if (!context)
    return (text) => {
      const letters = Array.from(text.replace(/\p{M}/gu, ""), (one) =>
        /[^ -\u07ff]|[MWmw@%ÆŒЖШЩЮжшщю]/u.test(one) ? 1.05 : /\p{Lu}/u.test(one) ? 0.75 : 0.55,
      );
      return {width: letters.reduce((sum, width) => sum + width, 0), ascent: 0, descent: 0};
    };
  context.font = `100px ${PICTURE_FONT}`;
  return (text) => {
    const {width, actualBoundingBoxAscent, actualBoundingBoxDescent} = context.measureText(text);
    return {
      width: width / 100,
      ascent: actualBoundingBoxAscent / 100,
      descent: actualBoundingBoxDescent / 100,
    };
  };
}

/** @param {string} word @returns {string[]} */
const splitIntoLetters = (word) =>
  "Segmenter" in Intl
    ? Array.from(new Intl.Segmenter().segment(word), ({segment}) => segment)
    : word.split(/(?!\p{M})/u);

/**
 * Puts as many pieces into each line as fit.
 * @param {string[]} pieces @param {(line: string) => boolean} fits @returns {string[]}
 */
function fillLines(pieces, fits) {
  const lines = [""];
  for (const piece of pieces) {
    const last = lines.length - 1;
    if (!lines[last] || fits(lines[last] + piece)) lines[last] += piece;
    else lines.push(piece);
  }
  return lines.map((line) => line.trim());
}

/**
 * Returns the largest layout that fits.  It breaks a word only if the letters are already small.
 * @param {string} text @param {Box} box @param {number} sizeMax
 * @returns {{size: number, isRightToLeft: boolean,
 *   lines: {text: string, y: number, length?: number}[]}}
 */
export function fitText(text, box, sizeMax) {
  const measure = createMeasure();
  const words = text
    .replace(/[\p{Cc} ]+/gu, " ")
    .trim()
    .split(/(?<=[ -])/);
  const {ascent, descent} = measure(text);
  const above = Math.max(ascent, 1);
  const lineHeight = above + Math.max(descent, LINE_HEIGHT - 1);
  for (let size = sizeMax; ; size *= 0.93) {
    const widthOf = (/** @type {string} */ line) => measure(line.trim()).width * size;
    const fits = (/** @type {string} */ line) => widthOf(line) <= box.width;
    const keepsWords = size > BREAKING_SHARE * sizeMax;
    const pieces = words.flatMap((word) =>
      keepsWords || fits(word) ? word : splitIntoLetters(word),
    );
    const lines = fillLines(pieces, fits);
    const height = lines.length * lineHeight * size;
    if (size > 1 && (height > box.height || !lines.every(fits))) continue;
    const place = (/** @type {string} */ line, /** @type {number} */ index) => {
      const width = Math.min(widthOf(line), box.width);
      return {
        text: line,
        y: box.y - height / 2 + (index * lineHeight + above) * size,
        length: width > SAFE_SHARE * box.width ? width : undefined,
      };
    };
    return {size, isRightToLeft: BEGINS_RIGHT_TO_LEFT.test(text), lines: lines.map(place)};
  }
}
