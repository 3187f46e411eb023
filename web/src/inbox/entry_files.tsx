// SPDX-License-Identifier: Apache-2.0
// The files that wait with an entry.  A stranger has sent them, so a PDF gets no preview.
import {apiPath} from "jotchain/transport";
import type {VNode} from "preact";
import {PictureOfBytes} from "../files/content";
import {NameAndSize} from "../files/file_name";
import {findRasterType} from "../files/pictures";
import {useTask} from "../records/failure";
import {useQuery} from "../state/query";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/files";
import {showDirections} from "../texts/format";
import {Button, Icon, downloadFile} from "../ui/basics";
import type {Entry, EntryFile} from "./entries";

/** The files of an entry by their `index`. */
export type Downloads = Map<number, File>;

function readFile(number: string, file: EntryFile, signal?: AbortSignal): Promise<File> {
  async function read(pieces: AsyncIterable<Uint8Array>): Promise<File> {
    const all: BlobPart[] = [];
    for await (const piece of pieces) all.push(piece as BlobPart);
    const received = new File(all, file.name, {type: file.type});
    if (received.size !== file.size) throw new Error(t.inbox.fileIncomplete);
    return received;
  }
  const path = apiPath("inbox", "entries", number, "files", String(file.index));
  return client.request(path, {read, signal});
}

export async function readFiles(
  {number, files = []}: Entry,
  signal: AbortSignal,
): Promise<Downloads> {
  const all: Downloads = new Map();
  for (const file of files) all.set(file.index, await readFile(number, file, signal));
  return all;
}

export function EntryFileCard({number, file}: {number: string; file: EntryFile}): VNode {
  const name = showDirections(file.name);
  const {data: bytes} = useQuery(
    [],
    async (signal) =>
      file.type.startsWith("image/") &&
      new Uint8Array(await (await readFile(number, file, signal)).arrayBuffer()),
    [number, file.index],
  );
  const [download, label] = useTask(t.files.download, async () =>
    downloadFile(name, await readFile(number, file)),
  );
  const type = bytes && findRasterType(bytes);
  const icon = <Icon name="paper" />;
  return (
    <div class="file-card">
      {type ? <PictureOfBytes {...{name, type, bytes}} fallback={icon} /> : icon}
      <span>
        <NameAndSize name={name} size={file.size} />
      </span>
      <div class="buttons">
        <Button label={`${t.files.download}: ${name}`} onClick={download}>
          {label}
        </Button>
      </div>
    </div>
  );
}
