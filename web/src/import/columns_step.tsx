// SPDX-License-Identifier: Apache-2.0
import {t} from "../texts";
import {Button, Note} from "../ui/basics";
import type {Columns} from "./columns";
import type {Source} from "./job";

type ColumnProps = {source: Source; columns: Columns; onChange: (columns: Columns) => void};

function Column({source, columns, onChange, index}: ColumnProps & {index: number}) {
  const name = source.header[index] || t.import.column(index + 1);
  const field = columns.matches[index];
  const choose = (option: number) => onChange(columns.assign(index, columns.fields[option]));
  return <tr>
    <th scope="row"><b>{name}</b></th>
    <td class="wide"><bdi>{source.rows[0].cells[index]?.slice(0, 80)}</bdi></td>
    <td>
      <select aria-label={t.import.columnBecomes(name)}
        onChange={({currentTarget}) => choose(currentTarget.selectedIndex)}>
        {[...columns.fields, undefined].map((one) =>
          <option selected={one === field}>{one?.label ?? t.import.leaveOut}</option>)}
      </select>
    </td>
    <td>{field && <span class="pill" data-kind={field.isPrivate ? "good" : "warn"}>
      {field.isPrivate ? t.import.private : t.import.public}
    </span>}</td>
  </tr>;
}

export function ColumnsStep(props: ColumnProps & {onCheck: () => void; onBack: () => void}) {
  const {source, columns: {fields, matches}, onCheck, onBack} = props;
  const missing = fields.find((field) => field.isRequired && !matches.includes(field));
  return <section>
    <h2>{t.import.whichColumn}</h2>
    <table class="grid">
      <thead><tr>
        <th>{t.import.inFile}</th><th class="wide">{t.import.firstRow}</th>
        <th>{t.import.becomes}</th><th>{t.import.visibility}</th>
      </tr></thead>
      <tbody>{source.header.map((_, index) => <Column {...props} index={index}/>)}</tbody>
    </table>
    <p class="under after">{t.import.publicAdvice} {t.import.encoding(source.encoding)}</p>
    <div role="status" class="after">
      {missing && <Note kind="warn" title={t.import.noColumn(missing.label)}/>}
    </div>
    <div class="buttons after">
      <Button class="main" disabled={!!missing} onClick={onCheck}>{t.import.check}</Button>
      <Button onClick={onBack}>{t.common.back}</Button>
    </div>
  </section>;
}
