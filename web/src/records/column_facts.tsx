// SPDX-License-Identifier: Apache-2.0
import type {CellStates} from "jotchain/types";
import type {ComponentChildren as Children, VNode} from "preact";
import {useState} from "preact/hooks";
import {
  type Column,
  findOrMakeColumn,
  isForPeople,
  isMain,
  isSignOff,
  isTechnical,
} from "../registers/columns";
import {isConcealed} from "../registers/concealed";
import {showFormula} from "../registers/derived";
import {hintIn, scopeOfCollection} from "../registers/scope";
import type {Titles} from "../registers/titles";
import {applyStates} from "../state/cells";
import {entriesOf} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en/columns";
import "../texts/en/forms";
import "../texts/en/register";
import {Button, Facts, Icon} from "../ui/basics";
import {FullValue} from "./column_value";
import {membersOf} from "./differences";
import {type Signatures, UnsignedMark} from "./findings";

type Props = CellStates & {
  collection: string;
  columns: Column[];
  value?: unknown;
  /** The results of the derived columns.  Without it, they have no lines. */
  derived?: unknown;
  titles?: Titles;
  signatures?: Signatures;
  /** Selects the columns.  By default, it leaves out the revision, sign-offs and concealed ones. */
  shows?: (column: Column) => boolean;
};

export const isOrdinary = (column: Column): boolean =>
  isForPeople(column) && !isSignOff(column) && !isConcealed(column);

/** What the author of the contract says about a table or a column. */
export const Comment = ({text}: {text: string}): VNode | null =>
  text ? (
    <p class="under comment">
      <bdi>{text}</bdi>
    </p>
  ) : null;

type Line = {column: Column; hasValue: boolean; value: unknown};

/** A declared column also has its line while it is empty. */
function listLines(props: Props): Line[] {
  const {collection, columns, value, shows = isOrdinary} = props;
  const scope = scopeOfCollection(collection);
  const values = membersOf(applyStates(value, props));
  for (const [name, result] of entriesOf(props.derived))
    if (result !== null) values.set(name, result);
  const names = new Set([...columns.map(({name}) => name), ...values.keys()]);
  return [...names]
    .filter((name) => scope.isDescribed || values.has(name))
    .map((name) => findOrMakeColumn(columns, scope, [name]))
    .filter((column) => shows(column) && (!column.isDerived || props.derived))
    .map((column) => ({column, hasValue: values.has(column.name), value: values.get(column.name)}));
}

const awaitsConversion = ({missing}: Props, {name}: Column): boolean =>
  missing?.[name] === "not_converted";

function Lines(props: Props & {lines: Line[]; showsFormulas: boolean}): VNode {
  const {collection, titles, lines, showsFormulas} = props;
  const lock = (
    <span role="img" aria-label={t.forms.private}>
      <Icon name="lock" />
    </span>
  );
  return (
    <Facts
      class="members"
      rows={lines.map(({column, hasValue, value}) => [
        <>
          {column.label}
          {column.isPrivate && lock}
        </>,
        <>
          {hasValue ? (
            <FullValue column={column} value={value} titles={titles} />
          ) : awaitsConversion(props, column) ? (
            <span class="sealed">{t.formula.marks.not_converted}</span>
          ) : (
            <span class="under">{t.records.empty}</span>
          )}
          {showsFormulas && column.isDerived && (
            <small class="under formula unprinted">= {showFormula(collection, column.name)}</small>
          )}
          <UnsignedMark name={column.name} signatures={props.signatures} />
          {hasValue && <Comment text={hintIn(column.scope, column.path)} />}
        </>,
      ])}
    />
  );
}

/** Returns whether the lines show their formulas, and the button that changes this. */
function useFormulas(lines: Line[]): [boolean, VNode | false] {
  const [isOn, setOn] = useState(false);
  return [
    isOn,
    lines.some(({column}) => column.isDerived) && (
      <Button class="quiet unprinted" icon="function" onClick={() => setOn(!isOn)}>
        {isOn ? t.register.hideFormulas : t.register.showFormulas}
      </Button>
    ),
  ];
}

/** All columns of a record. */
export function ColumnFacts(props: Props): VNode {
  const lines = listLines(props);
  const [showsFormulas, button] = useFormulas(lines);
  return (
    <>
      <Lines {...props} {...{lines, showsFormulas}} />
      {button}
    </>
  );
}

type ArrangedProps = Props & {choices: Children; isBusy: boolean; children: Children};

/** The main columns, what the user chooses from, and the rest.  Empty and technical ones are folded. */
export function ArrangedFacts({choices, isBusy, children, ...props}: ArrangedProps): VNode {
  const all = listLines(props);
  const [showsFormulas, button] = useFormulas(all);
  const [isUnfolded, setUnfolded] = useState(false);
  const isFolded = ({column, hasValue}: Line): boolean =>
    isTechnical(column) || (!hasValue && !awaitsConversion(props, column));
  const main = all.filter((line) => isMain(line.column) && !isFolded(line));
  const rest = all.filter((line) => !main.includes(line) && (isUnfolded || !isFolded(line)));
  return (
    <>
      {main.length > 0 && (
        <section class="main-facts">
          <Lines {...props} lines={main} showsFormulas={showsFormulas} />
        </section>
      )}
      {choices}
      <section aria-busy={isBusy}>
        <Lines {...props} lines={rest} showsFormulas={showsFormulas} />
        {all.some(isFolded) && (
          <Button class="quiet unprinted" icon="columns" onClick={() => setUnfolded(!isUnfolded)}>
            {isUnfolded ? t.register.foldColumns : t.register.unfoldColumns}
          </Button>
        )}
        {button}
        {children}
      </section>
    </>
  );
}
