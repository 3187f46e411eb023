// SPDX-License-Identifier: Apache-2.0
// What the user has entered in a form, as a tree in the shape of its type.
import {signal} from "@preact/signals";
import {isSealed} from "jotchain";
import type {RegisterType} from "jotchain/api";
import {Attachment} from "../files/attachment";
import {describeLimits} from "../files/words";
import {findTarget, isEmptyList, orderParts} from "../registers/arguments";
import {hasSteps, listFirstStates, mayChange} from "../registers/rights";
import {NO_SCOPE, type Scope, labelIn, pathIn} from "../registers/scope";
import {
  findColumn, isAlwaysStored, isGivenNumber, isReplaced, isRequiredByCheck, isRetiredChoice,
  mayStayEmpty,
} from "../registers/served_columns";
import {
  UNKNOWN_TYPE, fileLimitsOf, isSealedType, isShownAsPrivate, isSimple,
} from "../registers/served_types";
import {typeOf} from "../registers/types";
import {findEntryFault} from "../registers/types/entry_limits";
import {
  type ValueType, describeLength, findLengthFault, } from "../registers/types/value_type";
import {describeCollection, memberOf} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en/register";
import {cleanText} from "../texts/unicode";

type Place = {
  name?: string; isOptional?: boolean; isPrivate?: boolean; scope?: Scope; path?: string[];
  label?: string;
};

let draftCount = 0;

export class Draft {
  id = `field-${++draftCount}`;
  readonly name: string;
  readonly scope: Scope;
  /** The names of the members from the top, without the indexes of lists. */
  readonly path: string[];
  readonly type: ValueType;
  readonly isOptional: boolean;
  readonly isPrivate: boolean;
  /** The initial value is private, and hidden or erased.  It stays unless the user enters one. */
  readonly isHidden: boolean;
  /** The user's rights do not cover this member of a record, or it changes only by steps. */
  readonly isFixed: boolean;
  readonly choices?: unknown[];
  readonly attachment?: Attachment;
  /** The collection whose keys the field suggests. */
  collection?: string;
  /** A text that keeps its form, because it is the key of a record. */
  storedKey?: string;

  /** The text of a field, or the JSON of a choice. */
  readonly text = signal("");
  /** The members of an object, or the items of a list. */
  readonly parts = signal<Draft[]>([]);
  /** Whether an object is given. */
  readonly isIncluded = signal(true);
  readonly error = signal("");

  #label?: string;
  #firstEntry?: string;

  constructor(readonly declared: RegisterType, readonly initial?: unknown, place: Place = {}) {
    this.name = place.name ?? "";
    this.#label = place.label;
    this.scope = place.scope ?? NO_SCOPE;
    this.path = place.path ?? (this.name ? [this.name] : []);
    this.type = typeOf(declared, this.name, this.scope);
    this.isOptional = !!place.isOptional && !this.#isRequiredByCheck();
    this.isPrivate = place.isPrivate || isShownAsPrivate(declared);
    this.isHidden = isSealedType(declared) &&
      (isSealed(initial) || isEmptyList(initial) || initial === null);
    this.isFixed = this.#lacksRight();
    this.choices = declared.choices?.filter((choice) => this.#isOffered(choice)) ??
      (declared.kind === "bool" ? [true, false] : undefined);
    if (isSimple(declared) && !this.isPrivate)
      this.collection = findTarget(this.name, declared, this.scope);
    if (declared.kind === "file") this.attachment = new Attachment(fileLimitsOf(declared), initial);
    this.#fill(this.isHidden ? undefined : initial ?? this.#default);
    this.#firstEntry = this.#entry;
  }

  /** A text with a fault has no value. */
  get #entry(): string {
    return JSON.stringify([this.text.value, this.value]);
  }

  /** Whether it has something that only the form knows.  A correction begins with stored values. */
  get isEntered(): boolean {
    return this.#entry !== this.#firstEntry || !!this.findUnsent() ||
      (this.scope.verb !== "update" && this.initial !== undefined);
  }

  get hasParts(): boolean {
    return this.kind === "object" || this.kind === "list";
  }

  /** Whether saving adds a value to the ledger that nobody can erase. */
  get hasPermanentEntry(): boolean {
    if (this.isPrivate || !this.isAsked || this.#isLeftOut) return false;
    if (this.hasParts) return this.parts.value.some((part) => part.hasPermanentEntry);
    return this.scope.verb !== "update" || this.isEntered;
  }

  get kind() {
    return this.choices ? "choice" : this.declared.kind === "any" ? "object" : this.declared.kind;
  }

  get label() {
    const {declared, scope, path} = this;
    const {target} = declared.items ?? declared;
    return this.#label ??
      (declared.title || labelIn(scope, path, target).trim() || t.forms.value);
  }

  /** The path as the description of the contract writes it. */
  get place() {
    return pathIn(this.scope, this.path);
  }

  get isNewKey() {
    return this.scope.verb === "create" &&
      describeCollection(this.scope.name).key.includes(this.place);
  }

  /**
   * The contract gives a running number unless the form begins with one, and lets nobody change a
   * member that was replaced.
   */
  get isAsked(): boolean {
    if (!this.scope.verb) return true;
    const {name} = this.scope;
    const isGiven = this.scope.verb === "create" && isGivenNumber(name, this.place) &&
      this.initial === undefined;
    return !isGiven && !isReplaced(name, this.place) && !this.isFixed;
  }

  #isRequiredByCheck(): boolean {
    const {verb, name} = this.scope;
    // An update keeps a number that is left out, so an empty field would not empty it.
    if (isGivenNumber(name, this.place)) return verb === "update" && this.initial !== undefined;
    if (findColumn(name, this.place)?.presence === "required_in_new_records")
      return verb === "create";
    if ((verb !== "create" && verb !== "update") || !isRequiredByCheck(name, this.place))
      return false;
    return verb === "create" || this.initial !== undefined || !mayStayEmpty(name, this.place);
  }

  #lacksRight(): boolean {
    const {scope: {verb, name: collection}, path: [argument, column]} = this;
    if (argument !== "record" || !column) return false;
    if (verb === "create") return hasSteps(collection, column);
    return verb === "update" && !mayChange(collection, column) &&
      !describeCollection(collection).key.includes(column);
  }

  /** The contract computes a value if there is none, such as today's date. */
  get hasComputedDefault() {
    return this.scope.verb === "create" && this.isOptional && this.#default === undefined &&
      isAlwaysStored(this.scope.name, this.place);
  }

  /** A record keeps its retired choice, but no other one gets it. */
  #isOffered(choice: unknown) {
    return !isRetiredChoice(this.scope.name, this.place, choice) ||
      (choice === this.initial && this.scope.verb !== "create");
  }

  get #default() {
    if (this.scope.verb !== "create" || !this.isOptional) return undefined;
    return findColumn(this.scope.name, this.place)?.default;
  }

  get isText() {
    return !this.choices && isSimple(this.declared) && !!this.type.isText;
  }

  get mayBeLeftOut() {
    return this.isOptional || this.isHidden;
  }

  get mayBeEmpty() {
    const isSized = this.kind === "list" || this.isText;
    return this.mayBeLeftOut || (isSized && !this.declared.min && !this.declared.target);
  }

  get isCheckbox() {
    return this.declared.kind === "bool" && this.choices?.length === 2 && !this.mayBeLeftOut;
  }

  /** The limits in words, for example "up to 32 characters". */
  get limits() {
    if (this.attachment) return describeLimits(this.attachment.limits);
    if (this.kind === "choice") return "";
    return this.kind === "list" ? describeLength(this.declared, t.forms.entries)
      : this.type.describeLimits();
  }

  /** The value for the action.  It is undefined for an argument that is left out. */
  get value(): unknown {
    if (this.isFixed) return this.scope.verb === "update" ? this.initial
      : this.initial ?? listFirstStates(this.scope.name).get(this.place);
    if (this.#isLeftOut) return this.isHidden || this.#wasEmpty ? this.initial : undefined;
    if (this.attachment) return this.attachment.value.value;
    const text = this.text.value;
    switch (this.kind) {
      case "choice": return text ? JSON.parse(text) : undefined;
      case "list": return this.parts.value.map((item) => item.value);
      case "object": return Object.fromEntries(this.parts.value
        .map(({name, value}) => [name, value]).filter(([, value]) => value !== undefined));
      default: return this.isText && (text === this.initial || text === this.storedKey) ? text
        : this.type.read(cleanText(text));
    }
  }

  addItem(value?: unknown) {
    const {name, isPrivate, scope, path} = this;
    const {items = UNKNOWN_TYPE} = this.declared;
    const item = new Draft(items, value, {name, isPrivate, scope, path});
    this.parts.value = [...this.parts.value, item];
    this.error.value = "";
    return item;
  }

  /** Shows each fault at its field, and focuses the first one.  Returns true if there is none. */
  validate() {
    const [first] = this.#markFaults();
    first?.focus();
    return !first;
  }

  showFault(sentence: string) {
    this.error.value = sentence;
    this.focus();
  }

  focus() {
    const element = document.getElementById(this.id);
    element?.focus();
    element?.closest(".field")?.scrollIntoView({block: "nearest"});
  }

  focusFirstField() {
    this.focus();
    this.parts.value.find(({isAsked}) => isAsked)?.focusFirstField();
  }

  /** Returns a field whose file is chosen, but not uploaded yet. */
  findUnsent(): Draft | undefined {
    if (this.#isLeftOut) return;
    if (this.attachment?.chosen.value) return this;
    return this.parts.value.map((part) => part.findUnsent()).find(Boolean);
  }

  /** Returns the part with this path of names and indexes. */
  find([step, ...rest]: string[]): Draft | undefined {
    if (step === undefined) return this;
    return this.parts.value
      .find(({name}, index) => step === (this.kind === "list" ? String(index) : name))?.find(rest);
  }

  #fill(value: unknown) {
    if (this.choices) {
      if (!this.#isOffered(value)) value = undefined;
      if (this.isCheckbox) value ??= false;
      if (this.choices.length === 1 && !this.mayBeLeftOut) value ??= this.choices[0];
      this.text.value = JSON.stringify(value) ?? "";
    } else if (this.kind === "object") {
      this.isIncluded.value = !this.mayBeLeftOut || value !== undefined;
      this.parts.value = orderParts(this.declared, this.scope, this.path).map(([name, type]) =>
        new Draft(type, memberOf(value, name), {name, path: [...this.path, name],
          scope: this.scope, isPrivate: this.isPrivate,
          isOptional: !this.declared.required?.includes(name)}));
    } else if (this.kind === "list") {
      if (Array.isArray(value)) value.forEach((item) => this.addItem(item));
      else if (!this.mayBeEmpty) this.addItem();
    } else if (typeof value === "string" || typeof value === "number") {
      this.text.value = this.type.edit?.(String(value)) ?? String(value);
    }
  }

  get #wasEmpty() {
    return this.initial === "" || isEmptyList(this.initial);
  }

  get #isEmpty() {
    if (this.attachment) return this.attachment.isEmpty;
    if (this.kind === "object") return !this.isIncluded.value;
    return this.kind === "list" ? !this.parts.value.length : !cleanText(this.text.value);
  }

  get #isLeftOut() {
    return this.mayBeLeftOut && this.#isEmpty;
  }

  #markFaults(): Draft[] {
    if (this.isFixed) return [];
    this.error.value = this.findFault();
    const inner = this.#isLeftOut ? [] : this.parts.value.flatMap((part) => part.#markFaults());
    return this.error.value ? [this, ...inner] : inner;
  }

  /** Returns a sentence or "", without looking at members and items. */
  findFault() {
    if (this.#isEmpty) return this.mayBeEmpty ? "" : t.forms.missing(this.label);
    if (this.kind === "object" || this.attachment) return "";
    if (this.choices)
      return [...this.choices, this.initial].some((one) => JSON.stringify(one) === this.text.value)
        ? "" : t.register.chooseFromList(this.label);
    const {value, label, limits} = this;
    if (this.kind === "list") return findLengthFault(this.declared, value, label, limits);
    const fault = this.type.findFault(value, label, limits);
    if (fault) return this.declared.target ? t.register.refersToNothing(label) : fault;
    // A stored value must not prevent the correction of another one.
    const isStored = value === this.initial && this.scope.verb !== "create";
    return isStored ? "" : findEntryFault(this.type, value, this);
  }
}
