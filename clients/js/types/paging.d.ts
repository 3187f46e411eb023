import type { ListOptions, Page, Row } from "./types.js";
export type ReadPage<V> = (options: ListOptions) => Promise<Page & {
    records: Row<V>[];
    total?: number;
}>;
/**
 * Yields each record once.  A change can move a record to a page that was read already.  The order
 * of the keys then finds it, because keys never move.
 * @template V
 * @param {ReadPage<V>} readPage @param {ListOptions} options @returns {AsyncGenerator<Row<V>>}
 */
export declare function iterateRecords<V>(readPage: ReadPage<V>, options: ListOptions): AsyncGenerator<Row<V>>;
