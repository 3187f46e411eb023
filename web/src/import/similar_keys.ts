// SPDX-License-Identifier: Apache-2.0
import type {Collection} from "jotchain/types";
import {client} from "../state/session";
import type {Finding} from "./row";

const RECORDS_MAX = 20_000;

const foldKey = (collection: string, key: string) =>
  `${collection}/${key.replace(/[A-Z]/g, (letter) => letter.toLowerCase())}`;

/** Finds keys that differ only in the case of A to Z, such as s110 and S110. */
export class SimilarKeys {
  #collections = new Set<string>();
  #stored = new Map<string, string>();
  #inFile = new Map<string, string>();

  async load({name, count}: Collection) {
    if (count > RECORDS_MAX || this.#collections.has(name)) return;
    for await (const {key} of client.records(name)) this.#stored.set(foldKey(name, key), key);
    this.#collections.add(name);
  }

  forgetRows() {
    this.#inFile.clear();
  }

  /** Notes the key of a new row.  Returns a similar key of the ledger or of an earlier row. */
  addRow({record, status}: Finding) {
    if (!record || status !== "new") return undefined;
    const folded = foldKey(record.collection, record.key);
    const other = this.#stored.get(folded) ?? this.#inFile.get(folded);
    this.#inFile.set(folded, record.key);
    return other === record.key ? undefined : other;
  }
}
