// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {useLayoutEffect, useRef, useState} from "preact/hooks";
import {Table, type TableProps} from "./table";

/** A table that hides nothing: its texts wrap, and if that is not enough, each row becomes a card. */
export function FittedTable<V>(props: Pick<TableProps<V>, "rows" | "columns" | "class">): VNode {
  const ref = useRef<HTMLDivElement>(null);
  const [hasCards, setCards] = useState(false);
  /** The width that the rows need as a table.  It cannot be measured while they are cards. */
  const needed = useRef(0);
  function measure(): void {
    const box = ref.current!;
    if (!box.classList.contains("cards")) needed.current = box.scrollWidth;
    setCards(needed.current > box.clientWidth);
  }
  useLayoutEffect(measure);
  useLayoutEffect(() => {
    let frame = 0;
    // A change of the layout within the observer's call would be reported as a loop.
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(measure);
    });
    for (const element of [ref.current!, ref.current!.firstElementChild!])
      observer.observe(element);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, []);
  return (
    <div ref={ref} class={hasCards ? "scroller fitted cards" : "scroller fitted"}>
      <Table {...props} />
    </div>
  );
}
