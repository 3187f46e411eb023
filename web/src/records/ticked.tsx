// SPDX-License-Identifier: Apache-2.0
// Every action on ticked rows gets its keys here.  Ticks outlast a search and a filter, so that the
// user can collect rows, and may therefore include some that are no longer on the screen.
import {iterateRecords} from "jotchain/paging";
import type {ListOptions} from "jotchain/types";
import type {VNode} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import {findTitles, showKeyBeside} from "../registers/titles";
import {KEYS_MAX, QUERY_BYTES_MAX, VALUES_ONLY, listRecords, readerOptions} from "../state/records";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/forms";
import "../texts/en/transfer";
import {formatNumber} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {useTask} from "./failure";
import {readMatches} from "./matches";

export type TickedRows = {
  collection: string;
  keys: Set<string>;
  /** The view, the search, the filters and the order of the table. */
  options: ListOptions;
  /** The filters of its groups, in their order. */
  groups?: ListOptions["where"][];
  /** Returns those filters for the table with other options. */
  regroup?: (options: ListOptions) => Promise<ListOptions["where"][]>;
};
export type TickedAction = {
  label: string;
  icon?: string;
  class?: string;
  run: (keys: string[]) => unknown;
};

const NAMED_MAX = 20;

/** More keys than one request takes are looked for in the whole list. */
function narrowTo(keys: Set<string>): ListOptions {
  const key = [...keys];
  const fits = key.length <= KEYS_MAX && encodeURIComponent(key.join("")).length <= QUERY_BYTES_MAX;
  return fits ? {key} : {};
}

/** Returns the ticked keys that the table has, in its order.  Only the node knows that order. */
async function readShownKeys({collection, keys, options, groups}: TickedRows): Promise<string[]> {
  const matches = await client.keys(collection, {
    ...options,
    ...readerOptions(collection),
    ...narrowTo(keys),
  });
  const unplaced = new Set(matches.filter((key) => keys.has(key)));
  const shown: string[] = [];
  const readPage = (page: ListOptions): ReturnType<typeof listRecords> =>
    listRecords(collection, {...page, ...VALUES_ONLY, limit: 1000});
  for (const where of groups ?? [options.where]) {
    if (unplaced.size === 0) break;
    // oxlint-disable-next-line no-await-in-loop -- the first groups may have all ticked rows
    for await (const {key} of iterateRecords(readPage, {
      ...options,
      where,
      ...narrowTo(unplaced),
    })) {
      if (unplaced.delete(key)) shown.push(key);
      if (unplaced.size === 0) break;
    }
  }
  return shown;
}

/** Also orders the keys that the search and the filters hide.  Those outside the view come last. */
async function readAllKeys({collection, keys, options, regroup}: TickedRows): Promise<string[]> {
  const whole = {...options, q: undefined, where: undefined};
  const groups = await regroup?.({...whole, ...narrowTo(keys)});
  const inView = await readShownKeys({collection, keys, options: whole, groups});
  if (inView.length === keys.size) return inView;
  const all = await readShownKeys({collection, keys, options: {...whole, view: undefined}});
  return [...new Set([...inView, ...all])];
}

type SheetProps = {
  title: string;
  shown: string[];
  all: string[];
  /** Those of the first hidden rows. */
  names: string[];
  onAnswer: (keys?: string[]) => void;
};

function HiddenSheet({title, shown, all, names, onAnswer}: SheetProps): VNode {
  const [isIncluded, setIncluded] = useState(false);
  useLayoutEffect(() => onAnswer, []);
  const words = t.batches.hidden;
  const keys = isIncluded ? all : shown;
  const hidden = all.length - shown.length;
  return (
    <Sheet
      title={title}
      action={words.goOn(keys.length)}
      isBlocked={keys.length === 0}
      onSubmit={() => onAnswer(keys)}
    >
      <Note kind="warn" title={words.title(hidden)} />
      <ul class="sentences">
        {names.map((name) => (
          <li>
            <bdi>{name}</bdi>
          </li>
        ))}
        {hidden > names.length && <li>{words.more(formatNumber(hidden - names.length))}</li>}
      </ul>
      <label class="tickbox after">
        <input type="checkbox" checked={isIncluded} onChange={() => setIncluded(!isIncluded)} />
        {words.include(hidden)}
      </label>
    </Sheet>
  );
}

/** Returns nothing if the user cancels.  A record that was deleted meanwhile is left out. */
async function chooseKeys(ticked: TickedRows, title: string): Promise<string[] | undefined> {
  const {collection} = ticked;
  const shown = await readShownKeys(ticked);
  if (shown.length === ticked.keys.size) return shown;
  const all = [...new Set([...(await readAllKeys(ticked)), ...shown])];
  if (all.length === 0) throw new Error(t.forms.deletedMeanwhile);
  if (all.length === shown.length) return shown;
  const isShown = new Set(shown);
  const key = all.filter((one) => !isShown.has(one)).slice(0, NAMED_MAX);
  const rows = await readMatches(collection, {...VALUES_ONLY, key});
  const names = (await findTitles(collection, rows)).map((name, at) =>
    [showKeyBeside(collection, rows[at].key, name), name].filter(Boolean).join(" · "),
  );
  return new Promise((onAnswer) =>
    showDialog(<HiddenSheet key={all} {...{title, shown, all, names, onAnswer}} />),
  );
}

/** Names the hidden rows first.  `run` then gets the keys in the order of the table. */
export function TickedButton(props: TickedAction & {ticked: TickedRows}): VNode {
  const {ticked, label, run, ...look} = props;
  const [start, text] = useTask(label, async () => {
    const keys = await chooseKeys(ticked, label);
    if (keys) await run(keys);
  });
  return (
    <Button {...look} onClick={start}>
      {text}
    </Button>
  );
}
