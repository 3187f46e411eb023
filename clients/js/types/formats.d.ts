/**
 * Returns the reason if the text does not have the format.  The node checks unknown formats.
 * @param {string} format @param {string} text @returns {string | undefined}
 */
export function findFormatMismatch(format: string, text: string): string | undefined;
