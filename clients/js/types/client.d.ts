import type * as T from "./types.js";
import { Transport } from "./transport.js";
/** The API of one node.  In an open network, anyone can read public values without signing in. */
export declare class Client {
    #private;
    /** Sends requests without the access token. @readonly */
    readonly transport: Transport;
    /** Becomes true when the node has said that only members can read its network. */
    isClosed: boolean;
    /** @param {string} url @param {T.ClientOptions} options */
    constructor(url: string, options?: T.ClientOptions);
    get login(): T.Login | null;
    get signer(): T.Signer | null;
    /** Replaces the current session. @param {T.Signer} signer @returns {Promise<T.Login>} */
    signIn(signer: T.Signer): Promise<T.Login>;
    /** Forgets the signer at once, even if the node does not answer. */
    signOut(): Promise<void>;
    /**
     * Returns the document of any endpoint.
     * @param {string} path @param {T.RequestOptions} options @returns {Promise<any>}
     */
    request(path: string, options?: T.RequestOptions): Promise<any>;
    /**
     * Like `request`, for documents that are the same for all callers.  It uses the session only in a
     * closed network, so that it also works after a sign-out in an open one.
     * @param {string} path @param {T.RequestOptions} options @returns {Promise<any>}
     */
    requestShared(path: string, options?: T.RequestOptions): Promise<any>;
    /** Returns what a node tells anyone, even in a closed network. @returns {Promise<T.Welcome>} */
    welcome(): Promise<T.Welcome>;
    /** @returns {Promise<string>} */
    networkId(): Promise<string>;
    /** @param {string} id of a wallet or of its key @returns {Promise<T.Member>} */
    member(id: string): Promise<T.Member>;
    /** @returns {Promise<T.Collection[]>} */
    collections(): Promise<T.Collection[]>;
    /** @returns {Promise<T.LedgerFunction[]>} */
    functions(): Promise<T.LedgerFunction[]>;
    /** @returns {Promise<T.Contract[]>} */
    contracts(): Promise<T.Contract[]>;
    /** @returns {Promise<T.Organisation[]>} */
    organisations(): Promise<T.Organisation[]>;
    /** @param {string} id @returns {Promise<T.Organisation & {staff: T.Staff[]}>} */
    organisation(id: string): Promise<T.Organisation & {
        staff: T.Staff[];
    }>;
    /** @param {string} [wallet] @returns {Promise<T.Attention>} */
    attention(wallet?: string): Promise<T.Attention>;
    /**
     * Counts the records that wait for the wallet that is signed in.
     * @param {string} [today] The reader's date. @returns {Promise<T.WaitingView[]>}
     */
    waitingViews(today?: string): Promise<T.WaitingView[]>;
    /**
     * Returns the value of a record, or undefined if it does not exist.
     * @template [V=T.Json]
     * @param {string} collection @param {string} key @param {T.RecordOptions} options
     * @returns {Promise<V | undefined>}
     */
    record<V = T.Json>(collection: string, key: string, { private: isPrivate, signal, current, raw }?: T.RecordOptions): Promise<V | undefined>;
    /**
     * Returns one page.  It can be short or empty although `next` leads to more records.
     * @template [V=T.Json]
     * @param {string} collection @param {T.ListOptions} options
     * @returns {Promise<T.Page & {records: T.Row<V>[], total?: number}>}
     */
    list<V = T.Json>(collection: string, { private: chosen, signal, where, raw, ...rest }?: T.ListOptions): Promise<T.Page & {
        records: T.Row<V>[];
        total?: number;
    }>;
    /**
     * Yields the records of all pages, each key once.  `limit` is the size of a page.
     * Throws VerificationError if the node repeats its pages.
     * @template [V=T.Json]
     * @param {string} collection @param {T.ListOptions} options
     * @returns {AsyncGenerator<T.Row<V>>}
     */
    records<V = T.Json>(collection: string, options?: T.ListOptions): AsyncGenerator<T.Row<V>>;
    /**
     * Returns the keys of all matches, in the order of their bytes.  It ignores the options that
     * choose an order or a page.
     * @param {string} collection @param {T.ListOptions} options @returns {Promise<string[]>}
     */
    keys(collection: string, options?: T.ListOptions): Promise<string[]>;
    /**
     * Counts and adds up all matches, also in groups.  It ignores the options that choose an order or
     * a page.  Throws IncompleteError, or ApiError with the code `too_many_groups` or `total_overflow`.
     * @param {string} collection @param {T.TotalsOptions} options @returns {Promise<T.Totals>}
     */
    totals(collection: string, options?: T.TotalsOptions): Promise<T.Totals>;
    /**
     * Returns one page of the versions of a record, the newest first.
     * @template [V=T.Json]
     * @param {string} collection @param {string} key @param {T.HistoryOptions} options
     * @returns {Promise<T.Page & {versions: T.Version<V>[]}>}
     */
    history<V = T.Json>(collection: string, key: string, { private: isPrivate, signal, raw, ...query }?: T.HistoryOptions): Promise<T.Page & {
        versions: T.Version<V>[];
    }>;
    /**
     * Returns one page of the changes of a period, the newest first.  It can be short or empty
     * although `next` leads to more.
     * @param {T.ChangeLogOptions} options @returns {Promise<T.ChangeLogPage>}
     */
    changeLog({ private: isPrivate, signal, raw, ...query }?: T.ChangeLogOptions): Promise<T.ChangeLogPage>;
    /**
     * @param {T.PageOptions & {wallet?: string, refused?: boolean}} options
     * @returns {Promise<T.Page & {transactions: T.TransactionSummary[]}>}
     */
    transactions({ signal, ...query }?: T.PageOptions & {
        wallet?: string;
        refused?: boolean;
    }): Promise<T.Page & {
        transactions: T.TransactionSummary[];
    }>;
    /**
     * Says what the actions would change.  With `each`, the run continues after a refusal.
     * @param {T.Action | T.Action[]} actions
     * @param {T.Abortable & {wallet?: string, each?: boolean}} options @returns {Promise<T.DryRun>}
     */
    dryRun(actions: T.Action | T.Action[], { wallet, each, signal }?: T.Abortable & {
        wallet?: string;
        each?: boolean;
    }): Promise<T.DryRun>;
    /**
     * Submits the actions as one transaction.  Calls that overlap are submitted in their order.
     * @param {T.Action | T.Action[]} actions @param {T.SubmitOptions} options
     * @returns {Promise<T.Accepted>}
     */
    submit(actions: T.Action | T.Action[], options?: T.SubmitOptions): Promise<T.Accepted>;
    /**
     * Waits until a transaction is final.  Throws RefusedError, LostError or UnconfirmedError.
     * @param {string} id @param {T.FollowOptions} options
     */
    follow(id: string, options?: T.FollowOptions): Promise<T.Transaction>;
    /**
     * Submits the actions, and returns the transaction with its receipt as `follow` does.
     * @param {T.Action | T.Action[]} actions @param {T.SubmitOptions & T.FollowOptions} options
     * @returns {Promise<T.Transaction & {proposed?: true}>}
     */
    submitAndFollow(actions: T.Action | T.Action[], options?: T.SubmitOptions & T.FollowOptions): Promise<T.Transaction & {
        proposed?: true;
    }>;
}
