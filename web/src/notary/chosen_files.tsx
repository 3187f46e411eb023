// SPDX-License-Identifier: Apache-2.0
import {NOTARY_FILE_BYTES_MAX, hashFile} from "jotchain/notary_proof";
import type {ComponentChildren as Children, JSX} from "preact";
import {useRef} from "preact/hooks";
import {t} from "../texts";
import {showDirections} from "../texts/format";
import {Button, Icon} from "../ui/basics";

type OnFiles = (files: File[]) => unknown;

export const showName = (file: File): string => showDirections(file.name);

/** Its errors name the file. */
export async function hashChosenFile(file: File): Promise<string> {
  if (file.size > NOTARY_FILE_BYTES_MAX) throw new Error(t.notary.tooLarge(showName(file)));
  return hashFile(file).catch(() => Promise.reject(new Error(t.notary.unreadable(showName(file)))));
}

type ChooserProps = {
  id: string;
  label: string;
  onFiles: OnFiles;
  takes?: "files" | "folder";
  class?: string;
};

export function Chooser({id, label, onFiles, takes, ...button}: ChooserProps): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  function choose(): void {
    const files = [...(input.current!.files ?? [])];
    input.current!.value = ""; // The user may choose the same file again after changing it.
    if (files.length > 0) onFiles(files);
  }
  return (
    <>
      <input
        ref={input}
        id={id}
        type="file"
        hidden
        multiple={takes === "files"}
        onChange={choose}
        {...(takes === "folder" && {webkitdirectory: true})}
      />
      <Button {...button} onClick={() => input.current!.click()}>
        {label}
      </Button>
    </>
  );
}

type ZoneProps = {
  icon: string;
  title: string;
  advice?: string;
  onFiles: OnFiles;
  children: Children;
};

/** The children are its buttons. */
export function DropZone({icon, title, advice, onFiles, children}: ZoneProps): JSX.Element {
  function drop(event: DragEvent): void {
    event.preventDefault();
    if (event.dataTransfer?.files.length) onFiles([...event.dataTransfer.files]);
  }
  return (
    <div class="drop" onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      <Icon name={icon} />
      <h3 dir="auto">{title}</h3>
      {advice && <p>{advice}</p>}
      <div class="row">{children}</div>
    </div>
  );
}
