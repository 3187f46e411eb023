// SPDX-License-Identifier: Apache-2.0
// The values, times and authors of a statement in words.  Dates and numbers stay as stored.
import {partOf, textsIn} from "jotchain/certificate_kinds";
import {isObject} from "jotchain/encoding";
import {FILE_ROOT} from "jotchain/file_values";
import {PrivateValue} from "jotchain/private_value";
import type {Change, Statement} from "jotchain/statement_types";
import {type Place, findLabel, inWords, itemOf, memberOf} from "../registers/places";
import {downloadFile} from "../ui/download";
import type {Cell} from "./grid";
import {formatUtc} from "./result";

/** Enough to tell namesakes apart.  The list of authors has the whole id. */
const SHORT_ID_CHARACTERS = 8;

export const joinCells = (cells: Cell[], separator: string): Cell =>
  cells.flatMap((cell, index) => (index > 0 ? [separator, ...cell] : cell));

export class Wording {
  /** `contract` has the labels. */
  constructor(
    readonly statement: Statement,
    private contract?: unknown,
  ) {}

  get zone(): string {
    const minutes = this.statement.scope.utc_offset;
    const offset = new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16);
    return minutes === 0 ? "UTC" : `UTC${minutes < 0 ? "-" : "+"}${offset}`;
  }

  time(seconds: number): string {
    return formatUtc(seconds + 60 * this.statement.scope.utc_offset).replace(" UTC", "");
  }

  zonedTime(seconds: number): string {
    return `${this.time(seconds)} ${this.zone}`;
  }

  label(path: string, name = path.split(".").at(-1)!): string {
    return this.findLabel(path) ?? inWords(name.replaceAll(".", ": "));
  }

  author(wallet: string, height: number): string {
    const {name, organisation} = this.statement.findAuthor(wallet, height) ?? {};
    const details = textsIn([organisation, wallet.slice(0, SHORT_ID_CHARACTERS)]);
    return `${name ?? "Wallet"} (${details.join(", ")})`;
  }

  signer(wallet: string, height: number): Cell {
    return !this.statement.wasKeyHeld(wallet, height)
      ? [this.author(wallet, height)]
      : [`${this.author(wallet, height)} `, {remark: "signed by the organisation’s node"}];
  }

  authors({wallet, proposer, approvals = [], height}: Change): Cell {
    const name = (id: string): Cell => this.signer(id, height);
    return !proposer
      ? name(wallet)
      : [
          ...name(wallet),
          "\nProposed by ",
          ...name(proposer),
          "\nApproved by ",
          ...joinCells(approvals.map(name), ", "),
        ];
  }

  reasons({actions}: Change): Cell {
    const reasons = actions.flatMap(({reason}) => (reason ? [reason] : []));
    return this.value({path: "", schema: {}}, [...new Set(reasons)]);
  }

  value(place: Place, value: unknown): Cell {
    if (value instanceof PrivateValue)
      return value.missing ? [{remark: this.explain(value)}] : this.value(place, value.value);
    if (Array.isArray(value))
      return joinCells(
        value.map((item) => this.value(itemOf(place), item)),
        "\n",
      );
    if (isObject(value))
      return typeof value[FILE_ROOT] === "string" ? this.file(value) : this.object(place, value);
    if (typeof value === "boolean") return [value ? "Yes" : "No"];
    if (typeof value !== "string") return typeof value === "number" ? [`${value}`] : [];
    if (this.statement.findAuthor(value, Infinity)) return [this.author(value, Infinity)];
    // A contract can label a choice as it likes, so the stored text stays visible.
    const label = this.findLabel(`${place.path}=${value}`);
    return [label && label.toLowerCase() !== value.toLowerCase() ? `${label} (${value})` : value];
  }

  findLabel(name: string): string | undefined {
    return findLabel(this.contract, this.statement.scope.language, name);
  }

  private explain({missing, erasure}: PrivateValue): string {
    if (!erasure) return missing === "expired" ? "expired: no longer kept" : "withheld";
    const reasons = textsIn(
      erasure.actions.map(({reason}) => (reason instanceof PrivateValue ? reason.value : reason)),
    );
    const by = this.author(erasure.wallet, erasure.height);
    return [`erased on ${this.time(erasure.time)} by ${by}`, ...reasons].join(": ");
  }

  private object(place: Place, value: Record<string, unknown>): Cell {
    return joinCells(
      Object.entries(value).map(([name, part]) => {
        const inner = memberOf(place, name);
        return [`${this.label(inner.path, name)}: `, ...this.value(inner, part)];
      }),
      ", ",
    );
  }

  private file(value: Record<string, unknown>): Cell {
    const {secret} = value;
    if (secret instanceof PrivateValue && secret.missing) return [{remark: this.explain(secret)}];
    const details = secret instanceof PrivateValue ? secret.value : (secret ?? value);
    const [hash] = textsIn([partOf(details, "sha256")]);
    if (hash === undefined) return [{remark: "no file"}];
    const [name = hash] = textsIn([partOf(details, "name")]);
    const file = this.statement.files.get(hash);
    return !file
      ? [`${name} `, {remark: "file withheld"}]
      : [{text: name, save: async () => downloadFile(name, await file.blob())}];
  }
}
