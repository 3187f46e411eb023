// SPDX-License-Identifier: Apache-2.0
// What a declared certificate shows, in words.  The paper and the check page must agree, so this
// uses only the contract, and nothing of the application.
import {partOf, textsIn} from "jotchain/certificate_kinds.js";
import {isObject} from "jotchain/encoding.js";
import {findCountedRows} from "jotchain/shown_formulas.js";
import {kindOfRows, resolveShown} from "jotchain/shown_values.js";
import type {CertificateKind, CertifiedContent, LinkedRows, ShownMember} from "jotchain/types";
import {
  type Place,
  findLabel,
  inWords,
  itemOf,
  memberOf,
  plainSchemaOf,
  propertiesOf,
} from "../registers/places";
import {formatDateIn, formatDecimalIn, formatInstantIn} from "../texts/locale_spelling";

export type Language = {
  code: string;
  locale: string;
  yes: string;
  no: string;
  validUntil: string;
  counted: string;
};
export type Shown = Pick<
  CertifiedContent,
  "record" | "members" | "values" | "rows" | "derived" | "expires"
>;
/** A row has a text, or files, or a table whose first line is its head. */
export type ShownRow = {
  label: string;
  text?: string;
  files?: {name: string; sha256: string}[];
  table?: string[][];
  /** The table has linked rows, and takes the whole width. */
  isLinked?: boolean;
};

const PLACEHOLDER = /\{(\w+)\}/g;

/** The beginning of the id, by which a list finds a certificate. */
export const numberOf = (id: string): string => id.replace("urn:uuid:", "").slice(0, 8);

const isFile = ({schema}: Place): boolean => propertiesOf(schema).has("@file");

const isReference = ({schema}: ShownMember): boolean =>
  textsIn([partOf(schema, "format")]).some((format) => format.startsWith("ref:"));

const placeOf = ({collection, name, schema}: ShownMember): Place => ({
  path: `${collection}.${name}`,
  schema,
});

export class CertificateWording {
  constructor(
    private kind: CertificateKind,
    private language: Language,
  ) {}

  get title(): string {
    return this.findLabel(`singular:${this.kind.issued}`) ?? this.kind.title;
  }

  /** Names the certified record, as in "Calibration C1". */
  nameRecord(key: string): string {
    return `${this.labelRecord(this.kind.collection)} ${key}`;
  }

  /** Returns the title of the record if the certificate shows all its parts, and they are no key. */
  nameHolder({record, members, values}: Shown): string {
    const shown = members.map((path) => ({...resolveShown(this.kind, path), value: values[path]}));
    const keys = textsIn(partOf(this.kind.contract, "collections", this.kind.collection, "key"));
    const writePart = (name: string): string => {
      const part = shown.find((one) =>
        one.via
          ? one.via.name === name && this.isTitle(one)
          : one.name === name && !isReference(one),
      );
      return part && !keys.includes(name) ? this.write(placeOf(part), part.value) : "";
    };
    const pattern = this.findTitle(this.kind.collection);
    const names = [...pattern.matchAll(PLACEHOLDER)].map(([, name]) => name);
    // Otherwise nothing on the paper would tell two namesakes apart.
    const showsKey = keys.every((key) => shown.some(({name, via}) => !via && name === key));
    return showsKey && names.length > 0 && names.every(writePart)
      ? pattern.replace(PLACEHOLDER, (_, name: string) => writePart(name))
      : this.nameRecord(record);
  }

  listRows({members, values, rows, derived = {}, expires}: Shown): ShownRow[] {
    const columns = members.map((path) => resolveShown(this.kind, path));
    const labels = this.labelColumns(columns);
    const own = members.flatMap((path, at): ShownRow[] =>
      Object.hasOwn(values, path)
        ? [{label: labels[at], ...this.describe(placeOf(columns[at]), values[path])}]
        : [],
    );
    const {validUntil, locale} = this.language;
    if (expires && !columns.some(({name, via}) => !via && name === this.kind.until))
      own.push({label: validUntil, text: formatDateIn(locale, expires)});
    const results = Object.entries(derived).map(([name, value]) => ({
      label: this.label(placeOf(resolveShown(this.kind, name))),
      text: typeof value === "string" ? formatDecimalIn(this.language.locale, value) : `${value}`,
    }));
    return rows ? [...own, this.describeLinked(rows, values[rows.collection]), ...results] : own;
  }

  private describeLinked(rows: LinkedRows, shown: unknown): ShownRow {
    const resolve = (path: string): ShownMember => resolveShown(kindOfRows(this.kind, rows), path);
    const isFallback = (path: string): boolean => textsIn(rows.fallbacks).includes(path);
    const paths = rows.members.filter((path) => !isFallback(path));
    const columns = paths.map(resolve);
    const writeCell = (row: unknown, path: string): string => {
      const next = rows.members[rows.members.indexOf(path) + 1];
      const shownPath = partOf(row, path) === undefined && isFallback(next) ? next : path;
      return this.write(placeOf(resolve(shownPath)), partOf(row, shownPath));
    };
    const writeCells = (row: unknown): string[] => paths.map((path) => writeCell(row, path));
    const all = [shown].flat();
    const table = [this.labelColumns(columns), ...all.map(writeCells)];
    const counted = findCountedRows(rows, all);
    if (counted?.includes(false))
      for (const [at, line] of table.entries())
        line.push(at === 0 ? this.language.counted : counted[at - 1] ? "✓" : "–");
    return {
      label: this.findLabel(rows.collection) ?? inWords(rows.collection),
      table,
      isLinked: true,
    };
  }

  private findTitle(collection: string): string {
    return textsIn([partOf(this.kind.contract, "collections", collection, "title")]).join();
  }

  /** Whether the column is the whole title of its record. */
  private isTitle({collection, name}: ShownMember): boolean {
    return this.findTitle(collection) === `{${name}}`;
  }

  private labelRecord(collection: string): string {
    const [singular = collection] = textsIn([
      partOf(this.kind.contract, "collections", collection, "singular"),
    ]);
    return this.findLabel(`singular:${collection}`) ?? inWords(singular);
  }

  /**
   * A column behind a reference names its table only if its own label is ambiguous.  If two
   * references lead to that table, it names its reference instead.  An ambiguous title gets the
   * label of its reference alone, and that reference then gets the label of its key.
   */
  private labelColumns(columns: ShownMember[]): string[] {
    const own = columns.map((one) => this.label(placeOf(one)));
    const listNamesakes = (at: number): ShownMember[] =>
      columns.filter((_, other) => other !== at && own[other] === own[at]);
    const titles = columns.filter(
      (one, at) => one.via && this.isTitle(one) && listNamesakes(at).length > 0,
    );
    return columns.map((column, at) => {
      const {collection, name, via} = column;
      const target = !via && titles.find((one) => one.via!.name === name)?.collection;
      if (target) {
        const [key] = textsIn(partOf(this.kind.contract, "collections", target, "key"));
        return this.label({path: `${target}.${key}`, schema: undefined});
      }
      if (titles.includes(column)) return this.label(placeOf(via!));
      const namesakes = listNamesakes(at);
      if (!via || namesakes.length === 0) return own[at];
      const sharesTable = namesakes.some((one) => one.collection === collection);
      return `${sharesTable ? this.label(placeOf(via)) : this.labelRecord(collection)}: ${own[at]}`;
    });
  }

  private findLabel(name: string): string | undefined {
    return findLabel(this.kind.contract, this.language.code, name);
  }

  private label({path}: Place): string {
    return this.findLabel(path) ?? inWords(path.split(".").at(-1)!);
  }

  /** Returns the names of the members of some objects, in the order of the source. */
  private listNames({path}: Place, objects: object[]): string[] {
    const [collection, ...outer] = path.split(".");
    const order = textsIn(partOf(this.kind.contract, "collections", collection, "order"));
    const rank = (name: string): number => order.indexOf([...outer, name].join("."));
    return [...new Set(objects.flatMap(Object.keys))].sort((a, b) => rank(a) - rank(b));
  }

  private describe(place: Place, value: unknown): Omit<ShownRow, "label"> {
    const item = itemOf(place);
    const objects = [value].flat().filter(isObject);
    if (isFile(place) || isFile(item))
      return {files: objects.map(({name, sha256}) => ({name: `${name}`, sha256: `${sha256}`}))};
    if (!Array.isArray(value) || objects.length === 0) return {text: this.write(place, value)};
    const names = this.listNames(place, objects);
    return {
      table: [
        names.map((name) => this.label(memberOf(item, name))),
        ...objects.map((one) => names.map((name) => this.write(memberOf(item, name), one[name]))),
      ],
    };
  }

  private write(place: Place, value: unknown): string {
    const {locale, yes, no} = this.language;
    if (Array.isArray(value)) return value.map((one) => this.write(itemOf(place), one)).join("; ");
    if (isObject(value))
      return this.listNames(place, [value])
        .map(
          (name) =>
            `${this.label(memberOf(place, name))}: ${this.write(memberOf(place, name), value[name])}`,
        )
        .join(", ");
    if (typeof value === "boolean") return value ? yes : no;
    if (typeof value !== "string") return typeof value === "number" ? String(value) : "";
    const [format = ""] = textsIn([partOf(plainSchemaOf(place.schema), "format")]);
    if (format === "date") return formatDateIn(locale, value);
    if (format === "instant") return formatInstantIn(locale, value, "UTC");
    if (format.startsWith("decimal:")) return formatDecimalIn(locale, value);
    return this.findLabel(`${place.path}=${value}`) ?? value;
  }
}
