// SPDX-License-Identifier: Apache-2.0
import type {RegisterType} from "jotchain/api";
import type {LedgerFunction} from "jotchain/types";
import {Draft} from "../forms/draft";
import {REASON} from "../forms/reason";
import {REMOVE_FILES, findWrapper, orderParts} from "../registers/arguments";
import {type Scope, labelChoice, labelIn, scopeOf} from "../registers/scope";
import {takesFiles} from "../registers/served_types";
import {memberOf} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en/import";
import {formatList} from "../texts/format";
import {asText} from "./row";

type Place = {steps: string[]; type: RegisterType; isPrivate: boolean};

/** An argument that a column can fill.  It has the same label and limits as in a form. */
export class Field {
  readonly steps: string[];
  readonly path: string;
  readonly label: string;
  readonly isPrivate: boolean;
  #draft: Draft;
  #scope: Scope;

  constructor(place: Place, scope: Scope, hasWrapper: boolean) {
    this.steps = place.steps;
    this.path = place.steps.join(".");
    this.isPrivate = place.isPrivate;
    this.#scope = scope;
    this.#draft =
      new Draft(place.type, undefined, {name: this.steps.at(-1), scope, path: this.steps});
    const groups = this.steps.map((_, at) => labelIn(scope, this.steps.slice(0, at + 1)))
      .slice(hasWrapper ? 1 : 0, -1);
    this.label = [...groups, this.#draft.label].join(": ");
  }

  /** A file may repeat the stored value of such a field, but the user may not change it. */
  get isFixed() {
    return this.#scope.verb === "update" && this.#draft.isFixed;
  }

  get isReference() {
    return !!this.#draft.declared.target;
  }

  /** Only such a field can get several columns. */
  get isText() {
    return this.#draft.isText;
  }

  /** Returns the sentence for a cell that does not fit. */
  describeLimits() {
    const {choices, kind, limits} = this.#draft;
    const labels = choices?.map((choice) => this.show(choice));
    if (labels) return t.forms.mustBe(this.label, formatList(labels, "disjunction"));
    if (kind === "list") return t.forms.mustBe(this.label, t.import.list);
    return (kind === "string" || kind === "text" ? t.import.mustHave : t.forms.mustBe)(this.label, limits);
  }

  /** Dates and numbers keep the spelling that is saved.  A time or an id would tell nothing. */
  show(value: unknown): string {
    const {kind, type} = this.#draft;
    if (this.#draft.choices) return labelChoice(this.#scope, this.steps, asText(value));
    const isTranslated = ["time", "organisation", "wallet"].includes(kind) && !!value;
    return (isTranslated && type.show?.(asText(value))) || asText(value);
  }

  getFrom(values: unknown) {
    return this.steps.reduce(memberOf, values);
  }
}

function listPlaces(parent: Place, scope: Scope): Place[] {
  if (takesFiles(parent.type) || (scope.verb && parent.steps[1] === REMOVE_FILES)) return [];
  if (parent.type.kind !== "object") return [parent];
  return orderParts(parent.type, scope, parent.steps).flatMap(([name, type]) => listPlaces({
    steps: [...parent.steps, name],
    type,
    isPrivate: parent.isPrivate || !!type.private,
  }, scope));
}

export function listFields(called: LedgerFunction) {
  const scope = scopeOf(called);
  const hasWrapper = scope.verb === "update" || findWrapper(called.parameters) !== undefined;
  return listPlaces({steps: [], type: called.parameters, isPrivate: false}, scope)
    .filter(({steps}) => scope.verb !== "update" || steps[0] !== REASON)
    .map((place) => new Field(place, scope, hasWrapper));
}
