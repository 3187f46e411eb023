// SPDX-License-Identifier: Apache-2.0
// The files of a folder that the user has dropped or chosen, also those in its subfolders.
import {t} from "../../texts";
import "../../texts/en/transfer";
import {formatNumber} from "../../texts/format";
import {compareTexts} from "../../texts/unicode";

const FILES_MAX = 5000;

/** Systems and office programs make these by themselves. */
const isHidden = (name: string): boolean => /^(\.|~\$|(thumbs\.db|desktop\.ini)$)/i.test(name);

function checkCount(count: number): void {
  if (count > FILES_MAX) throw new Error(t.folder.tooMany(formatNumber(FILES_MAX)));
}

export function selectFiles(all: Iterable<File>): File[] {
  const files = [...all].filter(
    ({name, webkitRelativePath: path}) => ![name, ...path.split("/").slice(1)].some(isHidden),
  );
  checkCount(files.length);
  if (files.length === 0) throw new Error(t.folder.empty);
  return files.toSorted((a, b) => compareTexts(a.name, b.name));
}

/** A browser returns only some entries at a time. */
async function readEntries(reader: FileSystemDirectoryReader): Promise<FileSystemEntry[]> {
  const some = await new Promise<FileSystemEntry[]>(reader.readEntries.bind(reader));
  return some.length > 0 ? [...some, ...(await readEntries(reader))] : [];
}

/** It must be called while the event is handled. */
export async function readDropped({items}: DataTransfer): Promise<File[]> {
  const open = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  const files: FileSystemFileEntry[] = [];
  for (const entry of open) {
    if (entry.isFile) checkCount(files.push(entry as FileSystemFileEntry));
    else
      // oxlint-disable-next-line no-await-in-loop -- the limit must end a huge folder early
      for (const inner of await readEntries((entry as FileSystemDirectoryEntry).createReader()))
        if (!isHidden(inner.name)) open.push(inner);
  }
  return selectFiles(await Promise.all(files.map((one) => new Promise<File>(one.file.bind(one)))));
}
