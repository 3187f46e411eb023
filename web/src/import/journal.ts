// SPDX-License-Identifier: Apache-2.0
// Remembers in the browser in which transactions rows were sent.
//
// Records do not always show that a row was imported: an action may add an amount to a sum, or
// write a value that the user may not read.  So each transaction is noted before it is sent.  The
// journal never says that a row was saved.  The next import asks the node about that.
//
// Anyone with the browser's files could test guesses against plain hashes of rows.  So the journal
// has only HMACs.  Their key is a signature of the wallet, which is not stored.  RS256 is
// deterministic, so the wallet, or the node that holds its key, can make the same key again.
import {canonicalJson, toBase64url, toBytes} from "jotchain/encoding";
import {decideOutcome} from "jotchain/outcome";
import type {Receipt} from "../bulk/sender";
import {findApplied, findTransaction} from "../bulk/transactions";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/import";
import {type Finding, type Row, isUnsaved} from "./row";

const STORE = "transactions";
const ROWS_AT_ONCE = 1000;

/** `rows` has the fingerprint for each action, or "" if the row is forgotten. */
type Entry = {transaction: string; file: string; rows: string[]};

function openDatabase() {
  const request = indexedDB.open("import-journal");
  request.onupgradeneeded = () =>
    request.result.createObjectStore(STORE, {keyPath: "transaction"}).createIndex("file", "file");
  return new Promise<IDBDatabase>((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/** Returns when the changes are on the disk. */
async function useStore<T>(task: (store: IDBObjectStore) => T) {
  const database = await openDatabase();
  const transaction = database.transaction(STORE, "readwrite", {durability: "strict"});
  const result = task(transaction.objectStore(STORE));
  database.close();
  return new Promise<T>((resolve, reject) => {
    transaction.oncomplete = () => resolve(result);
    transaction.onabort = () => reject(transaction.error);
  });
}

async function findAppliedHeight(transaction: string) {
  const found = await findTransaction(transaction);
  if (found?.status !== "in_block" || decideOutcome(found) === "refused") return undefined;
  if (found.failure) throw new Error(t.import.notDecided);
  return found.height;
}

/** The journal for one wallet, function and name of a file. */
export class Journal {
  #file = "";
  /** Other transactions are never forgotten, because they may still arrive. */
  #applied: Entry[] = [];
  #receipts = new Map<string, Receipt>();

  private constructor(private key: CryptoKey) {}

  /** The wallet must have no pending transactions. */
  static async open(action: string, file: string) {
    const secret = await client.signer!.signToken("import-journal+jwt",
      {aud: await client.networkId(), action, file});
    const journal = new Journal(await crypto.subtle.importKey(
      "raw", toBytes(secret), {name: "HMAC", hash: "SHA-256"}, false, ["sign"]));
    await journal.#load();
    return journal;
  }

  async #load() {
    this.#file = await this.fingerprint("file");
    const {result} = await useStore((store) => store.index("file").getAll(this.#file));
    const applied = await findApplied((result as Entry[]).map(({transaction}) => transaction));
    for (const entry of result as Entry[]) {
      const {transaction, rows} = entry;
      const height = applied.get(transaction)?.height ?? await findAppliedHeight(transaction);
      if (height === undefined) continue;
      this.#applied.push(entry);
      rows.forEach((row, action) => this.#receipts.set(row, {transaction, action, height}));
    }
  }

  async fingerprint(value: unknown) {
    const mac = await crypto.subtle.sign("HMAC", this.key, toBytes(canonicalJson(value)));
    return toBase64url(new Uint8Array(mac, 0, 16));
  }

  async #identify(row: Finding) {
    const values = row.given ?? row.action;
    row.fingerprint ??= await this.fingerprint(row.occurrence ? [values, row.occurrence] : values);
    return row.fingerprint;
  }

  /** Gives a receipt to each row that an earlier import has saved. */
  async recognise(findings: Finding[]) {
    const rows = this.#applied.length > 0 ? findings.filter(({action}) => action) : [];
    for (let at = 0; at < rows.length; at += ROWS_AT_ONCE)
      await Promise.all(rows.slice(at, at + ROWS_AT_ONCE).map((row) => this.#identify(row)));
    for (const row of rows) {
      const receipt = row.decided_by_record ? undefined : this.#receipts.get(row.fingerprint!);
      const hasChangedSince = row.status !== "unchanged" &&
        (row.record_height ?? 0) > (receipt?.height ?? 0);
      if (!hasChangedSince) row.earlierReceipt = receipt;
    }
  }

  async add(transactions: {id: string; rows: Row[]}[]) {
    const entries = await Promise.all(transactions.map(async ({id, rows}): Promise<Entry> => ({
      transaction: id, file: this.#file,
      rows: await Promise.all(rows.map(({finding}) => this.#identify(finding))),
    })));
    await useStore((store) => entries.forEach((entry) => store.put(entry)));
  }

  /**
   * Forgets the rows that are about to be sent again.  If the rows describe records, it also
   * forgets those that the file no longer has, so that a row can be changed and changed back.
   */
  prepare(rows: Row[]) {
    const fingerprintsOf = (some: Row[]) => new Set(some.map(({finding}) => finding.fingerprint));
    const [inFile, unsaved] = [rows, rows.filter(isUnsaved)].map(fingerprintsOf);
    const hasRecords = rows.some(({finding}) => finding.record);
    const isKept = (row: string) => !unsaved.has(row) && (inFile.has(row) || !hasRecords);
    return useStore((store) => {
      for (const entry of this.#applied) {
        entry.rows = entry.rows.map((row) => isKept(row) ? row : "");
        if (entry.rows.some(Boolean)) store.put(entry);
        else store.delete(entry.transaction);
      }
    });
  }
}
