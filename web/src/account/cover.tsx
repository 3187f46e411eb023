// SPDX-License-Identifier: Apache-2.0
// A dialog that hides the page, and that the user cannot close.  It has its own root, so that the
// page and its open dialog stay as they are.
import {type ComponentChildren as Children, type VNode, render} from "preact";
import {useLayoutEffect, useRef} from "preact/hooks";

/** Home has not loaded pages.css.  */
const STYLE = {
  display: "grid",
  gap: "var(--s4)",
  width: "30rem",
  padding: "var(--s6)",
  borderRadius: "var(--r3)",
};

const root = document.body.appendChild(document.createElement("div"));
root.id = "cover";

export function Cover({title, children}: {title: string; children: Children}): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  function show(): void {
    dialog.current?.showModal();
    dialog.current?.focus(); // A person who is still typing must not press "Sign out".
  }
  useLayoutEffect(() => {
    const element = dialog.current!;
    show();
    document.body.classList.add("covered");
    return () => {
      document.body.classList.remove("covered");
      element.close(); // This gives the focus back.
    };
  }, []);
  return (
    <dialog
      ref={dialog}
      data-cover
      style={STYLE}
      tabIndex={-1}
      aria-label={title}
      onCancel={(event) => event.preventDefault()}
      onClose={show}
      onKeyDown={(event) => event.stopPropagation()}
    >
      <h2>{title}</h2>
      {children}
    </dialog>
  );
}

export const showCover = (cover: VNode | null): void => render(cover, root);
