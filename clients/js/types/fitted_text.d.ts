/**
 * Returns the largest layout that fits.  It breaks a word only if the letters are already small.
 * @param {string} text @param {Box} box @param {number} sizeMax
 * @returns {{size: number, isRightToLeft: boolean,
 *   lines: {text: string, y: number, length?: number}[]}}
 */
export function fitText(text: string, box: Box, sizeMax: number): {
    size: number;
    isRightToLeft: boolean;
    lines: {
        text: string;
        y: number;
        length?: number;
    }[];
};
export const PICTURE_FONT: "Georgia, serif";
/**
 * in units of the font size
 */
export type Extent = {
    width: number;
    ascent: number;
    descent: number;
};
/**
 * whose middle is at y
 */
export type Box = {
    y: number;
    width: number;
    height: number;
};
