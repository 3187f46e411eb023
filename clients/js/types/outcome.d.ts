/**
 * The one place that decides what has become of a transaction.  While it is "waiting", its actions
 * must not be signed again.  Only a final block refuses it, because another chain can replace any
 * other block, and apply it.
 * @param {import("./types.js").Transaction} transaction
 * @returns {"waiting" | "saved" | "final" | "refused" | "lost"}
 */
export function decideOutcome({ status, shared, final, receipt }: import("./types.js").Transaction): "waiting" | "saved" | "final" | "refused" | "lost";
export function listCreatedKeys({ receipt }: Pick<import("./types.js").Transaction, "receipt">): string[];
