// SPDX-License-Identifier: Apache-2.0
import {useState} from "preact/hooks";
import {t} from "../texts";
import "../texts/en/forms";
import "../texts/en/import";
import {formatNumber} from "../texts/format";
import {Button} from "../ui/basics";
import {ColumnChange} from "./column_change";
import type {Job} from "./job";
import {type Finding, type Row, isChange} from "./row";
import type {Source} from "./source";

const PAGE_ROWS = 10;
/** With more columns, the cells of a row wrap, so that all of them and its result stay visible. */
const COLUMNS_IN_LINE_MAX = 4;

/** Rows change in place, and a component is drawn again only if a property differs. */
type RowProps = {job: Job; row: Row; isLeftOut?: boolean};
type Abilities = {isEditable?: boolean; canLeaveOut?: boolean};
type EditorProps = RowProps & {column: number; label: string; isInvalid: boolean};

function Result({job, row: {number, status, remark, risk, finding}, isLeftOut}: RowProps) {
  const isFaulty = status === "faulty";
  const isWarning = isChange({status});
  const kind = isWarning ? "hint warning" : isFaulty && !isLeftOut ? "error" : "hint";
  return <td id={`result-${number}`} class="result">
    {remark ? <p class={kind}>{isWarning && t.import.warning} {remark.text}</p>
      : status !== "corrected" && <span class="pill" data-kind="good">{t.import.is[status]}</span>}
    {(status === "corrected" || (isFaulty && risk && !isLeftOut)) &&
      finding.changes?.map((difference) => <ColumnChange {...difference} source={job.source}
        conflict={finding.conflicts?.find(({member}) => member === difference.member)}/>)}
  </td>;
}

function CellEditor({job, row, column, label, isInvalid, isLeftOut}: EditorProps) {
  const value = row.cells[column] ?? "";
  // An input would hide line breaks, and join the lines with the first key.
  const [original] = useState(value);
  const props = {
    value, disabled: isLeftOut,
    // Browsers would otherwise store private values, or send them to a spelling service.
    autocomplete: "off", spellcheck: false,
    "aria-label": t.import.cell(label, row.number),
    "aria-invalid": isInvalid,
    "aria-describedby": `result-${row.number}`,
    onInput: (event: {currentTarget: {value: string}}) =>
      job.edit(row, column, event.currentTarget.value),
  };
  return /[\r\n]/.test(original) ? <textarea rows={3} {...props}/>
    : <input size={Math.max(original.length, 3)} {...props}/>;
}

/** Returns the label of each column that is not left out.  Joined ones keep their own names. */
const listLabels = ({source}: Job) => source.layout.value!.columns.map(({name, field}) =>
  source.findColumns(field).length > 1 && name ? name : source.findField(field)?.label);

/** Shows what is saved if the cell is spelt in another way, as a date or a number can be. */
function SavedValue(props: {source: Source; finding: Finding; column: number}) {
  const {source, finding, column} = props;
  const field = source.findField(source.layout.value!.columns[column].field)!;
  const cell = finding.cells[column]?.trim();
  const value = field.show(field.getFrom(finding.action));
  const isShown = !field.isText && cell && value && value !== cell;
  return isShown ? <p class="hint">{t.import.readAs(value)}</p> : null;
}

const Line = ({job, row, isLeftOut, isEditable, canLeaveOut}: RowProps & Abilities) => <tr>
  <th scope="row" data-name={t.import.row}>{row.number}</th>
  {listLabels(job).map((label, column) => label && <td data-name={label}>
    {isEditable ? <CellEditor job={job} row={row} column={column} label={label}
        isInvalid={row.status === "faulty" && !(row.isLeftOut && row.isDecided) &&
          row.remark?.column === column}
        isLeftOut={row.isLeftOut && row.isDecided}/>
      : <bdi>{row.cells[column]}</bdi>}
    <SavedValue source={job.source} finding={row.finding} column={column}/>
  </td>)}
  <Result job={job} row={row} isLeftOut={isLeftOut}/>
  {canLeaveOut && <td><Button onClick={() => job.setLeftOut([row], !isLeftOut)}>
    {isLeftOut ? t.import.include : t.import.leaveOut}
  </Button></td>}
</tr>;

/** Shows rows of the file, one page at a time. */
export function RowTable({job, rows, ...abilities}: {job: Job; rows: Row[]} & Abilities) {
  const [wanted, setFirst] = useState(0);
  const first = wanted < rows.length ? wanted : 0;
  const end = Math.min(first + PAGE_ROWS, rows.length);
  const wraps = listLabels(job).filter(Boolean).length > COLUMNS_IN_LINE_MAX;
  return <>
    <table class={`stack rows ${wraps ? "wrapped" : ""} ${abilities.isEditable ? "editable" : ""}`}>
      <thead><tr>
        <th>{t.import.row}</th>
        {listLabels(job).map((label) => label && <th>{label}</th>)}
        <th colSpan={abilities.canLeaveOut ? 2 : 1}>{t.import.result}</th>
      </tr></thead>
      <tbody>{rows.slice(first, end).map((row) =>
        <Line key={row.number} job={job} row={row} isLeftOut={row.isLeftOut} {...abilities}/>)}
      </tbody>
    </table>
    {rows.length > PAGE_ROWS && <div class="pages">
      <p>{t.table.range(formatNumber(first + 1), formatNumber(end), formatNumber(rows.length))}</p>
      <Button disabled={first === 0} onClick={() => setFirst(first - PAGE_ROWS)}>
        {t.table.previous}
      </Button>
      <Button disabled={end === rows.length} onClick={() => setFirst(end)}>{t.table.next}</Button>
    </div>}
  </>;
}
