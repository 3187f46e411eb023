// SPDX-License-Identifier: Apache-2.0
// Loads the pictures in the file columns of documents.
import {fileDetails, isFile} from "jotchain/file_values";
import {downloadFile} from "jotchain/files";
import type {Row, StoredFile} from "jotchain/types";
import {FETCH_SECONDS} from "../files/content";
import {findRasterType, readAsUrl} from "../files/pictures";
import {describeDownloadFailure, formatSize} from "../files/words";
import type {Column} from "../registers/columns";
import {client} from "../state/session";
import {t} from "../texts";
import {type Cell, findCause, makeGap, valueIn} from "./cells";

const PICTURE_BYTES_MAX = 10_000_000;
/** The page keeps all pictures in its memory until they are printed. */
const COLUMN_BYTES_MAX = 200_000_000;

async function readPicture(file: StoredFile, signal: AbortSignal): Promise<Cell> {
  if (!fileDetails(file)) return makeGap("erased");
  if (file.size > PICTURE_BYTES_MAX) return makeGap("large_picture");
  let bytes: Uint8Array;
  try {
    bytes = await downloadFile(client, file, {signal, retrySeconds: FETCH_SECONDS});
  } catch (error) {
    signal.throwIfAborted();
    return {kind: "gap", reason: describeDownloadFailure(error)};
  }
  const type = findRasterType(bytes);
  if (!type) return makeGap("no_picture");
  const text = await readAsUrl(new Blob([bytes as BlobPart], {type}));
  return Object.assign(new Image(), {src: text})
    .decode()
    .then(
      () => ({kind: "picture", text}),
      () => makeGap("no_picture"),
    );
}

/** Returns the cell of each row, by its key. */
export async function readPictures(
  rows: Row<unknown>[],
  column: Column,
  signal: AbortSignal,
): Promise<Map<string, Cell>> {
  const bytes = rows
    .map((row) => valueIn(row, column))
    .filter(isFile)
    .reduce((sum, {size}) => sum + (size > PICTURE_BYTES_MAX ? 0 : size), 0);
  if (bytes > COLUMN_BYTES_MAX)
    throw new Error(t.documents.tooManyPictures(formatSize(COLUMN_BYTES_MAX)));
  const cells = new Map<string, Cell>();
  for (const row of rows) {
    const [cause, file] = [findCause(row, column), valueIn(row, column)];
    const isGap = cause || !isFile(file);
    // oxlint-disable-next-line no-await-in-loop -- a browser has only six connections to a node
    cells.set(row.key, isGap ? makeGap(cause || "empty") : await readPicture(file, signal));
  }
  return cells;
}
