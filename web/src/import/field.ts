// SPDX-License-Identifier: Apache-2.0
import type {Schema} from "jotchain/types";
import {Draft} from "../forms/draft";
import {findWrapper, isPrivate, memberOf, orderMembers, plainSchema} from "../forms/schema";
import {t} from "../texts";
import {formatList, labelOf} from "../texts/format";
import {asText} from "./row";

type Place = {steps: string[]; schema: Schema; isPrivate: boolean};

/** An argument that a column can fill.  It has the same label and limits as in a form. */
export class Field {
  readonly steps: string[];
  readonly path: string;
  readonly label: string;
  readonly isPrivate: boolean;
  #draft: Draft;

  constructor(place: Place, hasWrapper: boolean) {
    this.steps = place.steps;
    this.path = place.steps.join(".");
    this.isPrivate = place.isPrivate;
    this.#draft = new Draft(place.schema, undefined, {name: this.steps.at(-1)});
    const groups = this.steps.slice(hasWrapper ? 1 : 0, -1).map(labelOf);
    this.label = [...groups, this.#draft.label].join(": ");
  }

  /** Only such a field can get several columns. */
  get isText() {
    return this.#draft.kind === "string" && !this.#draft.isDate;
  }

  /** Returns the sentence for a cell that does not fit. */
  describeLimits() {
    const {choices, kind, limits} = this.#draft;
    if (choices) return t.forms.mustBe(this.label, formatList(choices.map(asText), "disjunction"));
    if (kind === "array") return t.forms.mustBe(this.label, t.import.list);
    return (this.isText ? t.import.mustHave : t.forms.mustBe)(this.label, limits);
  }

  getFrom(values: unknown) {
    return this.steps.reduce(memberOf, values);
  }
}

function listPlaces(parent: Place): Place[] {
  if (parent.schema.type !== "object") return [parent];
  return orderMembers(parent.schema).flatMap(([name, declared]) => listPlaces({
    steps: [...parent.steps, name],
    schema: plainSchema(declared),
    isPrivate: parent.isPrivate || isPrivate(declared),
  }));
}

export const listFields = (schema: Schema) =>
  listPlaces({steps: [], schema, isPrivate: false})
    .map((place) => new Field(place, findWrapper(schema) !== undefined));
