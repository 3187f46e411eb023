// SPDX-License-Identifier: Apache-2.0
// What the user has entered in a form, as a tree in the shape of the schema.
import {signal} from "@preact/signals";
import {isSealed} from "jotchain";
import {fileLimits} from "jotchain/file_values";
import type {Json, Schema} from "jotchain/types";
import {Attachment} from "../files/attachment";
import {describeLimits} from "../files/words";
import {
  findTarget, formatOf, isDate, isEmptyList, isPrivate, isShownAsPrivate, memberOf, orderMembers,
  plainSchema,
} from "../registers/schema";
import {NO_SCOPE, type Scope, labelIn, pathIn} from "../registers/scope";
import {describeCollection, itemsOf} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en_register";
import {formatNumber} from "../texts/format";
import {
  formatDate, formatDecimal, isExistingDay, looksLikeDate, parseDate, parseDecimal,
} from "../texts/spelling";
import {cleanText} from "../texts/unicode";

type Place = {
  name?: string; isOptional?: boolean; isPrivate?: boolean; scope?: Scope; path?: string[];
};

let draftCount = 0;

export class Draft {
  readonly id = `field-${++draftCount}`;
  readonly name: string;
  readonly scope: Scope;
  /** The names of the members from the top, without the indexes of lists. */
  readonly path: string[];
  /** For a private argument, this is the schema of its plain value. */
  readonly schema: Schema;
  readonly isOptional: boolean;
  readonly isPrivate: boolean;
  /** The initial value is private, and hidden or erased.  It stays unless the user enters one. */
  readonly isHidden: boolean;
  readonly choices?: Json[];
  readonly attachment?: Attachment;
  /** The collection whose keys the field suggests. */
  collection?: string;
  /** A text that keeps its form, because it is the key of a record. */
  storedKey?: string;
  /** The ID of which the user knows that it looks like another one. */
  warnedOf?: string;

  /** The text of a field, or the JSON of a choice. */
  readonly text = signal("");
  /** The members of an object, or the items of a list. */
  readonly parts = signal<Draft[]>([]);
  /** Whether an object is given. */
  readonly isIncluded = signal(true);
  readonly error = signal("");

  constructor(declared: Schema, readonly initial?: unknown, place: Place = {}) {
    this.schema = plainSchema(declared);
    this.name = place.name ?? "";
    this.scope = place.scope ?? NO_SCOPE;
    this.path = place.path ?? (this.name ? [this.name] : []);
    this.isOptional = !!place.isOptional;
    this.isPrivate = place.isPrivate || isShownAsPrivate(declared);
    this.isHidden = isPrivate(declared) &&
      (isSealed(initial) || isEmptyList(initial) || initial === null);
    this.choices = this.schema.const !== undefined ? [this.schema.const]
      : this.schema.enum ?? (this.schema.type === "boolean" ? [true, false] : undefined);
    if (this.schema.type === "string" && !this.isPrivate)
      this.collection = findTarget(this.name, this.schema, this.scope);
    const limits = fileLimits(declared);
    if (limits) this.attachment = new Attachment(limits, initial);
    this.#fill(this.isHidden ? undefined : initial ?? this.#default);
  }

  get kind() {
    return this.attachment ? "file" : this.choices ? "choice" : this.schema.type ?? "object";
  }

  get label() {
    const {schema, scope, path} = this;
    const {target} = formatOf(schema.items ?? schema);
    return String(schema.title || labelIn(scope, path, target).trim() || t.forms.value);
  }

  /** The path as the description of the contract writes it. */
  get place() {
    return pathIn(this.scope, this.path);
  }

  get isNewKey() {
    return this.scope.verb === "create" &&
      describeCollection(this.scope.name).key.includes(this.place);
  }

  /** The contract computes a value if there is none, such as today's date. */
  get hasComputedDefault() {
    const needed = itemsOf(memberOf(describeCollection(this.scope.name).schema, "required"));
    return this.scope.verb === "create" && this.isOptional && this.#default === undefined &&
      needed.includes(this.place);
  }

  get #default() {
    if (this.scope.verb !== "create" || !this.isOptional) return undefined;
    return describeCollection(this.scope.name).defaults.get(this.place);
  }

  get decimals() {
    return formatOf(this.schema).decimals;
  }

  /** Only a declared date has the local spelling.  Any other one is a text to the contract. */
  get isLocalDate() {
    return formatOf(this.schema).isDate;
  }

  get mayBeLeftOut() {
    return this.isOptional || this.isHidden;
  }

  get mayBeEmpty() {
    const isSized =
      this.kind === "array" || (this.kind === "string" && !this.isDate && !this.decimals);
    return this.mayBeLeftOut || (isSized && !this.#range[0] && !formatOf(this.schema).target);
  }

  get isCheckbox() {
    return this.schema.type === "boolean" && this.choices?.length === 2 && !this.mayBeLeftOut;
  }

  get isDate() {
    return isDate(this.name, this.schema, this.scope);
  }

  /** The limits in words, for example "up to 32 characters". */
  get limits() {
    if (this.attachment) return describeLimits(this.attachment.limits);
    if (this.kind === "choice") return "";
    if (this.isLocalDate) return t.register.date(formatDate("2027-12-31"));
    if (this.isDate) return t.forms.date;
    if (this.decimals)
      return t.register.decimal(this.decimals,
        formatDecimal(`12.${"5".padEnd(this.decimals, "0")}`));
    const [min, max] = this.#range;
    if (this.kind === "integer") return t.forms.number(describeRange(min, max));
    const range = describeRange(min === max || (min ?? 0) > 1 ? min : undefined, max);
    return range && (this.kind === "array" ? t.forms.entries(range) : t.forms.characters(range));
  }

  /** The value for the action.  It is undefined for an argument that is left out. */
  get value(): unknown {
    if (this.#isLeftOut) return this.isHidden || this.#wasEmpty ? this.initial : undefined;
    if (this.attachment) return this.attachment.value.value;
    const text = this.text.value;
    if (this.isLocalDate) return parseDate(cleanText(text));
    if (this.decimals) return parseDecimal(cleanText(text), this.decimals);
    switch (this.kind) {
      case "choice": return text ? JSON.parse(text) : undefined;
      case "integer": return /^-?\d+$/.test(cleanText(text)) ? Number(cleanText(text)) : undefined;
      case "array": return this.parts.value.map((item) => item.value);
      case "object": return Object.fromEntries(this.parts.value
        .map(({name, value}) => [name, value]).filter(([, value]) => value !== undefined));
      default: return text === this.initial || text === this.storedKey ? text : cleanText(text);
    }
  }

  addItem(value?: unknown) {
    const {name, isPrivate, scope, path} = this;
    const item = new Draft(this.schema.items ?? {}, value, {name, isPrivate, scope, path});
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
    this.parts.value.at(0)?.focusFirstField();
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
      .find(({name}, index) => step === (this.kind === "array" ? String(index) : name))?.find(rest);
  }

  #fill(value: unknown) {
    if (this.choices) {
      if (this.isCheckbox) value ??= false;
      if (this.choices.length === 1 && !this.mayBeLeftOut) value ??= this.choices[0];
      this.text.value = JSON.stringify(value) ?? "";
    } else if (this.kind === "object") {
      this.isIncluded.value = !this.mayBeLeftOut || value !== undefined;
      this.parts.value = orderMembers(this.schema, this.scope, this.path).map(([name, schema]) =>
        new Draft(schema, memberOf(value, name), {name, path: [...this.path, name],
          scope: this.scope, isPrivate: this.isPrivate,
          isOptional: !this.schema.required?.includes(name)}));
    } else if (this.kind === "array") {
      if (Array.isArray(value)) value.forEach((item) => this.addItem(item));
      else if (!this.mayBeEmpty) this.addItem();
    } else if (typeof value === "string" || typeof value === "number") {
      this.text.value = this.isLocalDate ? formatDate(String(value))
        : this.decimals ? formatDecimal(String(value), false) : String(value);
    }
  }

  get #range() {
    const {minimum, minLength, minItems, maximum, maxLength, maxItems} = this.schema;
    return [minimum ?? minLength ?? minItems, maximum ?? maxLength ?? maxItems]
      .map((limit) => Math.abs(limit ?? Infinity) < Number.MAX_SAFE_INTEGER ? limit : undefined);
  }

  get #wasEmpty() {
    return this.initial === "" || isEmptyList(this.initial);
  }

  get #isEmpty() {
    if (this.attachment) return this.attachment.isEmpty;
    if (this.kind === "object") return !this.isIncluded.value;
    return this.kind === "array" ? !this.parts.value.length : !cleanText(this.text.value);
  }

  get #isLeftOut() {
    return this.mayBeLeftOut && this.#isEmpty;
  }

  #markFaults(): Draft[] {
    this.error.value = this.findFault();
    const inner = this.#isLeftOut ? [] : this.parts.value.flatMap((part) => part.#markFaults());
    return this.error.value ? [this, ...inner] : inner;
  }

  /** Returns a sentence or "", without looking at members and items. */
  findFault() {
    if (this.#isEmpty) return this.mayBeEmpty ? "" : t.forms.missing(this.label);
    if (this.kind === "choice" || this.kind === "object" || this.attachment) return "";
    const {value, label, limits} = this;
    const [min = -Infinity, max = Infinity] = this.#range;
    const fits = (size: number) => Number.isSafeInteger(size) && size >= min && size <= max;
    if (this.isDate && !looksLikeDate(String(value))) return t.forms.mustBe(label, limits);
    if (this.isDate) return isExistingDay(String(value)) ? "" : t.forms.noSuchDay(label);
    if (this.decimals) return value === undefined ? t.forms.mustBe(label, limits) : "";
    if (this.kind === "integer") return fits(Number(value)) ? "" : t.forms.mustBe(label, limits);
    const size = [...value as Iterable<unknown>].length;
    if (formatOf(this.schema).target && !fits(size)) return t.register.refersToNothing(label);
    return fits(size) ? "" : t.forms.mustHave(label, limits, size);
  }
}

/** A limit of four digits may be a year. */
const formatLimit = (limit: number): string =>
  Math.abs(limit) < 10_000 ? String(limit) : formatNumber(limit);

function describeRange(min?: number, max?: number) {
  if (min === undefined) return max === undefined ? "" : t.forms.atMost(formatLimit(max));
  if (max === undefined) return t.forms.atLeast(formatLimit(min));
  return min === max ? t.forms.exactly(formatLimit(min))
    : t.forms.between(formatLimit(min), formatLimit(max));
}
