// SPDX-License-Identifier: Apache-2.0
// The columns of a table of any collection, and the user's choice of them.
import {isSealed} from "jotchain/disclosures";
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {columnOf, isReplaced} from "../registers/columns";
import {isConcealed} from "../registers/concealed";
import {isReadable} from "../registers/derived";
import {findHolder} from "../registers/derived_values";
import {type Member, isForPeople, isSignOff, isTechnical} from "../registers/members";
import {isSimple, isStoredAsText} from "../registers/served_types";
import {type Titles, readTitles} from "../registers/titles";
import {applyStates} from "../state/cells";
import {describeCollection, memberOf} from "../state/descriptions";
import {network} from "../state/network";
import {linkToRecord} from "../state/router";
import {t} from "../texts";
import "../texts/en/register";
import {labelOf} from "../texts/format";
import {Button} from "../ui/basics";
import type {Column} from "../ui/table";
import {Sheet} from "../widgets/sheet";
import {Value} from "../widgets/untyped_value";
import {RecordBadge} from "../widgets/values";
import {membersOf} from "./differences";
import {UnsignedMark} from "./findings";
import {MemberValue} from "./member_value";
import {SignOffCell} from "./sign_offs";

export type TitledRow = Row<unknown> & {titles?: Titles};
/** The columns of a template have no member, nor has the key of an undeclared collection. */
export type TableColumn = Column<unknown> & {member?: Member};

const storageKey = (collection: string): string =>
  `hidden-columns ${network.value.id} ${collection}`;

/** The browser keeps the hidden members, so that a new member appears by itself. */
const listHidden = (collection: string): string[] | undefined =>
  localStorage.getItem(storageKey(collection))?.split(" ");

function isShown(member: Member): boolean {
  const {name, scope} = member;
  const chosen = listHidden(scope.name);
  if (!chosen) return !isTechnical(member);
  return !chosen.some(
    (hidden) => name === (isReplaced(scope.name, hidden) ? hidden : columnOf(scope.name, hidden)),
  );
}

/** The first column leads to the record, so it is a part of the key, and is always shown. */
function nameOfFirst(collection: string, leftOut?: string): string {
  const {key} = describeCollection(collection);
  return key.find((name) => name !== leftOut) ?? key[0] ?? "id";
}

const listOthers = (members: Member[], first: string): Member[] =>
  members.filter((member) => member.name !== first && isForPeople(member) && !isConcealed(member));

export function rememberColumns(collection: string, members: Member[], shown: string[]): void {
  const hidden = listOthers(members, nameOfFirst(collection))
    .map(({name}) => name)
    .filter((name) => !shown.includes(name));
  if (hidden.length > 0 || members.some(isTechnical))
    localStorage.setItem(storageKey(collection), hidden.join(" "));
  else localStorage.removeItem(storageKey(collection));
}

function Cell({member, row}: {member: Member; row: TitledRow}): VNode {
  if (isSignOff(member))
    return (
      <div class="cell">
        <SignOffCell name={member.name} row={row} />
      </div>
    );
  const holder = findHolder(member, {...row, value: applyStates(row.value, row)});
  const value = membersOf(holder).get(member.name);
  const isCounted =
    member.scope.isDescribed &&
    member.members.length > 0 &&
    Array.isArray(value) &&
    value.length > 0 &&
    !isSealed(value);
  return (
    <div class="cell">
      {isCounted ? (
        <span class="under">{t.register.entries(value.length)}</span>
      ) : (
        <MemberValue member={member} value={value} titles={row.titles} />
      )}
      <UnsignedMark name={member.name} signatures={row.sign_offs} />
    </div>
  );
}

function makeFirstColumn(
  collection: string,
  linkOf: (key: string) => string,
  first?: Member,
): TableColumn {
  const {key: parts} = describeCollection(collection);
  const isByKey = !first || (parts.length === 1 && isStoredAsText(first.declared));
  return {
    member: first,
    title: first?.label ?? labelOf("id"),
    sort: isByKey ? "" : first.name,
    cell: ({key, value, height, titles}: TitledRow) => (
      <div class="cell">
        <a href={linkOf(key)}>
          {!first ? (
            <Value value={key} />
          ) : (
            <MemberValue
              member={first}
              value={memberOf(value, first.name) ?? key}
              titles={titles}
              isPlain
            />
          )}
        </a>{" "}
        <RecordBadge collection={collection} id={key} height={height} />
      </div>
    ),
  };
}

type ColumnOptions = {
  /** A member that is the same in all rows. */
  leftOut?: string;
  /** The members in their order, in place of those that the browser remembers. */
  shown?: string[];
  linkOf?: (key: string) => string;
};

export function makeColumns(
  collection: string,
  members: Member[],
  options: ColumnOptions = {},
): TableColumn[] {
  const {leftOut, linkOf = (key: string): string => linkToRecord(collection, key)} = options;
  const name = nameOfFirst(collection, leftOut);
  const first = members.find((one) => one.name === name && one.scope.isDescribed);
  const others = listOthers(members, name).filter((one) => one.name !== leftOut);
  const shown = !options.shown
    ? others.filter(isShown)
    : [...new Set(options.shown)].flatMap((wanted) => others.filter((one) => one.name === wanted));
  const firstColumn = makeFirstColumn(collection, linkOf, first);
  return [
    firstColumn,
    ...shown.map((member): TableColumn => {
      const isSortable = isSimple(member) || member.kind === "any";
      const {cellClass} = member.type;
      return {
        member,
        title: member.label,
        class: member.isList && cellClass !== "prose" ? undefined : cellClass,
        sort: isSortable && isReadable(member) ? member.name : undefined,
        cell: (row) => <Cell member={member} row={row} />,
      };
    }),
  ];
}

/** Gives the rows the titles that their cells show in place of keys. */
export async function addTitles(
  members: Member[],
  rows: Row<unknown>[],
  signal: AbortSignal,
  options: {at?: number; kept?: Titles} = {},
): Promise<TitledRow[]> {
  const titles = await readTitles(
    members,
    rows.map(({value}) => value),
    {...options, signal},
  );
  return rows.map((row): TitledRow => ({...row, titles}));
}

export const listShownNames = (columns: TableColumn[]): string[] =>
  columns.slice(1).flatMap(({member}) => member?.name ?? []);

type SheetProps = {
  collection: string;
  members: Member[];
  /** The names of the columns that are shown at first. */
  first: string[];
  /** The choice also holds at the next visit. */
  isRemembered: boolean;
  onChange: (shown: string[]) => void;
};

export function ColumnsSheet({collection, members, isRemembered, ...props}: SheetProps): VNode {
  const [shown, setShown] = useState(props.first);
  const others = listOthers(members, nameOfFirst(collection));
  const names = others.map(({name}) => name);
  function choose(chosen: string[]): void {
    setShown(chosen);
    props.onChange(chosen);
  }
  const toggle = (name: string): void =>
    choose(names.filter((one) => shown.includes(one) !== (one === name)));
  return (
    <Sheet title={t.register.columns}>
      <fieldset>
        <legend>{t.register.whichColumns}</legend>
        {isRemembered && <p class="hint">{t.register.remembered}</p>}
        {others.map(({name, label}) => (
          <label class="tickbox" key={name}>
            <input type="checkbox" checked={shown.includes(name)} onChange={() => toggle(name)} />
            {label}
          </label>
        ))}
      </fieldset>
      <Button onClick={() => choose(names)}>{t.register.allColumns}</Button>
    </Sheet>
  );
}
