import type { Client } from "./client.js";
import type { Accepted, Action, AttemptStore, SubmitOptions, TokenSigner } from "./types.js";
export type Attempt = {
    id: string;
    seq: number;
    exp: number;
    proposed: boolean;
};
/** The entry for Node.js sets this. @type {{store?: AttemptStore}} */
export declare const attemptDefaults: {
    store?: AttemptStore;
};
/** Several programs can use a key at the same time.  Only a hash of the actions is stored. */
export declare class AttemptLog {
    #private;
    /** The ids of attempts that can never apply. */
    excluded: Set<any>;
    /**
     * @param {Client} client @param {TokenSigner} wallet
     * @param {{store: AttemptStore, name: string, actions: string}} files
     */
    constructor(client: Client, wallet: TokenSigner, files: {
        store: AttemptStore;
        name: string;
        actions: string;
    });
    /**
     * @param {Client} client @param {TokenSigner} wallet @param {Action[]} actions
     * @param {SubmitOptions} options
     */
    static open(client: Client, wallet: TokenSigner, actions: Action[], options: SubmitOptions): Promise<AttemptLog>;
    /**
     * Returns the attempt that the node has accepted, or else a number that is safe for a new one.
     * @param {number} deadline @param {AbortSignal} [signal] @returns {Promise<Accepted | number>}
     */
    review(deadline: number, signal?: AbortSignal): Promise<Accepted | number>;
    /** Returns false if another program has added one since `review`. @param {Attempt} attempt */
    add(attempt: Attempt): Promise<boolean>;
}
