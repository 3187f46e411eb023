/**
 * Returns the reason if the text does not have the format.  The node checks unknown formats.
 * @param {string} format @param {string} text @returns {string | undefined}
 */
export declare function findFormatMismatch(format: string, text: string): string | undefined;
/**
 * Returns the least and the greatest value, if the schema is that of a decimal with a range.
 * @param {{format?: string, description?: string}} schema @returns {string[] | undefined}
 */
export declare function readDecimalRange({ format, description }: {
    format?: string;
    description?: string;
}): string[] | undefined;
/**
 * Returns the reason if a text that has the format of the schema is outside its range.
 * @param {{format?: string, description?: string}} schema @param {string} text
 * @returns {string | undefined}
 */
export declare function findRangeMismatch(schema: {
    format?: string;
    description?: string;
}, text: string): string | undefined;
