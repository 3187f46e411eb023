// SPDX-License-Identifier: Apache-2.0
// What the user must decide or know about a sheet.  A clean sheet has none of this.
import type {JSX} from "preact";
import {PICTURED_NOTES} from "../../import/picture/model";
import {t} from "../../texts";
import {formatNumber} from "../../texts/format";
import {Note} from "../../ui/basics";
import type {ProposedColumn, Sheet} from "../requests";
import {Formula} from "../workbook/sheet_form";
import type {SheetProps} from "./choices";
import {Questions} from "./questions";
import {describeMisfits, describeNote, listTakenColumns, nameColumn} from "./wording";

/** These notes are about nothing that a record would have. */
const HARMLESS = new Set(["joined_rows_of", "left_formats", "left_validations", "left_drop_downs"]);

function KeyNote({sheet}: {sheet: Sheet}): JSX.Element | null {
  const {columns, key_fault: fault, key_faults: count} = sheet;
  const {designer} = t;
  let cause = "";
  if (fault)
    cause = fault.same_as ? designer.repeats(fault.row, fault.same_as) : designer.lacks(fault.row);
  if (fault?.column !== undefined)
    cause = `${designer.missedKey(nameColumn(columns[fault.column], fault.column))} ${cause}`;
  if (!sheet.number && !columns.some(({key}) => key))
    return (
      <Note kind="bad" title={designer.noKey}>
        {cause} {designer.noKeyAdvice}
      </Note>
    );
  if (count > 0)
    return (
      <Note kind="warn" title={designer.keyFaults(formatNumber(count))}>
        {cause} {designer.correctLater}
      </Note>
    );
  return fault ? (
    <Note kind="warn" title={cause}>
      {designer.missedKeyAdvice}
    </Note>
  ) : null;
}

const losesResults = ({type, formula}: ProposedColumn): boolean =>
  !!formula && (type !== "computed" || ["total", "count"].some((name) => name in formula.params));

/** Lists the cells that would be lost or changed, and what else is left behind. */
function Losses({sheet, sheets}: SheetProps): JSX.Element {
  const describe = (areHarmless: boolean): string[] => [
    ...new Set(
      sheet.notes
        .filter(
          ({remark: {code}}) => !PICTURED_NOTES.has(code) && HARMLESS.has(code) === areHarmless,
        )
        .map(describeNote),
    ),
  ];
  const losses = listTakenColumns(sheet)
    .flatMap((column) => [
      ...[
        describeMisfits(column, sheets),
        losesResults(column) && <Formula remark={column.formula!} />,
      ]
        .filter(Boolean)
        .map((text) => (
          <>
            <bdi>{column.name}</bdi>: {text}
          </>
        )),
      ...column.notes.map(describeNote),
    ])
    .concat(describe(false));
  const harmless = describe(true).join(" ");
  return (
    <>
      {losses.length > 0 && (
        <Note kind="warn" title={t.designer.leftBehind}>
          {losses.map((loss) => (
            <span class="loss">{loss}</span>
          ))}
        </Note>
      )}
      {harmless && <p class="under">{harmless}</p>}
    </>
  );
}

export const Doubts = (props: SheetProps): JSX.Element => (
  <>
    <Questions {...props} />
    {!props.sheet.left_out && <KeyNote sheet={props.sheet} />}
    <Losses {...props} />
  </>
);
