// SPDX-License-Identifier: Apache-2.0
// The control of a form that takes a file.  The browser's own one covers it invisibly, and so gets
// the clicks, the keys and the dropped files.
import {isFile} from "jotchain/file_values";
import type {VNode} from "preact";
import {useEffect} from "preact/hooks";
import {t} from "../texts";
import "../texts/en/files";
import {Button, Icon} from "../ui/basics";
import type {Control} from "../ui/field";
import type {Attachment} from "./attachment";
import {FileName, NameAndSize} from "./file_name";

type Props = {
  attachment: Attachment;
  control: Control;
  label: string;
  /** Gets a sentence, or "". */
  onFault: (sentence: string) => unknown;
};

export function FileInput({attachment, control, label, onFault}: Props): VNode {
  const {
    limits,
    isEmpty,
    chosen: {value: chosen},
    sent: {value: sent},
    value: {value},
  } = attachment;
  useEffect(() => () => attachment.cancel(), [attachment]);
  function choose(files: File[]): void {
    if (files.length === 0 || sent !== undefined) return;
    onFault(files.length > 1 ? t.files.onlyOne : "");
    if (files.length === 1) attachment.choose(files[0]).then((fault) => fault && onFault(fault));
  }
  function take({currentTarget: input}: {currentTarget: HTMLInputElement}): void {
    choose([...(input.files ?? [])]);
    input.value = ""; // The user may choose the same file again after correcting it.
  }
  // The browser would silently ignore a dropped file of another type.
  function drop(event: DragEvent): void {
    event.preventDefault();
    choose([...(event.dataTransfer?.files ?? [])]);
  }
  function remove(): void {
    attachment.remove();
    onFault("");
    document.getElementById(control.id)?.focus();
  }
  return (
    <div
      class="file-input"
      data-empty={isEmpty}
      onDrop={drop}
      onDragOver={(event) => event.preventDefault()}
    >
      <input
        {...control}
        type="file"
        accept={limits.types.join()}
        title=""
        onChange={take}
        aria-describedby={`${control.id}-file ${control["aria-describedby"]}`}
        disabled={sent !== undefined}
      />
      <Icon name={isEmpty ? "plus" : "paper"} />
      <span id={`${control.id}-file`}>
        {chosen ? (
          <NameAndSize name={chosen.name} size={chosen.size} />
        ) : isFile(value) ? (
          <FileName file={value} />
        ) : (
          <>
            <b>{t.files.choose}</b> {t.files.orDrop}
          </>
        )}
      </span>
      {!isEmpty && (
        <>
          {sent === undefined && <b aria-hidden="true">{t.files.replace}</b>}
          <Button class="quiet" icon="close" label={t.files.remove(label)} onClick={remove} />
        </>
      )}
      {chosen && sent !== undefined && (
        <progress value={sent} max={chosen.size} aria-label={t.files.sending(chosen.name)} />
      )}
    </div>
  );
}
