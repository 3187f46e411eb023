// SPDX-License-Identifier: Apache-2.0
import {InputError} from "jotchain";
import {parseJson, toBytes} from "jotchain/encoding";
import type {Schema} from "jotchain/types";
import {Draft} from "../forms/draft";
import {findWrapper, isPrivate, memberOf, orderMembers, plainSchema} from "../forms/schema";
import {t} from "../texts";
import {formatList, labelOf} from "../texts/format";
import {type Values, asText} from "./comparison";

type Place = {steps: string[]; schema: Schema; isRequired: boolean; isPrivate: boolean};

const foldName = (name: string) => name.toLowerCase().replace(/[ \u00a0._-]/g, "");
const NAMES_OF_BORN = ["dateofbirth", "birthdate", "birthday", "dob"];

/** An argument that a column can fill.  It has the same limits and messages as in a form. */
export class Field {
  readonly steps: string[];
  readonly label: string;
  readonly isRequired: boolean;
  readonly isPrivate: boolean;
  #draft: Draft;

  constructor(place: Place, hasWrapper: boolean) {
    this.steps = place.steps;
    this.isRequired = place.isRequired;
    this.isPrivate = place.isPrivate;
    this.#draft = new Draft(place.schema, undefined, {name: this.steps.at(-1)});
    const groups = this.steps.slice(hasWrapper ? 1 : 0, -1).map(labelOf);
    this.label = [...groups, this.#draft.label].join(": ");
  }

  get acceptsEmptyCell() {
    return this.#draft.kind === "string" && this.#draft.mayBeEmpty;
  }

  /** Returns 0 if the name does not mean this field.  A higher number is a better match. */
  rateColumn(name: string) {
    const ends = this.steps.map((_, index) => foldName(this.steps.slice(index).join("")));
    // "Student no" means both `student` and `student.id`.
    const isId = this.steps.length > 1 && this.steps.at(-1) === "id";
    const subject = isId ? ends[0].slice(0, -2) : ends[0];
    const others = [`${subject}id`, `${subject}no`, `${subject}number`, foldName(this.label)];
    if (this.steps.at(-1) === "name") others.push("fullname");
    if (this.steps.at(-1) === "born") others.push(...NAMES_OF_BORN);
    if (name === this.steps.join(".")) return 4;
    return 1 + [others, ends, [ends[0]]].findLastIndex((names) => names.includes(foldName(name)));
  }

  /** Throws InputError. */
  parse(cell: string): unknown {
    const draft = this.#draft;
    if (!cell && !this.acceptsEmptyCell) throw new InputError(t.forms.missing(this.label));
    if (draft.choices) return this.#parseChoice(cell, draft.choices);
    if (draft.kind === "array") return this.#parseList(cell);
    draft.text.value = cell;
    const fault = draft.findFault();
    if (fault) throw new InputError(fault);
    return draft.kind === "string" && !draft.isDate ? cell : draft.value;
  }

  #parseChoice(cell: string, choices: unknown[]) {
    const text = this.#draft.schema.type !== "boolean" ? cell
      : cell.toLowerCase().replace(/^yes$/, "true").replace(/^no$/, "false");
    const texts = choices.map(asText);
    if (texts.includes(text)) return choices[texts.indexOf(text)];
    throw new InputError(t.forms.mustBe(this.label, formatList(texts, "disjunction")));
  }

  /** The items are checked when the action is sealed. */
  #parseList(cell: string) {
    try {
      return parseJson(toBytes(cell));
    } catch {
      throw new InputError(t.forms.mustBe(this.label, t.import.list));
    }
  }

  getFrom(values: unknown, skippedSteps = 0) {
    return this.steps.slice(skippedSteps).reduce(memberOf, values);
  }

  /** `values` must have no prototype, because an argument can have the name `__proto__`. */
  setIn(values: Values, value: unknown) {
    for (const step of this.steps.slice(0, -1)) values = values[step] ??= Object.create(null);
    values[this.steps.at(-1)!] = value;
  }
}

function listPlaces(parent: Place): Place[] {
  if (parent.schema.type !== "object") return [parent];
  return orderMembers(parent.schema).flatMap(([name, declared]) => listPlaces({
    steps: [...parent.steps, name],
    schema: plainSchema(declared),
    isRequired: parent.isRequired && !!parent.schema.required?.includes(name),
    isPrivate: parent.isPrivate || isPrivate(declared),
  }));
}

export const listFields = (schema: Schema) =>
  listPlaces({steps: [], schema, isRequired: true, isPrivate: false})
    .map((place) => new Field(place, findWrapper(schema) !== undefined));

/** Adds the objects that must exist although the row has none of their fields. */
export function addRequiredObjects({properties = {}, required = []}: Schema, values: Values) {
  for (const [name, declared] of Object.entries(properties)) {
    const schema = plainSchema(declared);
    if (schema.type === "object" && (values[name] || required.includes(name)))
      addRequiredObjects(schema, values[name] ??= Object.create(null));
  }
}
