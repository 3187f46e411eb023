/**
 * Whether a node has signed the transactions of a wallet in a block.
 * @param {{held?: unknown, held_until?: unknown}} record of the wallet, after this or a later block
 * @param {number} height
 */
export declare const wasKeyHeld: ({ held, held_until: until }: {
    held?: unknown;
    held_until?: unknown;
}, height: number) => boolean;
