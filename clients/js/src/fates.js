// SPDX-License-Identifier: Apache-2.0
// Why a statement lacks a private value (docs/SPEC.md, section 15, Missing values).
/** @import {PrivateValue} from "./private_value.js" */
/** @import {Change} from "./statement_types.js" */
import {isObject} from "./encoding.js";
import {listPrivate} from "./private_value.js";

const WEEK_SECONDS = 604_800;
const MOVES_MAX = 1000;
const MEMBER_BYTES_MAX = 64;

/**
 * @typedef {object} Life A reason, or a value for as long as one record has it without a break.
 * @property {string} [member] that had it last
 * @property {number} [since] a height
 * @property {string} [gainedIn] the id of a transaction
 * @property {string} [lostIn]
 * @property {number} [expiry]
 * @property {Change} [erasure]
 * @property {boolean} [outlastsMove] Its period is longer than the one at its loss.
 *
 * @typedef {object} History
 * @property {Map<string, Life>} held by digest
 * @property {Map<string | undefined, Life[]>} kept by member, which a reason lacks
 * @property {string} [lastTransaction]
 */

/** @param {Life} life @param {number} now */
const nameFate = ({erasure, expiry = Infinity}, now) =>
  erasure ? "erased" : expiry <= now ? "expired" : "withheld";

/** @template K, V @param {Map<K, V>} map @param {K} key @param {NoInfer<V>} fresh */
function findOrAdd(map, key, fresh) {
  const value = map.get(key) ?? fresh;
  map.set(key, value);
  return value;
}

export class Fates {
  /** By key. @type {Map<string, History>} */
  #histories = new Map();
  /** By a transaction and a digest, like the next two. @type {Map<string, Life>} */
  #gained = new Map();
  /** @type {Map<string, Life>} */
  #lost = new Map();
  /** @type {Map<string, Life>} */
  #reasons = new Map();
  /** @type {Map<PrivateValue, Life>} */
  #lacking = new Map();
  #periods;

  /** @param {{height: number, seconds: number}[]} periods of all descriptions, the oldest first */
  constructor(periods) {
    this.#periods = periods;
  }

  /** @param {Change} change @param {boolean} followsGap */
  add(change, followsGap) {
    const {key, time, height, transaction, actions, after} = change;
    if (!this.#histories.has(key) && listPrivate([actions, after]).length === 0) return;
    const history = findOrAdd(this.#histories, key, {held: new Map(), kept: new Map()});
    for (const reason of listPrivate(actions)) {
      const expiry = time + Math.max(WEEK_SECONDS, this.#findPeriod(height, height));
      const life = findOrAdd(this.#reasons, transaction + reason.digest, {expiry});
      findOrAdd(history.kept, undefined, []).push(life);
      this.#lacking.set(reason, life);
    }
    if (change.erased)
      this.#erase(change, history, followsGap && transaction !== history.lastTransaction);
    else this.#write(change, history, followsGap);
  }

  /** Sets `missing` and `erasure` of all values. @param {number} now the time of the proof */
  finish(now) {
    for (const value of this.#lacking.keys())
      if (value.missing) Object.assign(value, this.explain(value, now));
  }

  /**
   * @param {PrivateValue} value @param {number} now
   * @returns {{missing: "erased" | "expired" | "withheld", erasure?: Change}}
   */
  explain(value, now) {
    /** @param {Life} one */
    const stillKeeps = (one) => one.outlastsMove && nameFate(one, now) === "withheld";
    let life = this.#lacking.get(value) ?? {};
    /** @type {Life | undefined} */
    let source = life;
    for (let step = 0; step < MOVES_MAX && source?.gainedIn; step++) {
      source = this.#lost.get(source.gainedIn + value.digest);
      if (source && stillKeeps(source)) return {missing: "withheld"};
    }
    for (let step = 0; step < MOVES_MAX; step++) {
      const target = life.lostIn && this.#gained.get(life.lostIn + value.digest);
      if (!target) return {missing: nameFate(life, now), erasure: life.erasure};
      if (stillKeeps(life)) break;
      life = target;
    }
    return {missing: "withheld"};
  }

  /** @param {number} first @param {number} last */
  #findPeriod(first, last) {
    return this.#periods
      .filter(({height}, index, all) => height <= last && (all[index + 1]?.height ?? last) >= first)
      .reduce((longest, {seconds}) => Math.max(longest, seconds), 0);
  }

  /** @param {Change} change @param {History} history @param {boolean} followsGap */
  #write({time, height, transaction, after}, history, followsGap) {
    const before = history.held;
    history.held = new Map();
    history.lastTransaction = transaction;
    const members = isObject(after) ? after : {"": after};
    for (const member of Object.keys(members).sort())
      for (const value of listPrivate(members[member])) {
        const {digest} = value;
        if (history.held.has(digest)) continue;
        const life = before.get(digest) ?? {since: followsGap ? 0 : height, gainedIn: transaction};
        if (!before.delete(digest)) findOrAdd(this.#gained, transaction + digest, life);
        life.member = member.slice(0, MEMBER_BYTES_MAX);
        history.held.set(digest, life);
        if (value.missing) findOrAdd(this.#lacking, value, life);
      }
    for (const [digest, life] of before) {
      const period = this.#findPeriod(life.since ?? 0, height);
      life.lostIn = transaction;
      life.expiry = time + period;
      life.outlastsMove = period > this.#findPeriod(height, height);
      findOrAdd(this.#lost, transaction + digest, life);
      findOrAdd(history.kept, life.member, []).push(life);
    }
  }

  /** @param {Change} erasure @param {History} history @param {boolean} followsGap */
  #erase(erasure, {held, kept}, followsGap) {
    const members = erasure.erased ?? [];
    if (members.length === 0) return;
    for (const member of [...members, undefined]) {
      for (const life of kept.get(member) ?? []) life.erasure ??= erasure;
      kept.delete(member);
    }
    if (!followsGap) return;
    // The entry that has cleared the member is withheld.
    for (const [digest, life] of held)
      if (members.includes(life.member ?? "")) {
        life.erasure = erasure;
        held.delete(digest);
      }
  }
}
