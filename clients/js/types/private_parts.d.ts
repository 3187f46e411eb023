/**
 * Whether a schema is that of a private value, or has a part that is.  It need not be valid.
 * @param {unknown} schema @returns {boolean}
 */
export declare function hasPrivatePart(schema: unknown): boolean;
