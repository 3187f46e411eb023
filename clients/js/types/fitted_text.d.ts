export declare const PICTURE_FONT = "Georgia, serif";
export type Extent = {
    width: number;
    ascent: number;
    descent: number;
};
export type Box = {
    y: number;
    width: number;
    height: number;
};
/**
 * Returns the largest layout that fits.  It breaks a word only if the letters are already small.
 * @param {string} text @param {Box} box @param {number} sizeMax
 * @returns {{size: number, isRightToLeft: boolean,
 *   lines: {text: string, y: number, length?: number}[]}}
 */
export declare function fitText(text: string, box: Box, sizeMax: number): {
    size: number;
    isRightToLeft: boolean;
    lines: {
        text: string;
        y: number;
        length?: number;
    }[];
};
