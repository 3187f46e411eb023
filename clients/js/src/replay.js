// SPDX-License-Identifier: Apache-2.0
// Makes the rows and the changes of one trail from its entries (docs/SPEC.md, section 15).
/** @import {CollectionDescription} from "./collection_description.js" */
/** @import {Change, Entry, Label, Scope, Table, TableRow} from "./statement_types.js" */
import {partOf, textsIn} from "./certificate_kinds.js";
import {isObject} from "./encoding.js";
import {verify} from "./errors.js";
import {Fates} from "./fates.js";
import {FILE_ROOT} from "./file_values.js";
import {listNumberGaps} from "./number_gaps.js";
import {
  PrivateValue,
  countMissing,
  listChanged,
  listPrivate,
  replaceDigests,
  visitParts,
} from "./private_value.js";
import {HASH, matches} from "./proof_format.js";
import {carrySignOffs, findVacancies, isOutdatedAfter} from "./row_marks.js";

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

/**
 * Replaces the digests in `after` and `actions`.  A row keeps the values that it had before.
 * @param {Change} change @param {Entry["disclosures"]} disclosures
 */
function openChange(change, disclosures) {
  const unused = new Set(disclosures.keys());
  /** @param {unknown} json @param {Map<string, PrivateValue>} known */
  const open = (json, known) =>
    replaceDigests(json, (digest) => {
      const value = known.get(digest) ?? new PrivateValue(digest);
      known.set(digest, value);
      unused.delete(digest);
      if (disclosures.has(digest))
        Object.assign(value, {value: disclosures.get(digest), missing: undefined});
      return value;
    });
  open(change.actions, new Map());
  change.after = open(
    change.after,
    new Map(listPrivate(change.before).map((one) => [one.digest, one])),
  );
  verify(unused.size === 0, "A disclosure matches no digest in its entry.");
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
  /** The records have their stored form. @type {Map<string, TableRow>} */
  #rows = new Map();
  /** @type {Set<string>} */
  #keys = new Set();
  /** @type {Map<PrivateValue, {key: string, isDisclosed: boolean}>} */
  #shown = new Map();
  #fates;
  #scope;
  #description;

  /**
   * @param {Scope} scope
   * @param {CollectionDescription} description
   */
  constructor(scope, description) {
    this.#scope = scope;
    this.#description = description;
    this.#fates = new Fates(description.periods);
  }

  /** @param {Label} label */
  isForeign({before, after}) {
    return [before, after].every((owner) => owner === undefined || this.#isOther(owner));
  }

  /** Whether the body is shown or withheld as it must be. @param {Entry} entry */
  allows({label, body}) {
    const isForeign = this.isForeign(label);
    if (label.erasure) return isForeign || !!body;
    if (label.iat > this.#scope.at) return !body;
    return isForeign ? !body || this.#scope.statement > 1 : !!body;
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
    const isForeign = this.isForeign(label);
    const last = label.before === undefined ? undefined : this.#rows.get(key);
    // Otherwise the maker could choose the old value of a change.
    const row = last?.isForeign && !isForeign ? undefined : last;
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
      after: body.value,
    };
    openChange(change, disclosures);
    const followsGap = !isCovered || this.#isOther(label.before);
    this.#fates.add(change, followsGap);
    visitFiles(change.after, (hash, size) => this.#files.add(JSON.stringify([hash, size])));
    if (!erased) this.#store(change, last, row, followsGap);
    else if (isCovered) this.#markErased(key, erased);
    if (isCovered && !isForeign) {
      this.lastReplayed = number;
      if (transaction !== undefined && label.iat >= this.#scope.from) this.#list(change);
    } else if (erased) {
      this.otherErasures.push(change);
      if (label.iat >= this.#scope.from) this.#noteShown(key, actions);
    }
  }

  /**
   * Follows the last entry.
   * @param {number} now the time of the proof
   * @returns {Pick<Table, "rows" | "totals" | "named" | "gaps" | "fates" | "privateValues">}
   */
  finish(now) {
    const [description, {owner, statement}] = [this.#description, this.#scope];
    const removed = new Set(textsIn(description.entry.removed));
    /** @type {TableRow[][]} */
    const [own, named] = [[], []];
    for (const stored of [...this.#rows.values()].sort((a, b) => compareKeys(a.key, b.key))) {
      const row = {...stored, record: description.currentForm(stored.record)};
      if (row.isForeign && !(statement > 1 && description.namesOrganisation(row.record, owner)))
        continue;
      for (const [name, vacancy] of row.vacancies)
        if (vacancy === "cleared" || removed.has(name)) row.vacancies.delete(name);
      this.#noteShown(
        row.key,
        isObject(row.record) ? [...description.dropRemoved(stored.record).values()] : row.record,
      );
      (row.isForeign ? named : own).push(row);
    }
    this.#fates.finish(now);
    return {
      rows: own,
      totals: description.addUpColumns(own),
      named: {rows: named, totals: description.addUpColumns(named)},
      gaps: listNumberGaps(description, this.#keys, owner),
      ...this.#listFates(now),
    };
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

  /** @param {Change} change */
  #list(change) {
    this.changes.push(change);
    this.undisclosedInChanges += countMissing([change.after, change.actions]);
    const [before, after] = [change.before, change.after].map((one) =>
      this.#description.joinColumns(one),
    );
    const cells = this.#isOther(change.ownerAfter)
      ? [change.before, change.after]
      : listChanged(before, after).map((name) => [before.get(name), after.get(name)]);
    this.#noteShown(change.key, [cells, change.actions]);
  }

  /** @param {string} key @param {unknown} cells */
  #noteShown(key, cells) {
    for (const value of listPrivate(cells))
      if (!this.#shown.has(value)) this.#shown.set(value, {key, isDisclosed: !value.missing});
  }

  /** @param {number} now */
  #listFates(now) {
    const privateValues = {disclosed: 0, erased: 0, expired: 0, withheld: 0};
    /** @type {Table["fates"]} */
    const fates = Object.create(null);
    for (const [value, {key, isDisclosed}] of this.#shown) {
      const fate = isDisclosed ? "disclosed" : this.#fates.explain(value, now).missing;
      privateValues[fate]++;
      if (fate !== "disclosed") (fates[key] ??= Object.create(null))[value.digest] = fate;
    }
    return {privateValues, fates: structuredClone(fates)};
  }

  /** @param {string} key @param {string[]} members */
  #markErased(key, members) {
    const vacancies = this.#rows.get(key)?.vacancies;
    for (const column of members.map((name) => this.#description.findColumn(name)))
      if (vacancies?.has(column)) vacancies.set(column, "erased");
  }

  /**
   * @param {Change} change @param {TableRow | undefined} last the last version that is shown
   * @param {TableRow | undefined} old the same, if it counts as the old value
   * @param {boolean} followsGap
   */
  #store(change, last, old, followsGap) {
    const [description, {key, after}] = [this.#description, change];
    this.#keys.add(key);
    if (after === undefined) this.#rows.delete(key);
    else
      this.#rows.set(key, {
        key,
        record: after,
        isForeign: this.#isOther(change.ownerAfter),
        signOffs: carrySignOffs(description, last, change, followsGap),
        isOutdated: isOutdatedAfter(description, last, change),
        vacancies: findVacancies(description, old, change),
      });
  }
}
