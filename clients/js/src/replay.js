// SPDX-License-Identifier: Apache-2.0
// Makes the rows and the changes of one trail from its entries (docs/SPEC.md, section 15).
/** @import {CollectionDescription} from "./collection_description.js" */
/** @import {Change, Entry, Label, Scope, SignOff, TableRow} from "./statement_types.js" */
import {partOf} from "./certificate_kinds.js";
import {isObject} from "./encoding.js";
import {verify} from "./errors.js";
import {FILE_ROOT} from "./file_values.js";
import {
  PrivateValue,
  countMissing,
  isSameValue,
  replaceDigests,
  visitParts,
} from "./private_value.js";
import {HASH, matches} from "./proof_format.js";
import {advanceSignOffs} from "./sign_offs.js";

const WEEK_SECONDS = 604_800;

/**
 * @typedef {object} StoredRow
 * @property {any} record
 * @property {Map<string, Held>} held by digest
 * @property {SignOff[]} signOffs
 *
 * @typedef {object} Held A private value of a record, or a reason.
 * @property {PrivateValue} value
 * @property {string} [member] The name under which the record has last stored it.
 * @property {number} [expiry]
 */

/** @param {unknown} value @param {(hash: string, size: unknown) => void} visit */
export function visitFiles(value, visit) {
  visitParts(value, (part) => {
    if (typeof partOf(part, FILE_ROOT) !== "string") return;
    const details =
      "secret" in part ? part.secret instanceof PrivateValue && part.secret.value : part;
    const hash = partOf(details, "sha256");
    if (matches(HASH, hash)) visit(hash, part.size);
  });
}

/** Orders texts by their UTF-8 bytes, unlike `<`. @param {string} a @param {string} b */
function compareKeys(a, b) {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1);
}

export class Replay {
  /** @type {Change[]} */
  changes = [];
  /** The erasures that are foreign or not covered. @type {Change[]} */
  otherErasures = [];
  coveredCount = 0;
  /** The number of an entry, or 0. */
  lastReplayed = 0;
  undisclosedInChanges = 0;
  /** The hash and the size of each file that a shown value names. @type {Set<string>} */
  #files = new Set();
  /** @type {Map<string, StoredRow>} */
  #rows = new Map();
  /** The values by key that have lacked a disclosure. @type {Map<string, Held[]>} */
  #unexplained = new Map();
  #scope;
  #description;

  /**
   * @param {Pick<Scope, "at" | "from" | "owner">} scope
   * @param {CollectionDescription} description
   */
  constructor(scope, description) {
    this.#scope = scope;
    this.#description = description;
  }

  /** @param {Label} label */
  isForeign({before, after}) {
    return [before, after].every((owner) => owner === undefined || this.#isOther(owner));
  }

  /** Whether the body is shown or withheld as it must be. @param {Entry} entry */
  allows({label, body}) {
    const isForeign = this.isForeign(label);
    if (label.erasure) return isForeign || !!body;
    return !!body === (!isForeign && label.iat <= this.#scope.at);
  }

  /** @param {string} hash @param {number} size */
  namesFile(hash, size) {
    return this.#files.has(JSON.stringify([hash, size]));
  }

  /** @param {Entry} entry */
  add({number, label, body, disclosures}) {
    const isCovered = label.iat <= this.#scope.at;
    if (isCovered) this.coveredCount = number;
    if (!body) return;
    const {key, height, transaction, wallet, proposer, approvals, erased, actions = []} = body;
    const row = this.#rows.get(key);
    /** @type {Change} */
    const change = {
      number,
      time: label.iat,
      key,
      height,
      transaction,
      wallet,
      proposer,
      approvals,
      actions,
      erased,
      ownerBefore: label.before,
      ownerAfter: label.after,
      before: erased ? undefined : row?.record,
      after: undefined,
    };
    if (erased) this.#erase(change, isCovered ? row : undefined);
    const unused = new Set(disclosures.keys());
    /** @param {Held} held @param {boolean} isNew */
    const open = (held, isNew) => {
      const {value} = held;
      unused.delete(value.digest);
      if (disclosures.has(value.digest))
        Object.assign(value, {value: disclosures.get(value.digest), missing: undefined});
      else if (isNew) this.#noteUnexplained(key, held);
      return value;
    };
    const expiry = label.iat + Math.max(WEEK_SECONDS, this.#description.keepSeconds);
    for (const action of actions)
      if (action.reason)
        action.reason = replaceDigests(action.reason, (digest) =>
          open({value: new PrivateValue(digest), expiry}, true),
        );
    const held = this.#openRecord(change, body.value, row, open);
    verify(unused.size === 0, "A disclosure matches no digest in its entry.");
    visitFiles(change.after, (hash, size) => this.#files.add(JSON.stringify([hash, size])));
    if (!isCovered || this.isForeign(label)) {
      if (erased) this.otherErasures.push(change);
      return;
    }
    this.lastReplayed = number;
    if (!erased) this.#store(change, row, held);
    if (transaction === undefined || label.iat < this.#scope.from) return;
    this.changes.push(change);
    this.undisclosedInChanges += countMissing([change.after, actions]);
  }

  /** Follows the last entry. @param {number} now the time of the proof @returns {TableRow[]} */
  finish(now) {
    for (const list of this.#unexplained.values())
      for (const {value, expiry = Infinity} of list)
        if (value.missing === "withheld" && expiry < now) value.missing = "expired";
    return [...this.#rows]
      .sort(([a], [b]) => compareKeys(a, b))
      .map(([key, {record, signOffs}]) => ({
        key,
        record: this.#description.currentForm(record),
        signOffs,
      }));
  }

  /** @param {string | undefined} owner */
  #isOther(owner) {
    return (
      this.#description.entry.owned === true &&
      !!this.#scope.owner &&
      !!owner &&
      owner !== this.#scope.owner
    );
  }

  /** @param {string} key @param {Held} held */
  #noteUnexplained(key, held) {
    if (!this.#unexplained.get(key)?.push(held)) this.#unexplained.set(key, [held]);
  }

  /**
   * Sets `after`, and returns its private values.
   * @param {Change} change @param {any} record @param {StoredRow | undefined} row
   * @param {(held: Held, isNew: boolean) => PrivateValue} open
   */
  #openRecord(change, record, row, open) {
    /** @type {Map<string, Held>} */
    const all = new Map();
    /** @param {unknown} json @param {string} member */
    const openMember = (json, member) =>
      replaceDigests(json, (digest) => {
        const known = row?.held.get(digest);
        const held = known ?? {value: new PrivateValue(digest)};
        held.member = member;
        all.set(digest, held);
        return open(held, !known);
      });
    if (isObject(record))
      for (const name of Object.keys(record)) record[name] = openMember(record[name], name);
    change.after = isObject(record) ? record : openMember(record, "");
    return all;
  }

  /**
   * An erasure does not remove what the record still has, so it must not explain that.
   * @param {Change} erasure @param {StoredRow | undefined} row
   */
  #erase(erasure, row) {
    const left = [];
    for (const held of this.#unexplained.get(erasure.key) ?? []) {
      const {value, member} = held;
      const isErased =
        member === undefined || (erasure.erased?.includes(member) && !row?.held.has(value.digest));
      if (value.missing && isErased) Object.assign(value, {missing: "erased", erasure});
      else if (value.missing) left.push(held);
    }
    this.#unexplained.set(erasure.key, left);
  }

  /** @param {Change} change @param {StoredRow | undefined} row @param {Map<string, Held>} held */
  #store(change, row, held) {
    for (const [digest, one] of row?.held ?? [])
      if (!held.has(digest)) one.expiry = change.time + this.#description.keepSeconds;
    // What the next owner does is withheld, so the record is unknown if it comes back.
    if (change.after === undefined || this.#isOther(change.ownerAfter))
      this.#rows.delete(change.key);
    else
      this.#rows.set(change.key, {
        record: change.after,
        held,
        signOffs: row ? this.#listSignOffs(change, row) : [],
      });
  }

  /** @param {Change} change @param {StoredRow} row @returns {SignOff[]} */
  #listSignOffs(change, row) {
    const description = this.#description;
    if (!description.entry.signs) return [];
    const [before, after] = [row.record, change.after].map((one) => description.currentForm(one));
    const names = advanceSignOffs(
      description.entry,
      row.signOffs.map(({name}) => name),
      {before, after, wallet: change.wallet},
    );
    return [...new Set(names)].sort(compareKeys).map((name) => {
      const isUnchanged = isSameValue(partOf(before, name), partOf(after, name));
      return row.signOffs.find((one) => isUnchanged && one.name === name) ?? {name, change};
    });
  }
}
