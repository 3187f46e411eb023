// SPDX-License-Identifier: Apache-2.0
// Which lines of the grid are on the screen.  All lines have one height, so nothing is measured.
import type {RefObject} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import type {Position} from "./cursor";
import type {Worksheet} from "./worksheet";

/** `first` is the top line, and `count` the number of those that fit. */
export type Viewport = {first: number; count: number; linePixels: number};

/** Beyond the column of ticks, a phone shows only the end of the first column. */
const TICKS_PIXELS = 36;

const heightOf = (scroller: HTMLElement, selector: string): number =>
  scroller.querySelector<HTMLElement>(selector)?.offsetHeight ?? 0;

function measure(scroller: HTMLElement): Viewport & {pixels: number} {
  const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
  const linePixels = parseFloat(getComputedStyle(scroller).getPropertyValue("--row")) * rem;
  const pixels = scroller.clientHeight - heightOf(scroller, "thead") - heightOf(scroller, "tfoot");
  return {
    first: Math.round(scroller.scrollTop / linePixels),
    linePixels,
    pixels,
    count: Math.max(1, Math.round(pixels / linePixels)),
  };
}

/** It also keeps the place in `sheet`, and returns to it. */
export function useViewport(scroller: RefObject<HTMLElement | null>, sheet: Worksheet): Viewport {
  const [viewport, setViewport] = useState<Viewport>({first: 0, count: 25, linePixels: 32});
  useLayoutEffect(() => {
    const element = scroller.current!;
    function update(): void {
      const now = measure(element);
      Object.assign(sheet.place, {top: element.scrollTop, left: element.scrollLeft});
      element.toggleAttribute("data-scrolled", element.scrollLeft > TICKS_PIXELS);
      setViewport((old) =>
        old.first === now.first && old.count === now.count && old.linePixels === now.linePixels
          ? old
          : now,
      );
    }
    const start = measure(element);
    setViewport({...start, first: Math.round(sheet.place.top / start.linePixels)});
    const observer = new ResizeObserver(update);
    observer.observe(element);
    element.addEventListener("scroll", update, {passive: true});
    return () => observer.disconnect();
  }, []);
  useLayoutEffect(
    () => scroller.current!.scrollTo(sheet.place.left, sheet.place.top),
    [viewport.linePixels, sheet.place],
  );
  return viewport;
}

/** Scrolls as little as is needed to show a cell beside the parts that stay in place. */
export function reveal(scroller: HTMLElement, {line, column}: Position, count: number): void {
  const {linePixels, pixels} = measure(scroller);
  const [, first, ...others] = scroller.querySelectorAll<HTMLElement>("thead [data-column]");
  const head = others[column - 1];
  let {scrollTop: top, scrollLeft: left} = scroller;
  if (line >= 0 && line < count)
    top = Math.min(line * linePixels, Math.max(top, (line + 1) * linePixels - pixels));
  if (!head) left = 0;
  else {
    const covered = first.getBoundingClientRect().right - scroller.getBoundingClientRect().left;
    left = Math.min(
      head.offsetLeft - covered,
      Math.max(left, head.offsetLeft + head.offsetWidth - scroller.clientWidth),
    );
  }
  scroller.scrollTo(left, top);
}
