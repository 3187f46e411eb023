// SPDX-License-Identifier: Apache-2.0
// A tlog-policy of C2SP, as in src/protocol/vouchers/witness_policy.cpp.
/** @import {NoteKey} from "./signed_note.js" */
import {toHex} from "./encoding.js";
import {InputError} from "./errors.js";
import {LOG, WITNESS, readNoteKey} from "./signed_note.js";

const LINES_MAX = 256;

export class WitnessPolicy {
  /** @type {NoteKey[]} */
  logs = [];
  /** @type {Map<string, NoteKey>} */
  witnesses = new Map();
  /** @type {Map<string, {needed: number, members: string[]}>} */
  #groups = new Map();
  #quorum = "";

  /** @param {string} text */
  static async read(text) {
    const policy = new WitnessPolicy();
    const lines = text
      .split(/\r\n?|\n/)
      .map((line, index) => ({index, line: line.trim()}))
      .filter(({line}) => line && !line.startsWith("#"));
    if (lines.length > LINES_MAX) throw new InputError(`A policy has at most ${LINES_MAX} lines.`);
    for (const {index, line} of lines)
      if (!(await policy.#add(line.split(/\s+/))))
        throw new InputError(`Line ${index + 1} of the witness policy is not valid.`);
    if (!policy.#quorum || policy.logs.length === 0)
      throw new InputError("The witness policy needs a line `log KEY` and a line `quorum NAME`.");
    return policy;
  }

  /** @param {string} name */
  #knows = (name) => this.witnesses.has(name) || this.#groups.has(name);

  /** Returns false if the line is not valid. @param {string[]} words */
  async #add([kind, name = "", value = "", ...rest]) {
    if (kind === "log") {
      const key = await readNoteKey(name, LOG);
      return key && rest.length === 0 && this.logs.push(key);
    }
    if (kind === "quorum")
      return (
        !value && !this.#quorum && (name === "none" || this.#knows(name)) && (this.#quorum = name)
      );
    if (name === "none" || this.#knows(name)) return false;
    if (kind === "witness") {
      const key = await readNoteKey(value, WITNESS);
      return (
        key &&
        rest.length <= 1 &&
        [...this.witnesses.values()].every(({bytes}) => toHex(bytes) !== toHex(key.bytes)) &&
        this.witnesses.set(name, key)
      );
    }
    const needed = value === "any" ? 1 : value === "all" ? rest.length : Number(value);
    const grouped = [...this.#groups.values()].flatMap(({members}) => members).concat(rest);
    return (
      kind === "group" &&
      Number.isInteger(needed) &&
      needed >= 1 &&
      needed <= rest.length &&
      rest.every(this.#knows) &&
      new Set(grouped).size === grouped.length &&
      this.#groups.set(name, {needed, members: rest})
    );
  }

  /** Returns the time from which the quorum was met. @param {Map<string, number>} signedAt */
  quorumTime(signedAt) {
    const times = new Map(signedAt);
    for (const [name, {needed, members}] of this.#groups) {
      const sorted = members.flatMap((one) => times.get(one) ?? []).sort((a, b) => a - b);
      if (sorted.length >= needed) times.set(name, sorted[needed - 1]);
    }
    return times.get(this.#quorum);
  }
}
