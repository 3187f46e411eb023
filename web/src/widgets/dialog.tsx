// SPDX-License-Identifier: Apache-2.0
import {signal} from "@preact/signals";
import type {ComponentChildren as Children, VNode} from "preact";
import {useLayoutEffect, useRef} from "preact/hooks";
import {route} from "../state/router";
import {walletId} from "../state/session";

/** The dialog above the page. */
export const openDialog = signal<VNode | null>(null);
export const showDialog = (dialog: VNode): void => void (openDialog.value = dialog);
export const closeDialog = (): void => void (openDialog.value = null);
route.subscribe(closeDialog);
walletId.subscribe(closeDialog);

type DialogProps = {
  class: string;
  label: string;
  children: Children;
  onKeyDown?: (event: KeyboardEvent) => void;
};

/** A modal dialog.  It focuses its first field, and gives the focus back at its end. */
export function Dialog(props: DialogProps): VNode {
  const element = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = element.current!;
    dialog.showModal();
    dialog.querySelector<HTMLElement>("input:not([readonly]), select, textarea")?.focus();
    return () => dialog.close();
  }, []);
  return (
    <dialog
      ref={element}
      class={props.class}
      aria-label={props.label}
      onCancel={closeDialog}
      onKeyDown={props.onKeyDown}
    >
      {props.children}
    </dialog>
  );
}
