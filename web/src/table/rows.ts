// SPDX-License-Identifier: Apache-2.0
// Loads those rows of a list that are on the screen or near it, and keeps them current.
import {computed, signal} from "@preact/signals";
import {NetworkError} from "jotchain/errors";
import type {Row} from "jotchain/types";
import type {TitledRow} from "../records/columns";
import {type Topic, keepRunning, markOffline} from "../state/events";
import {listRecords} from "../state/records";
import {type Group, readGroups} from "./groups";
import type {ShownList} from "./shown_list";

/** Browsers lay out nothing higher than about 17 million pixels. */
export const ROWS_MAX = 300_000;
const CHUNK_ROWS = 50;
const CHUNKS_KEPT = 40;
const PAGE_ROWS_MAX = 1000;

/** The rows of one group, or all rows of a list without groups. */
export type Section = {
  id: string;
  group?: Group;
  isOpen: boolean;
  /** The line of its first row, and the number of its lines.  Its heading is the line above. */
  first: number;
  count: number;
};
type Chunk = {section: string; offset: number; rows: TitledRow[]};
export type LoadedRows = {
  list: ShownList;
  total: number;
  groups?: Group[];
  chunks: Map<string, Chunk>;
  /** All of it includes the block at this height. */
  height: number;
  /** The number of records whose computed members follow an earlier formula. */
  outdated: number;
  /** The number of records that are left out, because a filter lacks a value that is not erased. */
  undecided: number;
  /** The number of records that are left out only because of erased values. */
  erased: number;
};
/** The first and the last line. */
export type Span = [number, number];

const FIRST_LINES: Span[] = [[0, CHUNK_ROWS - 1]];

function placeSections(total: number, groups: Group[] | undefined, closed: Set<string>): Section[] {
  if (!groups) return [{id: "", isOpen: true, first: 0, count: Math.min(total, ROWS_MAX)}];
  let line = 0;
  return groups.map((group) => {
    const id = JSON.stringify(group.value);
    const [first, isOpen] = [line + 1, !closed.has(id)];
    const count = isOpen ? Math.max(0, Math.min(group.count, ROWS_MAX - first)) : 0;
    line = first + count;
    return {id, group, isOpen, first, count};
  });
}

const nameChunk = ({id}: Section, offset: number): string =>
  `${Math.floor(offset / CHUNK_ROWS)} ${id}`;

/** Returns the section and the offset of each chunk that has one of these lines, by its name. */
function listChunks(sections: Section[], spans: Span[]): Map<string, [Section, number]> {
  const chunks = new Map<string, [Section, number]>();
  for (const [from, to] of spans) {
    for (const section of sections) {
      const begin = Math.max(0, from - section.first);
      const end = Math.min(section.count, to + 1 - section.first);
      for (let at = begin - (begin % CHUNK_ROWS); begin < end && at < end; at += CHUNK_ROWS)
        chunks.set(nameChunk(section, at), [section, at]);
    }
  }
  return chunks;
}

type Part = {
  records: Row<unknown>[];
  total: number;
  height: number;
  outdated?: number;
  undecided?: number;
  undecided_erased?: number;
};

async function readPart(
  list: ShownList,
  section: Section,
  offset: number,
  limit: number,
  signal?: AbortSignal,
): Promise<Part> {
  const {collection, options} = list;
  const {
    records,
    total = 0,
    ...page
  } = await listRecords(collection, {
    ...options,
    where: section.group?.where ?? options.where,
    offset,
    limit,
    signal,
  });
  const count = records.length;
  // A page also ends at a number of bytes.
  if (count > 0 && count < limit && offset + count < total)
    records.push(...(await readPart(list, section, offset + count, limit - count, signal)).records);
  return {...page, records, total};
}

export class Rows {
  /** It stays while another search or order loads. */
  readonly loaded = signal<LoadedRows | undefined>(undefined);
  readonly error = signal<unknown>(undefined);
  /** The ids of the groups that show only their heading. */
  readonly closed = signal(new Set<string>());
  readonly sections = computed(() =>
    placeSections(this.loaded.value?.total ?? 0, this.loaded.value?.groups, this.closed.value),
  );
  #spans = FIRST_LINES;
  #loadMissing?: () => Promise<void>;

  /** Loads the list, and again after each event of a topic.  The result ends this. */
  follow(list: ShownList, topics: Topic[]): () => void {
    const controller = new AbortController();
    let [isStale, isRunning] = [true, false];
    const run = (this.#loadMissing = async (): Promise<void> => {
      if (isRunning) return;
      isRunning = true;
      try {
        while (isStale || this.#lacksChunk()) {
          const kept = isStale ? undefined : this.loaded.peek();
          isStale = false;
          const loaded = await this.#load(list, kept, controller.signal);
          controller.signal.throwIfAborted();
          [this.loaded.value, this.error.value] = [loaded, undefined];
        }
      } catch (error) {
        isStale = true;
        if (!controller.signal.aborted) this.#fail(list, error);
      }
      isRunning = false;
    });
    const stop = keepRunning(topics, () => {
      isStale = true;
      return run();
    });
    return () => {
      stop();
      controller.abort();
      this.#loadMissing = undefined;
    };
  }

  rewind(): void {
    this.#spans = FIRST_LINES;
    this.closed.value = new Set();
  }

  /** Says which lines are needed from now on. */
  want(spans: Span[]): void {
    this.#spans = spans;
    if (this.#lacksChunk()) void this.#loadMissing?.();
  }

  toggleGroup(id: string): void {
    const closed = new Set(this.closed.value);
    if (!closed.delete(id)) closed.add(id);
    this.closed.value = closed;
  }

  /** Returns up to `count` rows from this line on.  Those that are loaded are not read again. */
  async read(line: number, count: number): Promise<TitledRow[]> {
    const {list, chunks} = this.loaded.value!;
    const rows: TitledRow[] = [];
    for (const section of this.sections.value) {
      for (let at = Math.max(0, line - section.first); at < section.count && rows.length < count;) {
        const limit = Math.min(count - rows.length, section.count - at, PAGE_ROWS_MAX);
        const found =
          chunks.get(nameChunk(section, at))?.rows.slice(at % CHUNK_ROWS) ??
          (await list.extend(
            (await readPart(list, section, at, limit)).records,
            new AbortController().signal,
          ));
        rows.push(...found.slice(0, limit));
        at += found.length || Infinity;
      }
    }
    return rows;
  }

  #lacksChunk(): boolean {
    const loaded = this.loaded.peek();
    return (
      !!loaded &&
      [...listChunks(this.sections.peek(), this.#spans).keys()].some(
        (name) => !loaded.chunks.has(name),
      )
    );
  }

  #fail(list: ShownList, error: unknown): void {
    const isShown = this.loaded.peek()?.list === list;
    if (error instanceof NetworkError) markOffline();
    if (!isShown) this.loaded.value = undefined;
    if (!isShown || !(error instanceof NetworkError)) this.error.value = error;
  }

  /** Adds the chunks that `kept` lacks.  Without `kept`, it counts the rows again. */
  async #load(
    list: ShownList,
    kept: LoadedRows | undefined,
    signal: AbortSignal,
  ): Promise<LoadedRows> {
    const grouped = !kept && list.group ? await readGroups(list, signal) : undefined;
    const groups = (kept ?? grouped)?.groups;
    const sections = placeSections(kept?.total ?? ROWS_MAX, groups, this.closed.peek());
    const wanted = listChunks(sections, this.#spans);
    const missing = [...wanted].filter(([name]) => !kept?.chunks.has(name));
    const parts = await Promise.all(
      missing.map(([, [section, at]]) => readPart(list, section, at, CHUNK_ROWS, signal)),
    );
    const rows = await list.extend(
      parts.flatMap(({records}) => records),
      signal,
    );
    const chunks = new Map(
      [...(kept?.chunks ?? [])].filter(
        ([name], index, all) => wanted.has(name) || index >= all.length - CHUNKS_KEPT,
      ),
    );
    missing.forEach(([name, [{id}, offset]], index) =>
      chunks.set(name, {section: id, offset, rows: rows.splice(0, parts[index].records.length)}),
    );
    const {undecided = 0, undecided_erased: erased = 0} = grouped ?? parts.at(0) ?? {};
    return kept
      ? {...kept, chunks}
      : {
          list,
          groups,
          chunks,
          total: grouped?.count ?? parts.at(0)?.total ?? 0,
          outdated: parts.at(0)?.outdated ?? 0,
          undecided: undecided - erased,
          erased,
          height: Math.min(grouped?.height ?? Infinity, ...parts.map(({height}) => height)),
        };
  }
}
