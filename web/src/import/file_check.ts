// SPDX-License-Identifier: Apache-2.0
// Finds out what the rows of a file would do, in the same way as `jotchain import`.
//
// The check knows nothing about students or courses.  It learns what a row means from the node:
// 1. The schema of the function turns cells into arguments (columns.ts).
// 2. A dry run shows which record the row writes, and what would change (row_checker.ts).
// 3. If the contract refuses the row, a record may have its values already (record_search.ts).
// 4. An earlier import may have sent the row (journal.ts).
// 5. An earlier row may have the same values or the same record (`decide`).
import {client} from "../state/session";
import {t} from "../texts";
import {ACTIONS_MAX} from "./batch";
import type {Columns} from "./columns";
import {isPartOfKey} from "./comparison";
import type {Journal} from "./journal";
import {paced, yieldToBrowser} from "./pacer";
import {markUnchanged} from "./record_search";
import {type Finding, type Remark, type Risk, type Row, isChange, recordOf} from "./row";
import {RowChecker} from "./row_checker";
import {poll} from "./sender";
import {SimilarKeys} from "./similar_keys";

/** Puts the text beside the first cell that is a part of the key. */
function remarkOnKey({cells, finding: {record}}: Row, text: string): Remark {
  const column = cells.findIndex((cell) => record && isPartOfKey(record.key, cell));
  return column < 0 ? {text} : {text, column};
}

export class FileCheck {
  #checker: RowChecker;
  #similarKeys = new SimilarKeys();

  constructor(private columns: Columns, readonly journal: Journal, private signal: AbortSignal) {
    this.#checker = new RowChecker(columns);
  }

  /** Returns a finding for each row. */
  async examine(rows: string[][], onProgress?: (done: number) => void) {
    const findings: Finding[] = [];
    while (findings.length < rows.length) {
      const part = rows.slice(findings.length, findings.length + ACTIONS_MAX);
      findings.push(...await poll(this.signal, () => this.#examinePart(part)));
      onProgress?.(findings.length);
    }
    const readable = findings.filter(({fingerprint}) => fingerprint);
    await poll(this.signal, () => this.#searchCollections(readable).then(() => true));
    for (const finding of readable) this.#complete(finding);
    return findings;
  }

  async #examinePart(rows: string[][]) {
    const findings = rows.map((cells) => this.columns.read(cells));
    const readable = findings.filter(({fault}) => !fault);
    for (const row of readable) row.fingerprint = await this.journal.fingerprint(row.action);
    // Without a request, nothing else would let the browser draw.
    await (readable.length > 0 ? this.#checker.check(readable) : yieldToBrowser());
    return findings;
  }

  async #searchCollections(rows: Finding[]) {
    const {target} = this.columns;
    for (const collection of await client.collections()) {
      if (!target.collections.includes(collection.name)) continue;
      const unknown = rows.filter((row) => !isChange(row) && !row.record);
      if (unknown.length > 0) await markUnchanged(target.name, collection, unknown);
      if (rows.some((row) => row.status === "new" && row.record?.collection === collection.name))
        await this.#similarKeys.load(collection);
    }
  }

  #complete(row: Finding) {
    if (isChange(row) && row.faultIfChanged) {
      row.status = "faulty";
      row.fault = row.faultIfChanged;
    }
    row.earlierReceipt = row.onlyAssigns ? undefined : this.journal.find(row.fingerprint!);
    if (!row.earlierReceipt) return;
    if (row.status === "new" && !row.risk) row.risk = {kind: "repeat", text: t.import.savedEarlier};
    else Object.assign(row, {status: "unchanged", fault: undefined, risk: undefined});
  }

  /** Gives each row its status, from its finding, the earlier rows and the user's choices. */
  async decide(rows: Row[], allowed: Set<Risk>) {
    const firstRows = new Map<string, Row>();
    this.#similarKeys.forgetRows();
    for await (const row of paced(rows)) {
      const identities = [recordOf(row.finding), row.finding.fingerprint ?? ""].filter(Boolean);
      row.duplicateOf = identities.map((identity) => firstRows.get(identity)).find(Boolean);
      [row.status, row.remark] = this.#decideRow(row, allowed);
      row.receipt = row.status === "unchanged" ? row.finding.earlierReceipt : undefined;
      if (row.status !== "faulty") for (const identity of identities) firstRows.set(identity, row);
    }
  }

  #decideRow(row: Row, allowed: Set<Risk>): [Row["status"], Remark?] {
    const {status, fault, risk, warning, record} = row.finding;
    const first = row.duplicateOf?.number;
    if (row.isLeftOut) return ["faulty", {text: t.import.leftOut}];
    if (first && !record) return ["faulty", {text: t.import.sameValues(first)}];
    if (first) return ["faulty", remarkOnKey(row, t.import.sameKey(record!.key, first))];
    if (!isChange(row.finding)) return [status, fault];
    if (risk && !allowed.has(risk.kind))
      return [risk.kind === "repeat" ? "unchanged" : "faulty", risk];
    const similar = this.#similarKeys.addRow(row.finding);
    return [status, similar ? remarkOnKey(row, t.import.similarKey(similar)) : warning];
  }
}
