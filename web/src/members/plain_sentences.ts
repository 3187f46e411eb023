// SPDX-License-Identifier: Apache-2.0
// Puts the node's sentences about the next version of a contract into the labels and the words of
// those who use it.  What exists keeps its present label, so a proposal cannot disguise a column.
import type {Register} from "jotchain/api";
import type {CodedText} from "jotchain/types";
import {colourOf} from "../registers/choice_colours";
import {ContractWords} from "../registers/contract_words";
import {findChoice, findColumnIn} from "../registers/served_columns";
import {isSimple} from "../registers/served_types";
import {nameType} from "../registers/type_names";
import {listDeclaredCertificates} from "../state/certificates";
import {findTable, memberOf, textOf, textsOf} from "../state/descriptions";
import {t} from "../texts";
import {asTranslated, replaceValues, translateText} from "../texts/coded_text";
import "../texts/en/columns";
import {formatList} from "../texts/format";

type Value = CodedText | string;
type Meaning =
  | "table"
  | "tables"
  | "column"
  | "columns"
  | "action"
  | "value"
  | "choices"
  | "expression"
  | "prose"
  | "";
type Subject = {table: string; column: string};

/** What the values of a sentence are, by its code or else by its topic. */
const MEANINGS: Record<string, Meaning[]> = {
  ability: ["columns"],
  "ability.step": ["column", "choices", "choices"],
  action: ["action"],
  "action.new": ["action", "", "tables"],
  "action.collections": ["action", "tables", "tables"],
  certificate: ["table"],
  "certificate.new": ["table", "columns"],
  "certificate.rows": ["tables", "table", "columns"], // The columns are those of the second one.
  "certificate.rows_ended": ["table", "table"],
  "certificate.shows": ["table", "columns"],
  "certificate.stated": ["table", "column"],
  choice: ["", "value"],
  collection: ["table", "columns"],
  "collection.check_added": ["table", "expression"],
  "collection.check_removed": ["table", "expression"],
  "correction.erase": ["table"],
  "correction.renamed": ["column", "table"],
  derived: ["", "expression", "expression"],
  formula: ["", "expression", "expression"],
  "formula.outdated": ["table"],
  history: ["table"],
  "member.default_changed": ["", "value", "value"],
  "member.default_for_new": ["", "value"],
  "member.default_new": ["", "value"],
  "member.default_removed": ["", "value"],
  "member.renamed": ["", "column"],
  number: ["table"],
  "object.action": ["action"],
  "object.collection": ["table"],
  program: ["action"],
  reasons: ["table"],
  rights: ["table"],
  "rights.condition": ["expression"],
  "rights.first_state": ["table", "column", "value"],
  "rights.no_steps": ["table", "column"],
  "form.changed": ["", "columns", "table"],
  "form.declaration": ["", "prose"],
  "form.introduction": ["", "prose"],
  "form.new": ["", "columns", "table"],
  "form.office": ["", "prose"],
  sign_off: ["column", "table"],
  "subject.argument": ["column", "action"],
  "subject.each_value": ["table"],
  "subject.member": ["column", "table"],
  "takeover.collection": ["table"],
  "view.all_records": ["table"],
  "view.published": ["", "columns"],
  "view.published_private": ["columns", "table"],
  "view.some_records": ["table", "expression"],
  "button.loses_choice": ["column", "table", "value"],
  "button.loses_column": ["column", "table"],
  "wording.loses_column": ["column", "table"],
};

/** The heading of a proposal, or a note below it, says the same. */
const REPEATED_CODES = new Set(["contract.new", "contract.replaces", "review.verified"]);

const listMeanings = ({code}: CodedText): Meaning[] =>
  (memberOf(MEANINGS, code) ?? memberOf(MEANINGS, code.split(".")[0]) ?? []) as Meaning[];

function findSubject(sentence: CodedText): Subject {
  const part = sentence.values.at(sentence.code === "view.published" ? -1 : 0);
  if (typeof part === "object") return findSubject(part);
  const find = (meaning: Meaning): string =>
    textOf(sentence.values[listMeanings(sentence).indexOf(meaning)]);
  return {table: find("table"), column: find("column")};
}

/** People think of columns and tables, so their sentences come first. */
const rankSentence = ({code}: CodedText): number => Number(/^(action|program)\./.test(code));

const listNames = (value?: Value): string[] =>
  typeof value === "string" ? [value] : (value?.values.flatMap(listNames) ?? []);

/** Returns the roles that get a right by this sentence. */
export function listGainingRoles(sentence: Value): string[] {
  if (typeof sentence === "string") return [];
  const {code, values} = sentence;
  return code === "rights.added" ? listNames(values[1]) : values.flatMap(listGainingRoles);
}

/** Returns the name of the action or else the table that a sentence is about. */
function findTopic(sentence: CodedText): string {
  const [first] = sentence.values;
  if (typeof first === "object") return findTopic(first);
  const action = sentence.values[listMeanings(sentence).indexOf("action")];
  return textOf(action) || findSubject(sentence).table;
}

/** Returns what new certificates generate, except for the action that tells who issues them. */
function listCertificateParts(before?: Register, after?: Register): string[] {
  return listDeclaredCertificates(after?.tables ?? [])
    .flatMap(({issued, sites, logos, actions}) =>
      [issued, sites, logos, ...Object.values(actions)].filter((name) => name !== actions.issue),
    )
    .filter((name) => !findTable(before, name) && !before?.functions.includes(name));
}

function omitPublishedView(sentence: CodedText): CodedText {
  if (sentence.code !== "sequence") return sentence;
  const parts = sentence.values
    .filter((one) => memberOf(one, "code") !== "view.published")
    .map((one) => (typeof one === "string" ? one : omitPublishedView(one)));
  return replaceValues(sentence, parts);
}

export class PlainSentences {
  #present: ContractWords;
  #proposed: ContractWords;

  /** `before` is undefined for a new contract. */
  constructor(
    private readonly before: Register | undefined,
    private readonly after: Register | undefined,
  ) {
    this.#present = new ContractWords([before, after]);
    this.#proposed = new ContractWords([after, before]);
  }

  /** Leaves out what only follows from the other sentences. */
  summarise(sentences: CodedText[]): CodedText[] {
    const generated = listCertificateParts(this.before, this.after);
    const told = sentences
      .filter((one) => !this.#isImplied(one) && !generated.includes(findTopic(one)))
      .toSorted((a, b) => rankSentence(a) - rankSentence(b))
      .flatMap((one) =>
        one.code === "contract.labels"
          ? this.#listNewLabels().map(asTranslated)
          : [this.reword(one), ...this.#describeNewColumn(one).map(asTranslated)],
      );
    return told.length > 0 ? told : sentences.map((one) => this.reword(one));
  }

  /** The summary describes a published view, so a warning names only its private columns. */
  rewordWarning(warning: CodedText): CodedText {
    return this.reword(omitPublishedView(warning));
  }

  /** A part of a sentence that names no table is about that of the whole. */
  reword(sentence: CodedText, outerTable = ""): CodedText {
    const [subject, meanings] = [findSubject(sentence), listMeanings(sentence)];
    subject.table ||= outerTable;
    const labelled = replaceValues(
      sentence,
      sentence.values.map((value, at): Value =>
        typeof value === "string"
          ? this.#label(value, meanings.at(at) ?? "", subject)
          : this.reword(value, subject.table),
      ),
    );
    const own = textOf(memberOf(t.plain.sentences, sentence.code));
    if (!own) return labelled;
    const pieces = translateText(labelled, {...t.nodeSentences, [sentence.code]: own});
    return asTranslated(
      pieces.map((one) => (typeof one === "string" ? one : one.english)).join(""),
    );
  }

  #label(text: string, meaning: Meaning, {table, column}: Subject): string {
    const words = this.#present;
    switch (meaning) {
      case "table":
      case "tables":
        return formatList(text.split(", ").map((name) => words.table(name)));
      case "column":
      case "columns":
        return formatList(text.split(", ").map((name) => words.linkedColumn(table, name)));
      case "action":
        return t.plain.quote(words.action(text));
      case "expression":
        return words.expression(table, text);
      case "choices":
        return formatList(
          textsOf(JSON.parse(`[${text}]`)).map((one) => words.choice(table, column, one)),
          "disjunction",
        );
      case "value":
        if (text.startsWith('"')) return words.choice(table, column, JSON.parse(text));
        return textOf(memberOf({true: t.common.yes, false: t.common.no}, text)) || text;
      case "prose":
        return t.plain.quote(textOf(JSON.parse(text)).replaceAll(/\s+/g, " "));
      case "":
        return text;
    }
  }

  #isReplaced({table, column}: Subject): boolean {
    return !!findColumnIn(findTable(this.after, table), column)?.successor;
  }

  #isImplied(sentence: CodedText): boolean {
    const {code, values} = sentence;
    // An older register gets the action that skips numbers with any change.  It touches no record.
    const isIdle = code === "action.new" && memberOf(values[2], "code") === "object.no_collection";
    if (isIdle || code.startsWith("program."))
      return !!this.#proposed.generatedAction(textOf(values[0]));
    if (code === "member.optional") return this.#isReplaced(findSubject(sentence));
    return REPEATED_CODES.has(code);
  }

  #describeNewColumn(sentence: CodedText): string[] {
    const {table, column} = findSubject(sentence);
    const declared = this.#proposed.type(table, column);
    if (sentence.code !== "member.new" || !isSimple(declared)) return [];
    const words = this.#proposed;
    const label = words.column(table, column);
    const choices = textsOf(declared.choices).map((one) => words.choice(table, column, one));
    const type = nameType(`${declared.kind}:${declared.target}`, (name) => words.table(name));
    return [
      declared.choices
        ? t.plain.hasChoices(label, formatList(choices))
        : t.plain.hasType(label, type),
    ];
  }

  #listNewLabels(): string[] {
    const [old, next, words] = [this.#present, this.#proposed, t.plain];
    return (this.before?.tables ?? []).flatMap((before) => {
      const {name: table, columns, menu_group: group, singular_label: singular} = before;
      const found = [];
      const kept = findTable(this.after, table);
      if (kept && kept.menu_group !== group)
        found.push(words.grouped(old.table(table), kept.menu_group));
      if (old.table(table) !== next.table(table))
        found.push(words.renamed(old.table(table), next.table(table)));
      if (kept?.singular_label && kept.singular_label !== singular)
        found.push(words.recordCalled(old.table(table), kept.singular_label));
      for (const present of columns) {
        const column = present.name;
        const proposed = findColumnIn(kept, column);
        if (this.#isReplaced({table, column})) continue;
        const [from, to] = [old, next].map((one) => one.column(table, column));
        const subject = `${from} ${words.terms.in} ${old.table(table)}`;
        if (from !== to) found.push(words.renamed(subject, to));
        for (const value of textsOf(old.type(table, column).choices)) {
          const [was, is] = [old, next].map((one) => one.choice(table, column, value));
          if (was !== is) found.push(words.renamed(words.choiceOf(was, subject), is));
          const [had, has] = [present, proposed].map((one) => colourOf(findChoice(one, value)));
          if (had !== has && proposed)
            found.push(
              words.coloured(
                words.choiceOf(was, subject),
                has ? t.column.colours[has] : t.column.anyColour,
              ),
            );
        }
      }
      return found;
    });
  }
}
