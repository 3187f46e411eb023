/**
 * The one place that decides what has become of a transaction.  While it is "waiting", its actions
 * must not be signed again.  Only a final block refuses it, because another chain can replace any
 * other block, and apply it.  The token of a "dropped" one is still valid, so its actions may be
 * signed again only with its `seq`.
 * @param {import("./types.js").Transaction} transaction
 * @returns {"waiting" | "saved" | "final" | "refused" | "dropped" | "lost"}
 */
export declare function decideOutcome({ status, shared, final, receipt }: import("./types.js").Transaction): "waiting" | "saved" | "final" | "refused" | "dropped" | "lost";
/**
 * Returns the keys of the records that generated actions have created, such as running numbers.
 * They can still change until the transaction is final.
 * @param {Pick<import("./types.js").Transaction, "receipt">} transaction @returns {string[]}
 */
export declare const listCreatedKeys: ({ receipt }: Pick<import("./types.js").Transaction, "receipt">) => string[];
