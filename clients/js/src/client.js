// SPDX-License-Identifier: Apache-2.0
/** @import * as T from "./types.js" */
import {revealAnswer} from "./disclosures.js";
import {isObject} from "./encoding.js";
import {IncompleteError, InputError, SignedOutError, hasStatus, isAbsent} from "./errors.js";
import {followTransaction} from "./follow.js";
import {iterateRecords} from "./paging.js";
import {Session} from "./session.js";
import {TaskQueue} from "./time.js";
import {Transport, apiPath} from "./transport.js";

/** Returns the parameters for the option `where`. @param {Record<string, T.Filter>} where */
function writeFilters(where) {
  return Object.fromEntries(Object.entries(where).flatMap(([member, filter]) =>
    Object.entries(isObject(filter) ? filter : {eq: filter}).map(([op, value]) => {
      if (value === null || value === undefined)
        throw new InputError(`The filter of ${member} has no value. Use {empty: true} to find empty ones.`);
      return [`${op === "eq" ? "where" : op}.${member}`, op === "in" ? JSON.stringify(value) : value];
    })));
}

/** Erased values do not count, because they are missing for every reader. @param {T.Totals} totals */
const lacksValues = ({members, groups = [], undecided = 0, undecided_erased: erased = 0}) =>
  undecided > erased || [...Object.values(members), ...groups].some(({lacking}) => lacking);

/**
 * Returns the parameters that select records.
 * @param {T.ListOptions} options @returns {Record<string, unknown>}
 */
function writeConditions(
  {where = {}, q, titles, linked, key, view, today, outdated, utc_offset, stale},
) {
  // Without `key`, the node would take all records.
  return {q, key: key?.length === 0 ? [""] : key, view, today, outdated, utc_offset, stale,
    titles, linked, ...writeFilters(where)};
}

/** The API of one node.  In an open network, anyone can read public values without signing in. */
export class Client {
  #network;
  #onLogin;
  #submissions = new TaskQueue();
  /** @type {Session | undefined} */
  #session;
  /** Becomes true when the node has said that only members can read its network. */
  isClosed = false;

  /** @param {string} url @param {T.ClientOptions} options */
  constructor(url, options = {}) {
    /** Sends requests without the access token. @readonly */
    this.transport = new Transport(url, options);
    this.#network = options.network;
    this.#onLogin = options.onLogin;
  }

  get login() {
    return this.#session?.login ?? null;
  }

  get signer() {
    return this.#session?.signer ?? null;
  }

  /** Replaces the current session. @param {T.Signer} signer @returns {Promise<T.Login>} */
  signIn(signer) {
    this.#session?.end();
    this.#session = new Session(this, signer, (login) => {
      if (!login) this.#session = undefined;
      this.#onLogin?.(login);
    });
    return this.#session.validLogin();
  }

  /** Forgets the signer at once, even if the node does not answer. */
  async signOut() {
    await this.#session?.logOut();
  }

  /**
   * Returns the document of any endpoint.
   * @param {string} path @param {T.RequestOptions} options @returns {Promise<any>}
   */
  request(path, options = {}) {
    return (this.#session ?? this.transport).request(path, options);
  }

  /**
   * Like `request`, for documents that are the same for all callers.  It uses the session only in a
   * closed network, so that it also works after a sign-out in an open one.
   * @param {string} path @param {T.RequestOptions} options @returns {Promise<any>}
   */
  async requestShared(path, options = {}) {
    try {
      if (!this.isClosed) return await this.transport.request(path, options);
    } catch (error) {
      if (!hasStatus(error, 401)) throw error;
      this.isClosed = true;
    }
    return this.#requireSession().request(path, options);
  }

  /** Returns what a node tells anyone, even in a closed network. @returns {Promise<T.Welcome>} */
  async welcome() {
    const welcome = await this.transport.request("/v1/welcome");
    this.isClosed = welcome.closed;
    this.#network ??= welcome.network;
    return welcome;
  }

  /** @returns {Promise<string>} */
  async networkId() {
    return this.#network ??= (await this.welcome()).network;
  }

  /** @param {string} id of a wallet or of its key @returns {Promise<T.Member>} */
  async member(id) {
    return this.request(apiPath("wallets", id));
  }

  /** @returns {Promise<T.Collection[]>} */
  async collections() {
    return (await this.request("/v1/collections")).collections;
  }

  /** @returns {Promise<T.LedgerFunction[]>} */
  async functions() {
    return (await this.request("/v1/functions")).functions;
  }

  /** @returns {Promise<T.Contract[]>} */
  async contracts() {
    return (await this.request("/v1/contracts")).contracts;
  }

  /** @returns {Promise<T.Organisation[]>} */
  async organisations() {
    return (await this.request("/v1/organisations")).organisations;
  }

  /** @param {string} id @returns {Promise<T.Organisation & {staff: T.Staff[]}>} */
  async organisation(id) {
    return this.request(apiPath("organisations", id));
  }

  /** @param {string} [wallet] @returns {Promise<T.Attention>} */
  attention(wallet = this.login?.wallet) {
    return this.request("/v1/attention", {query: {wallet}});
  }

  /**
   * Counts the records that wait for the wallet that is signed in.
   * @param {string} [today] The reader's date. @returns {Promise<T.WaitingView[]>}
   */
  async waitingViews(today) {
    return (await this.request("/v1/attention/views", {query: {today}})).views;
  }

  /**
   * Returns the value of a record, or undefined if it does not exist.
   * @template [V=T.Json]
   * @param {string} collection @param {string} key @param {T.RecordOptions} options
   * @returns {Promise<V | undefined>}
   */
  async record(collection, key, {private: isPrivate, signal, current, raw} = {}) {
    if (current) {
      const {records} = await this.list(collection, {key: [key], private: isPrivate, signal, raw});
      return /** @type {V | undefined} */ (records[0]?.value);
    }
    const path = apiPath(isPrivate ? "private" : "state", collection, key);
    const answer = await this.request(path, {signal})
      .catch((error) => isAbsent(error) ? undefined : Promise.reject(error));
    if (answer === undefined) return undefined;
    const row = isPrivate ? await revealAnswer(answer) : {value: answer};
    if (!raw) await this.#nullCleared(collection, [row]);
    return row.value;
  }

  /** @param {string} collection @param {Record<string, any>[]} holders @param {string[]} [names] */
  async #nullCleared(collection, holders, names) {
    const {nullCleared} = await import("./cleared_values.js");  // The page does not need it.
    await nullCleared(this, collection, holders, names);
  }

  /**
   * Unless the caller has chosen, it uses the private values that the wallet may read.
   * @template R
   * @param {boolean | undefined} chosen @param {boolean} needsValues
   * @param {(isPrivate?: boolean) => Promise<R>} read @returns {Promise<R>}
   */
  #readAllowed(chosen, needsValues, read) {
    if (chosen !== undefined || !needsValues || !this.#session) return read(chosen);
    return read(true).catch((error) => hasStatus(error, 403) ? read(false) : Promise.reject(error));
  }

  /**
   * Returns one page.  It can be short or empty although `next` leads to more records.
   * @template [V=T.Json]
   * @param {string} collection @param {T.ListOptions} options
   * @returns {Promise<T.Page & {records: T.Row<V>[], total?: number}>}
   */
  async list(collection, {private: chosen, signal, where, raw, ...rest} = {}) {
    const query = {...rest, ...writeConditions({...rest, where})};
    const page = await revealAnswer(await this.#readAllowed(chosen, !!rest.q, (isPrivate) =>
      this.#requestMatches(apiPath(isPrivate ? "private" : "records", collection), query, signal)));
    if (!raw) await this.#nullCleared(collection, page.records);
    return page;
  }

  /**
   * For a caller who has signed in, a search, a filter or a cursor can have a private value.
   * @param {string} path @param {Record<string, unknown>} query @param {AbortSignal} [signal]
   */
  #requestMatches(path, query, signal) {
    const hidesQuery = !!this.#session &&
      Object.keys(query).some((name) => query[name] && /^(q|after)$|\./.test(name));
    return this.request(path, {query, signal, hidesQuery});
  }

  /**
   * Yields the records of all pages, each key once.  `limit` is the size of a page.
   * Throws VerificationError if the node repeats its pages.
   * @template [V=T.Json]
   * @param {string} collection @param {T.ListOptions} options
   * @returns {AsyncGenerator<T.Row<V>>}
   */
  records(collection, options = {}) {
    return iterateRecords((page) => this.list(collection, {limit: 500, ...page}), options);
  }

  /**
   * Returns the keys of all matches, in the order of their bytes.  It ignores the options that
   * choose an order or a page.
   * @param {string} collection @param {T.ListOptions} options @returns {Promise<string[]>}
   */
  async keys(collection, options = {}) {
    const readPage = async (/** @type {T.ListOptions} */ {after}) => {
      const query = {...writeConditions(options), at: options.at, after};
      /** @type {T.Page & {keys: string[]}} */
      const {keys, ...page} = await this.#readAllowed(options.private, !!options.q, (isPrivate) =>
        this.#requestMatches(apiPath("keys", collection) + (isPrivate ? "/private" : ""), query,
          options.signal));
      return {...page, records: keys.map((key) => ({key, value: null, height: page.height}))};
    };
    const keys = [];
    for await (const {key} of iterateRecords(readPage, {})) keys.push(key);
    return keys;
  }

  /**
   * Counts and adds up all matches, also in groups.  It ignores the options that choose an order or
   * a page.  Throws IncompleteError, or ApiError with the code `too_many_groups` or `total_overflow`.
   * @param {string} collection @param {T.TotalsOptions} options @returns {Promise<T.Totals>}
   */
  async totals(collection, options = {}) {
    const {at, group, of, time_zone, signal} = options;
    const query = {...writeConditions(options), at, group, time_zone, of: of && [of].flat().join(",")};
    const totals = await this.#readAllowed(options.private, true, (isPrivate) =>
      this.#requestMatches(apiPath("totals", collection) + (isPrivate ? "/private" : ""), query, signal));
    if (lacksValues(totals) && !options.partial)
      throw new IncompleteError("The totals need private values that you cannot read here. " +
        "To get the totals of the other values, pass `partial: true`.");
    return totals;
  }

  /**
   * Returns one page of the versions of a record, the newest first.
   * @template [V=T.Json]
   * @param {string} collection @param {string} key @param {T.HistoryOptions} options
   * @returns {Promise<T.Page & {versions: T.Version<V>[]}>}
   */
  async history(collection, key, {private: isPrivate, signal, raw, ...query} = {}) {
    const path = isPrivate ? apiPath("private", collection, key, "history")
      : apiPath("history", collection, key);
    const page = await revealAnswer(await this.request(path, {query, signal}));
    if (!raw) await this.#nullCleared(collection, page.versions);
    return page;
  }

  /**
   * Returns one page of the changes of a period, the newest first.  It can be short or empty
   * although `next` leads to more.
   * @param {T.ChangeLogOptions} options @returns {Promise<T.ChangeLogPage>}
   */
  async changeLog({private: isPrivate, signal, raw, ...query} = {}) {
    const path = isPrivate ? "/v1/change-log/private" : "/v1/change-log";
    /** @type {T.ChangeLogPage} */
    const page = await revealAnswer(await this.request(path, {query, signal}));
    const tables = raw ? [] : [...new Set(page.changes.map(({collection}) => collection))];
    await Promise.all(tables.map((name) => this.#nullCleared(
      name, page.changes.filter(({collection}) => collection === name), ["before", "after"])));
    return page;
  }

  /**
   * @param {T.PageOptions & {wallet?: string, refused?: boolean}} options
   * @returns {Promise<T.Page & {transactions: T.TransactionSummary[]}>}
   */
  transactions({signal, ...query} = {}) {
    return this.request("/v1/transactions", {query, signal});
  }

  /**
   * Says what the actions would change.  With `each`, the run continues after a refusal.
   * @param {T.Action | T.Action[]} actions
   * @param {T.Abortable & {wallet?: string, each?: boolean}} options @returns {Promise<T.DryRun>}
   */
  async dryRun(actions, {wallet, each, signal} = {}) {
    wallet ??= (await this.#requireSession().validLogin()).wallet;
    const copy = structuredClone([actions].flat());  // The check must see what is sent.
    const {writeDryRun} = await import("./arguments.js");  // A page that only reads need not load it.
    const body = await writeDryRun(this, wallet, copy, each);
    return this.request("/v1/dry-run", {body, signal});
  }

  /**
   * Submits the actions as one transaction.  Calls that overlap are submitted in their order.
   * @param {T.Action | T.Action[]} actions @param {T.SubmitOptions} options
   * @returns {Promise<T.Accepted>}
   */
  async submit(actions, options = {}) {
    const session = this.#requireSession();
    const copy = structuredClone([actions].flat());  // The caller may change them while they wait.
    return this.#submissions.run(() => {
      session.throwIfEnded();
      return session.signer.submit(this, copy, options);
    });
  }

  /**
   * Waits until a transaction is final.  Throws RefusedError, LostError or UnconfirmedError.
   * @param {string} id @param {T.FollowOptions} options
   */
  follow(id, options = {}) {
    return followTransaction(this, id, options);
  }

  /**
   * Submits the actions, and returns the transaction with its receipt as `follow` does.
   * @param {T.Action | T.Action[]} actions @param {T.SubmitOptions & T.FollowOptions} options
   * @returns {Promise<T.Transaction & {proposed?: true}>}
   */
  async submitAndFollow(actions, options = {}) {
    const {id, proposed} = await this.submit(actions, options);
    return {...await this.follow(id, options), ...proposed && {proposed}};
  }

  #requireSession() {
    if (!this.#session) throw new SignedOutError("Nobody is signed in. Call `signIn` first.");
    return this.#session;
  }
}
