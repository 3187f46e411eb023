// SPDX-License-Identifier: Apache-2.0
// The form that adjusts one table.  A control shows the user's choice at once, or else the proposal.
import type {JSX} from "preact";
import type {NodeRemark} from "../../import/preview";
import {Examples} from "../../import/questions";
import {t} from "../../texts";
import "../../texts/en/import";
import {TextField, Tick, listDecimals} from "../controls";
import {type SheetProps, changeColumn} from "../proposal/choices";
import {
  describeFormula,
  describeMisfits,
  isReference,
  nameColumn,
  nameProposedType,
} from "../proposal/wording";
import type {ColumnChoices} from "../requests";

export const Formula = ({remark}: {remark: NodeRemark}): JSX.Element => (
  <>
    <code>={remark.params.formula}</code> {describeFormula(remark)}
  </>
);

function ColumnRow({
  sheet,
  sheets,
  chosen,
  onChange,
  index,
}: SheetProps & {index: number}): JSX.Element {
  const proposed = sheet.columns[index];
  const column = {...proposed, ...chosen.columns.find((one) => one.index === index)};
  const name = nameColumn(proposed, index);
  const type =
    column.types.find((one) => one.type === column.type) ??
    column.types.find((one) => one.type === proposed.type)!;
  const mustBePublic = proposed.key || isReference(type.type);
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
          <Examples texts={column.examples} />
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
              {nameProposedType(one.type, sheets)}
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
        {!isOut && proposed.formula && (
          <small class="formula">
            <Formula remark={proposed.formula} />
          </small>
        )}
        {!isOut && <small class="error">{describeMisfits(proposed, sheets)}</small>}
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

export function SheetForm(props: SheetProps): JSX.Element {
  const {sheet, chosen, onChange} = props;
  const {designer} = t;
  // The columns to the left of a block are empty.
  const first = sheet.columns.findIndex(
    (one) => one.header || one.examples.length > 0 || !one.left_out,
  );
  return (
    <>
      <TextField
        label={designer.listName}
        value={chosen.label ?? sheet.label}
        onChange={(label) => onChange({...chosen, label})}
      />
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
          {sheet.columns.map(
            (_, index) => index >= first && <ColumnRow {...props} index={index} />,
          )}
        </tbody>
      </table>
      <p class="under after">{designer.privateAdvice}</p>
    </>
  );
}
