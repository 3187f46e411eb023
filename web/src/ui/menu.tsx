// SPDX-License-Identifier: Apache-2.0
// A button that shows further buttons.  The browser closes them at Escape or at a click elsewhere.
import type {ComponentChildren as Children, VNode} from "preact";
import {useId, useRef} from "preact/hooks";
import {Icon} from "./basics";

type MenuProps = {
  label?: Children;
  /** Names a button that has only an icon. */
  name?: string;
  onToggle?: (isOpen: boolean) => void;
  icon?: string;
  class?: string;
  /** They stay mounted while the menu is closed. */
  children: Children;
};

const GAP_PIXELS = 4;

/** Puts the list on that side of its button which has more room. */
function placeList(list: HTMLElement, button: HTMLElement): void {
  const {left, right, top, bottom} = button.getBoundingClientRect();
  const {clientWidth: width, clientHeight: height} = document.documentElement;
  const [isLow, isRight] = [top > height - bottom, left > width - right];
  const write = (isUsed: boolean, pixels: number): string => (isUsed ? `${pixels}px` : "auto");
  list.style.inset = [
    write(!isLow, bottom + GAP_PIXELS),
    write(isRight, width - right),
    write(isLow, height - top + GAP_PIXELS),
    write(!isRight, left),
  ].join(" ");
  list.style.maxHeight = `${(isLow ? top : height - bottom) - 2 * GAP_PIXELS}px`;
}

function moveFocus(event: KeyboardEvent): void {
  const items = [...(event.currentTarget as Element).querySelectorAll<HTMLElement>("a, button")];
  const at = items.indexOf(event.target as HTMLElement);
  const next = {ArrowDown: (at + 1) % items.length, ArrowUp: at - 1, Home: 0, End: -1}[event.key];
  if (next === undefined) return;
  event.preventDefault();
  items.at(next)?.focus();
}

export function Menu({label, icon, children, ...props}: MenuProps): VNode {
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  // The list closes first, so that a dialog gives the focus back to the button of the menu.
  const close = ({target}: Event): unknown =>
    (target as Element).closest("a, button") && list.current!.hidePopover();
  return (
    <>
      <button
        type="button"
        class={props.class}
        aria-label={props.name}
        popovertarget={id}
        onClick={(event) => placeList(list.current!, event.currentTarget)}
      >
        {icon && <Icon name={icon} />}
        {label && <span>{label}</span>}
      </button>
      <div
        id={id}
        ref={list}
        class="dropdown"
        popover="auto"
        onClickCapture={close}
        onKeyDown={moveFocus}
        onToggle={({newState}) => props.onToggle?.(newState === "open")}
      >
        {children}
      </div>
    </>
  );
}
