// SPDX-License-Identifier: Apache-2.0
// Names the records for which a button has just run, and lets the user include them.
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {t} from "../texts";
import {Button} from "../ui/basics";
import type {LeftOut} from "./plan";

type Props = {all: LeftOut[]; onInclude: (keys: string[]) => void};

export function RecentChoice({all, onInclude}: Props): VNode | null {
  const [ticked, setTicked] = useState<string[]>([]);
  if (all.length === 0) return null;
  const words = t.buttons.recent;
  const toggle = (key: string): void =>
    setTicked(ticked.includes(key) ? ticked.filter((one) => one !== key) : [...ticked, key]);
  return (
    <section>
      <h2>{words.title(all.length)}</h2>
      <div class="scroller">
        {all.map(({key, title, why}) => (
          <label class="tickbox" key={key}>
            <input type="checkbox" checked={ticked.includes(key)} onChange={() => toggle(key)} />
            <span>
              <bdi>{title}</bdi> <small>{why}</small>
            </span>
          </label>
        ))}
      </div>
      <div class="buttons">
        <Button onClick={() => setTicked(all.map(({key}) => key))}>{words.tickAll}</Button>
        <Button disabled={ticked.length === 0} onClick={() => onInclude(ticked)}>
          {words.include}
        </Button>
      </div>
    </section>
  );
}
