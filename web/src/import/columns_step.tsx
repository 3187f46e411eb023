// SPDX-License-Identifier: Apache-2.0
import type {ComponentChildren as Children} from "preact";
import {describePermanence} from "../registers/audience";
import {t} from "../texts";
import "../texts/en/import";
import {Button, Note} from "../ui/basics";
import {SourcePicture} from "./picture/source_picture";
import {isOpen} from "./preview";
import {FileNotes, OpenQuestions, Questions, nameColumn} from "./questions";
import {describeFailure} from "./remarks";
import type {Source} from "./source";

const JOIN = "+";

function ColumnRow({source, index}: {source: Source; index: number}) {
  const {example, field: path = ""} = source.layout.value!.columns[index];
  const name = nameColumn(source, index);
  const field = source.findField(path);
  const nameAll = (columns: number[]) => columns.map((one) => nameColumn(source, one)).join(" + ");
  const joins = source.fields.filter(({isText, isFixed}) => isText && !isFixed).flatMap((one) => {
    const columns = source.findColumns(one.path);
    const joined = columns.includes(index) ? columns : [...columns, index];
    if (joined.length < 2) return [];
    return <option value={JOIN + one.path}>{one.label}: {nameAll(joined)}</option>;
  });
  function choose(value: string) {
    const isJoin = value.startsWith(JOIN);
    source.assign(index, value.slice(isJoin ? 1 : 0), isJoin);
    source.read();
  }
  return <tr>
    <th scope="row"><b><bdi>{name}</bdi></b></th>
    <td class="wide"><bdi>{example.slice(0, 80)}</bdi></td>
    <td>
      <select aria-label={t.import.columnBecomes(name)}
        value={(source.findColumns(path).length > 1 ? JOIN : "") + path}
        onChange={({currentTarget}) => choose(currentTarget.value)}>
        {source.fields.filter((one) => !one.isFixed || one === field)
          .map((one) => <option value={one.path}>{one.label}</option>)}
        <option value="">{t.import.leaveOut}</option>
        {joins.length > 0 && <optgroup label={t.import.join}>{joins}</optgroup>}
      </select>
    </td>
    <td>{field && <span class="pill" data-kind={field.isPrivate ? "good" : "warn"}>
      {field.isPrivate ? t.import.private : t.import.public}
    </span>}</td>
  </tr>;
}

/** Lets the user overrule what the node has found without asking. */
function Place({source}: {source: Source}) {
  const {sheet, sheets, header_row} = source.layout.value!;
  const isAsked = source.questions.value.some(({option}) => option === "sheet");
  return <div class="row">
    {sheets.length > 1 && !isAsked && <div class="field short">
      <label for="import-sheet">{t.import.sheet}</label>
      <select id="import-sheet" value={sheet}
        onChange={({currentTarget}) => (source.chooseSheet(currentTarget.value), source.read())}>
        {sheets.map((name) => <option value={name}>{name}</option>)}
      </select>
    </div>}
    <div class="field short">
      <label for="import-header">{t.import.headerRow}</label>
      <input id="import-header" type="number" min={1} max={1_048_576} value={header_row || ""}
        onChange={({currentTarget: {valueAsNumber, validity}}) =>
          (source.chooseHeaderRow(validity.valid && valueAsNumber || 0), source.read())}/>
    </div>
  </div>;
}

function Columns({source}: {source: Source}) {
  const {columns, format, encoding} = source.layout.value!;
  if (columns.length === 0) return null;
  return <>
    <h2>{t.import.whichColumn}</h2>
    <Place source={source}/>
    <table class="grid">
      <thead><tr>
        <th>{t.import.inFile}</th><th class="wide">{t.import.firstRow}</th>
        <th>{t.import.becomes}</th><th>{t.import.visibility}</th>
      </tr></thead>
      <tbody>{columns.map((_, index) => <ColumnRow source={source} index={index}/>)}</tbody>
    </table>
    <p class="under after">
      {describePermanence()} {format === "csv" && t.import.encoding(encoding)}
    </p>
  </>;
}

/** It alone follows `isReading`, so the controls keep the user's choice until the node answers. */
function CheckButton({source, onCheck}: {source: Source; onCheck: () => void}) {
  const isBlocked = !!source.error.value || source.layout.value!.questions.some(isOpen);
  return <Button class="main" disabled={isBlocked || source.isReading.value} onClick={onCheck}>
    {t.import.check}
  </Button>;
}

type Props = {source: Source; onCheck: () => void; onBack: () => void; children: Children};

export function ColumnsStep({source, onCheck, onBack, children}: Props) {
  const retry = <Button onClick={() => source.read()}>{t.common.retry}</Button>;
  return <section>
    <FileNotes source={source} isPictured={!!source.layout.value!.picture}/>
    {children}
    <Questions source={source} onAnswer={() => source.read()}/>
    <Columns source={source}/>
    <SourcePicture source={source}/>
    <div role="status" class="after">
      {source.error.value
        ? <Note kind="bad" title={describeFailure(source.error.value)} buttons={retry}/>
        : <OpenQuestions source={source}/>}
    </div>
    <div class="buttons after">
      <CheckButton source={source} onCheck={onCheck}/>
      <Button onClick={onBack}>{t.common.back}</Button>
    </div>
  </section>;
}
