// SPDX-License-Identifier: Apache-2.0
// Follows the references to a person's record backwards, through any number of records.
// Several ticked records of one table count as one person.
import type {Mentions} from "jotchain/api";
import {apiPath} from "jotchain/transport";
import type {Collection, RecordName, Row} from "jotchain/types";
import {
  type Column,
  listColumns,
  listReferences,
  toCurrentForm,
  withInnerReferences,
} from "../registers/columns";
import {
  columnOf,
  findColumn,
  joinColumns,
  listFormerNames,
  listReplaced,
} from "../registers/served_columns";
import {applyStates} from "../state/cells";
import {certificateKinds} from "../state/certificates";
import {describeCollection, memberOf} from "../state/descriptions";
import {readRecords} from "../state/records";
import {client} from "../state/session";
import {readRemaining} from "./erasure/fates";

/**
 * Why a record may not be the person's own:
 * - `shared`: it, or a record on the way to it, also refers to another one of the person's table.
 * - `other`: it is itself another record of that table.
 * - `former`: only an earlier version has the reference.
 * - `possible`: it has the id in a place where that could mean something else.
 */
export type Doubt = "shared" | "other" | "former" | "possible";

/** A deleted record has its last values, and a `former` one the last that had the reference. */
export type Referrer = RecordName &
  Row<unknown> & {
    /** Its last values as they are on the ledger, with digests in place of private values. */
    stored: unknown;
    isDeleted?: boolean;
    doubt?: Doubt;
  };

/** With this many records for each person, no further references are followed. */
const FOLLOWED_MAX = 5000;
const KEYS_PER_REQUEST = 200,
  KEY_BYTES_PER_REQUEST = 4000;

export const idOf = ({collection, key}: RecordName): string => `${collection}/${key}`;

function listReferringColumns(collection: string, listed: Collection[]): Column[] {
  const kind = certificateKinds.value.find(({issued}) => issued === collection);
  const columns = listColumns(collection, listed);
  if (!kind) return columns.filter(({isPrivate}) => !isPrivate);
  return columns
    .filter(({name}) => name === "record")
    .map((column) => Object.assign(column, {target: kind.collection}));
}

/* oxlint-disable no-await-in-loop -- each step needs the last one, or would flood the node */
export class ReferenceSearch {
  /** By `idOf`, in the order in which they were found. */
  readonly found = new Map<string, Referrer>();
  /** Is true if `limit` has ended the search. */
  isCut = false;
  /** Is true if the node lacks the history before its snapshot. */
  lacksHistory = false;
  readonly limit: number;
  /** The first of the persons. */
  readonly person: RecordName;
  #keys: Set<string>;
  #members: Map<string, Column[]>;

  constructor(
    persons: RecordName[],
    readonly collections: Collection[],
    readonly signal: AbortSignal,
  ) {
    this.person = persons[0];
    this.limit = FOLLOWED_MAX * persons.length;
    this.#keys = new Set(persons.map(({key}) => key));
    this.#members = new Map(
      collections.map(({name}) => [name, listReferringColumns(name, collections)]),
    );
  }

  /** `guessed` are records of undeclared collections that have the person's id. */
  async run(guessed: Referrer[]): Promise<void> {
    for (const own of await this.read(this.person.collection, [...this.#keys]))
      this.found.set(idOf(own), own);
    for (const record of guessed) this.#add(record);
    const followed = new Set<Referrer>();
    // A record that is reached in both ways is the person's own, so those come first.
    for (const doubt of [undefined, "shared"] as const)
      for (;;) {
        const open = [...this.found.values()].filter(
          (one) => one.doubt === doubt && !followed.has(one),
        );
        this.isCut ||= open.length > 0 && followed.size > 0 && this.found.size >= this.limit;
        if (open.length === 0 || this.isCut) break;
        for (const one of open) followed.add(one);
        for (const {name} of this.collections) await this.#follow(name, open, doubt);
      }
  }

  /** A record may have belonged to somebody else in this version. */
  isAboutPerson(record: Referrer, stored: unknown): boolean {
    if (idOf(record) === idOf(this.person) || record.doubt === "possible") return true;
    if (!record.doubt && this.#namesOther(record.collection, stored)) return false;
    const isLinked = (value: unknown): boolean =>
      this.listTargets(record.collection, value).some((one) => this.found.has(idOf(one)));
    return isLinked(stored) || (record.doubt !== "former" && !isLinked(record.stored));
  }

  /** Returns the present records that refer to one of these directly, without private values. */
  async readReferrers(targets: RecordName[]): Promise<(RecordName & Row<unknown>)[]> {
    const found = [];
    for (const {name: collection} of this.collections) {
      const keys = await this.#findCandidates(collection, targets);
      const rows = await readRecords(collection, keys, {private: false, signal: this.signal});
      for (const row of rows.values()) found.push({...row, collection});
    }
    return found;
  }

  /** Returns the records to which a stored record refers. */
  listTargets(collection: string, stored: unknown): RecordName[] {
    const value = toCurrentForm(collection, joinColumns(collection, stored));
    return (this.#members.get(collection) ?? [])
      .flatMap((column) =>
        listReferences(column, memberOf(value, columnOf(collection, column.name))),
      )
      .map(([target, key]) => ({collection: target, key}));
  }

  #namesOther(collection: string, stored: unknown): boolean {
    return this.listTargets(collection, stored).some(
      (one) => one.collection === this.person.collection && !this.#keys.has(one.key),
    );
  }

  #add(record: Referrer, inherited?: Doubt): void {
    const known = this.found.get(idOf(record));
    if (known && (record.doubt || !["former", "possible"].includes(known.doubt ?? ""))) return;
    if (record.collection === this.person.collection) record.doubt ??= "other";
    record.doubt ??= this.#namesOther(record.collection, record.stored) ? "shared" : inherited;
    this.found.set(idOf(record), record);
  }

  async #follow(collection: string, targets: Referrer[], doubt?: Doubt): Promise<void> {
    const ids = new Set(targets.map(idOf));
    const refers = (stored: unknown): boolean =>
      this.listTargets(collection, stored).some((one) => ids.has(idOf(one)));
    const keys = await this.#findCandidates(collection, targets);
    for (const record of await this.read(collection, keys, refers)) this.#add(record, doubt);
  }

  /** Returns the keys of the records of which any version may refer to one of the targets. */
  async #findCandidates(collection: string, targets: RecordName[]): Promise<string[]> {
    const keys = new Set<string>();
    for (const {target, path} of withInnerReferences(this.#members.get(collection)!)) {
      const texts = targets.filter((one) => one.collection === target).map(({key}) => key);
      for (const key of await this.#findMentions(collection, path[0], texts)) keys.add(key);
    }
    return [...keys].toSorted();
  }

  async #findMentions(collection: string, name: string, texts: string[]): Promise<string[]> {
    const {removed} = describeCollection(collection);
    const replaced = listReplaced(collection).map((one) => one.name);
    const member = [name, ...listFormerNames(collection), ...removed, ...replaced].filter(
      (one) => columnOf(collection, one) === columnOf(collection, name),
    );
    const keys: string[] = [];
    for (const rest = [...texts]; rest.length > 0;) {
      const text: string[] = [];
      while (
        rest.length > 0 &&
        text.length < KEYS_PER_REQUEST &&
        encodeURIComponent(text.join()).length < KEY_BYTES_PER_REQUEST
      )
        text.push(rest.pop()!);
      let after: string | undefined;
      do {
        const page: Mentions = await client.request(apiPath("mentions", collection), {
          query: {text, member, after},
          signal: this.signal,
        });
        keys.push(...page.keys);
        this.lacksHistory ||= !!page.begins_at;
        after = page.next;
      } while (after);
    }
    // A record has a default without storing it.
    const preset = findColumn(collection, name)?.stored_default;
    if (typeof preset !== "string" || !texts.includes(preset)) return keys;
    return keys.concat(
      await client.keys(collection, {where: {[name]: {refers: preset}}, signal: this.signal}),
    );
  }

  /** Leaves out the records of which no version passes the test. */
  async read(
    collection: string,
    keys: string[],
    refers: (stored: unknown) => boolean = () => true,
  ): Promise<Referrer[]> {
    const {signal} = this;
    const shown = await readRecords(collection, keys, {signal});
    const sealed = await readRecords(collection, keys, {private: false, signal});
    const records: Referrer[] = [];
    for (const key of keys) {
      const [row, stored] = [shown.get(key), sealed.get(key)?.value];
      if (row && refers(stored)) {
        records.push({...row, collection, stored});
        continue;
      }
      signal.throwIfAborted();
      const versions = await readRemaining(collection, key);
      const written = versions.filter(({value}) => value !== undefined);
      const last = written.find((one) => refers(one.stored));
      if (last)
        records.push({
          collection,
          key,
          height: versions[0].height,
          value: toCurrentForm(collection, applyStates(last.value, last)),
          stored: toCurrentForm(collection, written[0].stored),
          isDeleted: versions[0].value === undefined,
          doubt: last === written[0] ? undefined : "former",
        });
    }
    return records;
  }
}
