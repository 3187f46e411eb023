// SPDX-License-Identifier: Apache-2.0
// Exports all data about a person as a ZIP file.  It has a page to read, the same as JSON, and the
// attached files.  It leaves the office, so it has no key of a file, and no erased value.
import {findDigests} from "jotchain/disclosures";
import {isObject} from "jotchain/encoding";
import {FILE_ROOT, fileDetails, isFile} from "jotchain/file_values";
import {downloadFile as fetchFile} from "jotchain/files";
import type {StoredFile, Version} from "jotchain/types";
import {type VNode, render} from "preact";
import {FETCH_SECONDS} from "../../files/content";
import {describeDownloadFailure} from "../../files/words";
import {ZIP_BYTES_MAX, ZIP_PARTS_MAX, writeZip} from "../../files/zip_writer";
import {joinColumns, listStoredDefaults} from "../../registers/served_columns";
import {applyStates} from "../../state/cells";
import {entriesOf} from "../../state/descriptions";
import {describeError} from "../../state/errors";
import {hasInbox} from "../../state/inbox";
import {mayRead, maySeeReads, network} from "../../state/network";
import {client} from "../../state/session";
import {language, t} from "../../texts";
import "../../texts/en/allowed";
import "../../texts/en/forms";
import "../../texts/en/inbox";
import {formatDay, formatTime, labelOf} from "../../texts/format";
import {downloadFile} from "../../ui/basics";
import {Reasons, nameActions} from "../authorship";
import {ColumnValue} from "../column_value";
import {isSame} from "../differences";
import {readRemaining} from "../erasure/fates";
import {VersionNotes} from "../findings";
import {type ReadLog, ReadTable, describeCoverage, requestReadsAbout} from "../reads";
import type {ReferenceSearch} from "../references";
import {Remarks, listGaps, listShown} from "./data_content";
import type {Withholding} from "./data_withholding";
import type {Related} from "./related";

type ShownVersion = {version: Version<unknown>; columns: ReturnType<typeof listShown>};
type Chapter = {record: Related; versions: ShownVersion[]};
/** The path of each file in the export, by its root. */
type Paths = Map<string, string>;

const STYLE =
  "body{font-family:sans-serif;max-width:50em;margin:2em auto}" +
  "th{text-align:left;vertical-align:top;padding-right:2em}td{white-space:pre-wrap}";

const nameRecord = ({collection, key}: Related): string => `${labelOf(collection)} ${key}`;

/** Whether a private value or reason that the nodes keep has not been revealed to the user. */
function hasUnreadValue({value, actions, fates = []}: Version<unknown>): boolean {
  const unread = findDigests([value, actions]);
  return fates.some(({digest, fate}) => fate === "kept" && unread.includes(digest));
}

const withoutReasons = (version: Version<unknown>): Version<unknown> => ({
  ...version,
  actions: version.actions?.map((one) => Object.assign({}, one, {reason: undefined})),
});

function findFiles(value: unknown): StoredFile[] {
  if (isFile(value)) return [value];
  return value && typeof value === "object" ? Object.values(value).flatMap(findFiles) : [];
}

function withoutKeys(value: unknown, paths: Paths): unknown {
  if (isFile(value)) {
    const {name, type, sha256} = fileDetails(value) ?? {};
    return {name, type, sha256, size: value.size, path: paths.get(value[FILE_ROOT])};
  }
  if (Array.isArray(value)) return value.map((item) => withoutKeys(item, paths));
  if (!isObject(value)) return value;
  return Object.fromEntries(
    entriesOf(value).map(([name, part]) => [name, withoutKeys(part, paths)]),
  );
}

/** An earlier version has only the values that differ from those of the next one. */
function VersionTable({
  record,
  versions,
  index,
  paths,
}: Chapter & {index: number; paths: Paths}): VNode {
  const {version, columns} = versions[index];
  const newer = versions[index - 1]?.columns ?? [];
  const rows = columns.filter(
    ({name, value}) => !isSame(value, newer.find((one) => one.name === name)?.value),
  );
  const link = (path?: string): VNode | null =>
    path ? (
      <>
        {" "}
        <a href={path}>{path}</a>
      </>
    ) : null;
  return (
    <>
      {index === 1 && <h3>{t.records.earlierValues}</h3>}
      <h4>
        {formatTime(version.iat)} · {nameActions(version)}
      </h4>
      <Reasons version={version} />
      <table>
        {rows.map((column) => (
          <tr>
            <th>{column.label}</th>
            <td>
              <ColumnValue column={column} value={column.value} isPlain />
              {index === 0 &&
                record.doubt !== "former" &&
                record.titles.has(column.name) &&
                ` (${record.titles.get(column.name)})`}
              {findFiles(column.value).map((file) => link(paths.get(file[FILE_ROOT])))}
            </td>
          </tr>
        ))}
      </table>
      <VersionNotes collection={record.collection} version={version} />
    </>
  );
}

class DataExport {
  /** A sentence for each thing that the export lacks. */
  readonly leftOut = new Set<string>();
  #chapters: Chapter[] = [];
  #parts = new Map<string, Uint8Array>();
  #paths: Paths = new Map();
  #tried = new Set<string>();
  #bytes = 0;
  #log?: ReadLog;

  constructor(
    readonly search: ReferenceSearch,
    readonly withholding: Withholding,
  ) {}

  async add(record: Related): Promise<void> {
    const {collection, key} = record;
    const all = await readRemaining(collection, key);
    // A deletion is about the one whom the record was about before it.
    const own = all.filter(({stored}, index) =>
      this.search.isAboutPerson(record, stored ?? all[index + 1]?.stored),
    );
    if (own.length < all.length) this.leftOut.add(t.records.versionsLeftOut(nameRecord(record)));
    if (own.some(hasUnreadValue) && !mayRead(collection))
      this.leftOut.add(t.allowed.hiddenTitle(labelOf(collection)));
    const defaults = Object.fromEntries(listStoredDefaults(collection));
    const versions = own.map((version) => {
      const joined = joinColumns(collection, applyStates(version.value, version));
      const value = isObject(joined) ? {...defaults, ...joined} : joined;
      return {
        version: this.withholding.keepsReasons(collection) ? version : withoutReasons(version),
        columns: listShown({collection, value}, this.search.collections).filter(({name}) =>
          this.withholding.keepsColumn(collection, name),
        ),
      };
    });
    this.#chapters.push({record, versions});
    const values = versions.flatMap(({columns}) => columns.map(({value}) => value));
    // oxlint-disable-next-line no-await-in-loop -- the limit depends on the files before it
    for (const file of findFiles(values)) await this.#addFile(file);
  }

  async addReads(records: Related[]): Promise<void> {
    try {
      if (maySeeReads()) this.#log = await requestReadsAbout(this.search.person, records);
      else this.leftOut.add(t.reads.notForYou);
    } catch (error) {
      this.leftOut.add(`${t.navigation.reads}: ${describeError(error)}`);
    }
  }

  write(title: string): Blob {
    const encoder = new TextEncoder();
    return writeZip(
      new Map([
        ["index.html", encoder.encode(this.#writePage(title))],
        ["data.json", encoder.encode(this.#writeJson())],
        ...this.#parts,
      ]),
    );
  }

  async #addFile(file: StoredFile): Promise<void> {
    const [root, name] = [file[FILE_ROOT], fileDetails(file)?.name];
    if (name === undefined || this.#tried.has(root)) return;
    this.#tried.add(root);
    if (this.#bytes + file.size > ZIP_BYTES_MAX || this.#parts.size >= ZIP_PARTS_MAX) {
      this.leftOut.add(`${name}: ${t.records.exportFull}`);
      return;
    }
    const safeName = name.slice(-60).replace(/[^\p{L}\p{N}.-]/gu, "_");
    const path = `files/${this.#parts.size + 1}-${safeName}`;
    try {
      this.#parts.set(path, await fetchFile(client, file, {retrySeconds: FETCH_SECONDS}));
      this.#paths.set(root, path);
      this.#bytes += file.size;
    } catch (error) {
      this.leftOut.add(`${name}: ${describeDownloadFailure(error)}`);
    }
  }

  #writePage(title: string): string {
    const page = document.implementation.createHTMLDocument(title);
    render(
      <>
        <h1>{title}</h1>
        <p>
          {network.value.name}, {formatDay(Date.now() / 1000)}
        </p>
        <h2>{t.records.leftOut}</h2>
        <ul>
          {[...this.leftOut].map((sentence) => (
            <li>{sentence}</li>
          ))}
        </ul>
        {this.#chapters.map((chapter) => (
          <section>
            <h2>
              {nameRecord(chapter.record)}
              <Remarks record={chapter.record} />
            </h2>
            {chapter.versions.map((_, index) => (
              <VersionTable {...chapter} index={index} paths={this.#paths} />
            ))}
          </section>
        ))}
        {this.#log && (
          <section>
            <h2>{t.reads.ofData}</h2>
            <ReadTable log={this.#log} isPlain />
            <p>{describeCoverage(this.#log)}</p>
          </section>
        )}
      </>,
      page.body,
    );
    const html = page.head.innerHTML + page.body.outerHTML;
    render(null, page.body);
    return `<!doctype html><html lang="${language.value}"><meta charset="utf-8"><style>${STYLE}</style>${html}\n`;
  }

  #writeJson(): string {
    const writeVersion = ({
      version: {iat, height, value, actions},
      columns,
    }: ShownVersion): object => ({
      time: new Date(iat * 1000),
      block: height,
      actions,
      value:
        value === undefined
          ? null
          : Object.fromEntries(
              columns.map((one) => [one.name, withoutKeys(one.value, this.#paths)]),
            ),
    });
    const records = this.#chapters.map(({record: {collection, key}, versions}) => {
      const [newest, ...earlier] = versions.map(writeVersion);
      return {collection, key, ...newest, earlier};
    });
    const file = {
      network: network.value.name,
      about: this.search.person,
      exported: new Date(),
      records,
      reads: this.#log?.reads.map((read) =>
        Object.assign({}, read, {
          time: new Date(read.time * 1000),
          last_time: new Date(read.last_time * 1000),
        }),
      ),
      reads_notice: this.#log && describeCoverage(this.#log),
      left_out: [...this.leftOut],
    };
    return JSON.stringify(file, null, 2) + "\n";
  }
}

/** `chosen` are the records of the search that the user takes for those of the person. */
export async function exportData(
  title: string,
  search: ReferenceSearch,
  chosen: Related[],
  withholding: Withholding,
): Promise<void> {
  const data = new DataExport(search, withholding);
  const records = chosen.filter(withholding.keepsRecord);
  for (const sentence of withholding.describe(chosen, search.collections))
    data.leftOut.add(sentence);
  const others = search.found.size - chosen.length;
  if (others > 0) data.leftOut.add(t.records.othersLeftOut(others));
  for (const gap of [...listGaps(search), t.records.notSearched]) data.leftOut.add(gap);
  if (hasInbox()) data.leftOut.add(t.inbox.notIncluded);
  // oxlint-disable-next-line no-await-in-loop -- thousands of requests at once would flood the node
  for (const record of records) await data.add(record);
  await data.addReads(records);
  downloadFile(`${search.person.collection}-${search.person.key}.zip`, data.write(title));
}
