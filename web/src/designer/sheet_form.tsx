// SPDX-License-Identifier: Apache-2.0
// What becomes of one sheet.  A control shows the user's choice at once, or else the proposal.
import type {JSX} from "preact";
import {useRef} from "preact/hooks";
import {FileError, type NodeRemark} from "../import/preview";
import {QuestionField} from "../import/questions";
import {describeFailure, describeRemark} from "../import/remarks";
import type {Asked} from "../import/source";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {Note} from "../ui/basics";
import {hasProtocol3, nameType} from "./columns";
import {Tick, listDecimals} from "./controls";
import type {Column, ColumnChoices, Sheet, SheetChoices} from "./requests";

type Props = {
  sheet: Sheet;
  sheets: Sheet[];
  chosen: SheetChoices;
  onChange: (chosen: SheetChoices) => void;
  onEncoding: (encoding: string) => void;
};

export const nameColumn = (column: Column, index: number): string =>
  column.label || t.import.column(index + 1);

/** Says whether the register computes a formula, or why it keeps only its values. */
export function FormulaNote({column: {formula}}: {column: Column}): JSX.Element | null {
  const texts: Record<string, (values: Record<string, string | number>) => string> =
    t.designer.workbookFormulas;
  return formula ? (
    <small class="formula">
      <code>={formula.params.formula}</code>{" "}
      {[
        formula.code,
        ...["today", "decimals", "total", "count"].filter((name) => name in formula.params),
      ]
        .map((name) => texts[name](formula.params))
        .join(" ")}
    </small>
  ) : null;
}

function describeOmission(remark: NodeRemark): string {
  const texts: Record<string, string> = t.designer.omissions;
  if (Object.hasOwn(texts, remark.code)) return texts[remark.code];
  return ["no_table", "no_key"].includes(remark.code)
    ? describeRemark(remark)
    : describeFailure(new FileError(remark));
}

/** Names the first row that does not fit the type, or that has made the column a text. */
function Misfits({column, type}: {column: Column; type: Column["types"][0]}): JSX.Element | null {
  const blanks = column.optional || column.key ? 0 : column.blanks;
  if (column.doubt)
    return (
      <small class="error">
        {t.designer.doubt(column.doubt.row, describeRemark(column.doubt.remark))}
        {["string", "choice"].includes(type.type) && ` ${t.designer.staysText}`}
      </small>
    );
  const missed = column.types.find((one) => one.type === column.missed_type);
  if (missed && blanks === 0)
    return (
      <small class="error">
        {t.designer.missedType(
          nameType(missed.type, String),
          formatNumber(missed.misfits),
          missed.row,
        )}
      </small>
    );
  const count = type.misfits + blanks;
  if (count === 0) return null;
  const row = Math.min(type.row || Infinity, blanks > 0 ? column.blank_row : Infinity);
  const limits: Record<string, string> = t.designer.textLimits;
  return (
    <small class="error">
      {t.designer.misfits(formatNumber(count), row)} {type.misfits > 0 && limits[type.type]}
    </small>
  );
}

function KeyNote({sheet}: Props): JSX.Element | null {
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

function changeColumn(chosen: SheetChoices, change: ColumnChoices): SheetChoices {
  const before = chosen.columns.find(({index}) => index === change.index);
  return {
    ...chosen,
    columns: [...chosen.columns.filter((one) => one !== before), {...before, ...change}],
  };
}

function ColumnRow({sheet, sheets, chosen, onChange, index}: Props & {index: number}): JSX.Element {
  const proposed = sheet.columns[index];
  const column = {...proposed, ...chosen.columns.find((one) => one.index === index)};
  const name = nameColumn(proposed, index);
  const type =
    column.types.find((one) => one.type === column.type) ??
    column.types.find((one) => one.type === proposed.type)!;
  const mustBePublic = proposed.key || /^(ref|table)/.test(type.type);
  const isComputed = type.type === "computed";
  const change = (part: Partial<ColumnChoices>): void =>
    onChange(changeColumn(chosen, {index, ...part}));
  // The node proposes a key only if no column is chosen, so the first choice names all its parts.
  const changeKey = (key: boolean): void =>
    onChange(
      changeColumn(
        chosen.columns.some((one) => one.key)
          ? chosen
          : sheet.columns.reduce(
              (all, one, at) => (one.key ? changeColumn(all, {index: at, key: true}) : all),
              chosen,
            ),
        {index, key: key || undefined},
      ),
    );
  const place = sheets.length > 1 ? ` (${sheet.label})` : "";
  const tick = (
    title: string,
    isTicked: boolean,
    onTick: (to: boolean) => void,
    isFixed = false,
  ) => (
    <td data-name={title}>
      <input
        type="checkbox"
        aria-label={`${title}: ${name}${place}`}
        checked={isTicked}
        disabled={isFixed}
        onChange={({currentTarget}) => onTick(currentTarget.checked)}
      />
    </td>
  );
  const isOut = column.left_out;
  const isTaken = sheet.columns.some(
    (one, at) => at !== index && !one.left_out && one.label !== "" && one.label === proposed.label,
  );
  return (
    <tr data-left-out={isOut}>
      <th scope="row">
        <input
          dir="auto"
          aria-label={`${t.designer.name}: ${column.header || name}`}
          value={column.label}
          placeholder={name}
          disabled={isOut}
          onInput={({currentTarget}) => change({label: currentTarget.value})}
        />
        {isTaken && !isOut && <small class="error">{t.designer.columnTaken(name)}</small>}
      </th>
      <td class="examples" data-name={t.designer.examples}>
        <span>
          {column.examples.map((example, at) => (
            <>
              {at > 0 && " · "}
              <bdi>{example}</bdi>
            </>
          ))}
        </span>
      </td>
      <td data-name={t.designer.type}>
        <select
          aria-label={`${t.designer.type}: ${name}`}
          value={type.type}
          disabled={isOut}
          onChange={({currentTarget}) => change({type: currentTarget.value})}
        >
          {column.types.map((one) => (
            <option key={one.type} value={one.type}>
              {nameType(one.type, (number) => sheets[Number(number) - 1].label)}
            </option>
          ))}
        </select>
        {type.type === "decimal" && !isOut && (
          <select
            aria-label={`${t.designer.decimals}: ${name}`}
            value={column.decimals}
            onChange={({currentTarget}) => change({decimals: Number(currentTarget.value)})}
          >
            {listDecimals(column.decimals_min, column.decimals_max).map(([count, label]) => (
              <option key={count} value={count}>
                {label}
              </option>
            ))}
          </select>
        )}
        {!isOut && proposed.choices && <small dir="auto">{proposed.choices.join(" · ")}</small>}
        {!isOut && <FormulaNote column={proposed} />}
        {!isOut && <Misfits column={{...column, key: proposed.key}} type={type} />}
      </td>
      {tick(t.designer.key, column.key ?? proposed.key, changeKey, isOut)}
      {tick(
        t.designer.required,
        proposed.key || !column.optional,
        (to) => change({optional: !to}),
        isOut || proposed.key || isComputed,
      )}
      {tick(
        t.import.public,
        !isOut && (mustBePublic || (isComputed ? proposed : column).public),
        (to) => change({public: to || undefined}),
        isOut || mustBePublic || isComputed,
      )}
      {tick(t.import.leaveOut, isOut, (to) => change({left_out: to}))}
    </tr>
  );
}

/** The node no longer asks what is answered, but the user may change an answer. */
function Questions({sheet, chosen, onChange, onEncoding}: Props): JSX.Element {
  const asked = useRef(new Map<string, Asked>()).current;
  for (const question of sheet.questions)
    asked.set(question.option, {...question, answer: asked.get(question.option)?.answer});
  for (const [option, {answer}] of asked)
    if (!answer && !sheet.questions.some((one) => one.option === option)) asked.delete(option);
  function choose(question: Asked, value: string): void {
    question.answer = value;
    if (question.option === "encoding") onEncoding(value);
    else onChange({...chosen, [question.option.replace("-", "_")]: value});
  }
  const names: Record<string, string> = t.import.choices;
  return (
    <>
      {[...asked.values()].map((question) => (
        <QuestionField
          key={question.option}
          question={question}
          name={`${sheet.name} ${question.option}`}
          legend={describeRemark(question.remark)}
          nameOf={(value) => names[value] ?? value}
          onChoose={(value) => choose(question, value)}
        />
      ))}
    </>
  );
}

/** The text for a faulty row is made to stand beside that row, so it lacks its number. */
function describeNote(row: number, remark: NodeRemark): string {
  const text = describeRemark({...remark, params: {row, ...remark.params}});
  return ["too_many_cells", "stray_separator", "summary_row"].includes(remark.code)
    ? t.designer.doubt(row, text)
    : text;
}

function Columns(props: Props): JSX.Element {
  const {sheet, chosen, onChange} = props;
  const notes = sheet.notes.map(({row, remark}) => describeNote(row, remark));
  const chooseHeader = ({valueAsNumber: row}: HTMLInputElement): void =>
    onChange({...chosen, columns: [], header_row: Number.isInteger(row) && row > 0 ? row : 0});
  const {designer} = t;
  return (
    <>
      <div class="row">
        <label class="field">
          {designer.listName}
          <input
            dir="auto"
            value={chosen.label ?? sheet.label}
            onInput={({currentTarget}) => onChange({...chosen, label: currentTarget.value})}
          />
        </label>
        <label class="field narrow">
          {t.import.headerRow}
          <input
            type="number"
            min={1}
            defaultValue={sheet.import.header_row}
            onInput={({currentTarget}) => chooseHeader(currentTarget)}
          />
        </label>
      </div>
      <Questions {...props} />
      {notes.length > 0 && (
        <Note kind="warn" title={designer.leftBehind}>
          {[...new Set(notes)].map((note) => (
            <span key={note}>
              <br />
              {note}
            </span>
          ))}
        </Note>
      )}
      {hasProtocol3() && (
        <Tick
          label={designer.number}
          advice={designer.numberAdvice}
          value={!chosen.columns.some(({key}) => key) && (chosen.number ?? sheet.number)}
          onChange={(number) =>
            onChange({
              ...chosen,
              number,
              columns: chosen.columns.map((one) => ({...one, key: undefined})),
            })
          }
        />
      )}
      <KeyNote {...props} />
      <table class="stack grid columns">
        <thead>
          <tr>
            {[
              designer.name,
              designer.examples,
              designer.type,
              designer.key,
              designer.required,
              t.import.public,
              t.import.leaveOut,
            ].map((title) => (
              <th>{title}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {sheet.columns.map((_, index) => (
            <ColumnRow {...props} index={index} />
          ))}
        </tbody>
      </table>
      {!hasProtocol3() && sheet.columns.some((one) => one.type === "decimal" && !one.left_out) && (
        <p class="under after">{designer.decimalsStay}</p>
      )}
    </>
  );
}

export function SheetForm(props: Props): JSX.Element {
  const {sheet, sheets, chosen, onChange} = props;
  const isLeftOut = chosen.left_out ?? sheet.left_out;
  return (
    <section>
      <header class="row">
        <h2>
          <bdi>{sheet.list_of ?? (sheet.name || sheet.label)}</bdi>{" "}
          {!sheet.left_out && (
            <small class="under">{t.import.rows(formatNumber(sheet.rows))}</small>
          )}
        </h2>
        {sheets.length > 1 && (
          <label class="tickbox">
            <input
              type="checkbox"
              checked={isLeftOut}
              onChange={({currentTarget}) => onChange({...chosen, left_out: currentTarget.checked})}
            />
            {t.designer.leaveSheetOut}
          </label>
        )}
      </header>
      {isLeftOut && sheet.why_left_out && (
        <p class="under">{describeOmission(sheet.why_left_out)}</p>
      )}
      {!isLeftOut &&
        !sheet.left_out &&
        (sheet.list_of ? <p class="under">{t.designer.listTable}</p> : <Columns {...props} />)}
    </section>
  );
}
