// SPDX-License-Identifier: Apache-2.0
// The members of a registered collection, and the user's edits of them.
import type {JSX} from "preact";
import {propertyOf} from "../registers/properties";
import {isShownAsPrivate} from "../registers/schema";
import {labelIn, scopeOfCollection} from "../registers/scope";
import type {Description} from "../state/descriptions";
import {language, t} from "../texts";
import {labelOf} from "../texts/format";
import {Button} from "../ui/basics";
import type {Edit} from "./requests";
import {DecimalsSelect, nameType} from "./sheet_form";

const KINDS = ["string", "text", "int", "decimal", "date", "bool", "choice", "file"];
const DECIMALS_MAX = 9;

type Props = {
  collection: Description;
  /** The collections of the contract, to which a new member can refer. */
  targets: string[];
  /** Those of all collections. */
  edits: Edit[]; onChange: (edits: Edit[]) => void;
};

const replace = (edits: Edit[], before?: Edit, after?: Edit): Edit[] => before
  ? edits.flatMap((one) => one === before ? after ?? [] : one)
  : [...edits, ...after ? [after] : []];

function MemberRow({collection, edits, onChange, member}: Props & {member: string}): JSX.Element {
  const label = labelIn(scopeOfCollection(collection.name), [member]);
  const edit = edits.find((one) => one.collection === collection.name && one.member === member);
  const change = (after?: Omit<Edit, "collection">): void =>
    onChange(replace(edits, edit, after && {...after, collection: collection.name, member}));
  const schema = propertyOf(collection.schema, member);
  const isKey = collection.key.includes(member);
  const isRemoved = edit?.verb === "remove";
  return <tr>
    <th scope="row">
      <input dir="auto" aria-label={`${t.designer.name}: ${label}`} value={edit?.label ?? label}
        disabled={isRemoved} onInput={({currentTarget: {value}}) => change(value === label
          ? undefined : {verb: "rename", label: value, language: language.value})}/>
    </th>
    <td data-name={t.import.visibility}>
      {isShownAsPrivate(schema) ? t.import.private : t.import.public}
      {isKey && ` · ${t.designer.key}`}
    </td>
    <td data-name={t.designer.remove}>
      <input type="checkbox" aria-label={`${t.designer.remove}: ${label}`} checked={isRemoved}
        disabled={isKey} onChange={() => change(isRemoved ? undefined : {verb: "remove"})}/>
    </td>
  </tr>;
}

type ValueProps = {edit: Edit; change: (part: Partial<Edit>) => void};

function ValueField({edit, change}: ValueProps): JSX.Element {
  const choices = edit.type === "bool" ? [["true", t.common.yes], ["false", t.common.no]]
    : edit.type === "choice" && edit.choices?.map((one) => [one.trim(), one]);
  const update = ({currentTarget}: {currentTarget: {value: string}}): void =>
    change({value: currentTarget.value});
  const type = edit.type === "date" ? "date"
    : ["int", "decimal"].includes(edit.type!) ? "number" : "text";
  return <div class="field">
    <label for={`value-${edit.member}`}>{t.designer.oldRecordsGet}</label>
    {choices ? <select id={`value-${edit.member}`} value={edit.value} onChange={update}>
      <option value="">{t.designer.noValue}</option>
      {choices.map(([value, name]) => value && <option value={value}>{name}</option>)}
    </select> : <input id={`value-${edit.member}`} type={type as "text"} step="any"
      value={edit.value}
      placeholder={t.designer.noValue} onInput={update}/>}
  </div>;
}

function NewMember({targets, edits, onChange, edit}: Props & {edit: Edit}): JSX.Element {
  const change = (part: Partial<Edit>): void => onChange(replace(edits, edit, {...edit, ...part}));
  const mustBePublic = edit.type === "ref" || edit.type === "choice";
  function chooseType(value: string): void {
    const [type, target] = value.split(":");
    change({type, target, value: "", public: type === "ref" || type === "choice"});
  }
  return <fieldset class="group">
    <legend>{t.designer.newColumn}</legend>
    <div class="row">
      <label class="field">{t.designer.newName}
        <input dir="auto" value={edit.label}
          onInput={({currentTarget}) => change({label: currentTarget.value})}/>
      </label>
      <div class="field">
        <label for={`type-${edit.member}`}>{t.designer.type}</label>
        <select id={`type-${edit.member}`} value={edit.target ? `ref:${edit.target}` : edit.type}
          onChange={({currentTarget}) => chooseType(currentTarget.value)}>
          {[...KINDS, ...targets.map((name) => `ref:${name}`)].map((type) =>
            <option value={type}>{nameType(type, labelOf)}</option>)}
        </select>
      </div>
      {edit.type === "decimal" && <div class="field">
        <label for={`decimals-${edit.member}`}>{t.designer.decimals}</label>
        <DecimalsSelect id={`decimals-${edit.member}`} value={edit.decimals ?? 2} min={1}
          max={DECIMALS_MAX} onChange={(decimals) => change({decimals})}/>
      </div>}
      {edit.type === "choice" && <label class="field">{t.designer.choices}
        <input dir="auto" value={edit.choices?.join(";")}
          onInput={({currentTarget}) =>
            change({choices: currentTarget.value.split(";"), value: ""})}/>
      </label>}
      {edit.public && edit.type !== "ref" && edit.type !== "file" &&
        <ValueField edit={edit} change={change}/>}
    </div>
    {edit.type === "decimal" && <p class="under">{t.designer.decimalsStay}</p>}
    <div class="row">
      <label class="tickbox">
        <input type="checkbox" checked={edit.public} disabled={mustBePublic}
          onChange={({currentTarget}) => change({public: currentTarget.checked, value: ""})}/>
        <span>{t.import.public} <small class="under">{t.import.publicAdvice}</small></span>
      </label>
      <Button onClick={() => onChange(replace(edits, edit))}>{t.designer.remove}</Button>
    </div>
  </fieldset>;
}

let addedMembers = 0;

export function CollectionForm(props: Props): JSX.Element {
  const {collection, edits, onChange} = props;
  const members = [...new Set(collection.order)].filter((name) =>
    !name.includes(".") && name !== "revision" && !(collection.isOwned && name === "owner"));
  // The node names a new member after its label.  Until then, a number identifies its controls.
  const add = (): void => onChange([...edits, {verb: "add", collection: collection.name,
    member: String(++addedMembers), label: "", type: "string", public: false}]);
  return <section>
    <h2><bdi>{labelOf(collection.name)}</bdi></h2>
    <table class="stack grid members">
      <thead><tr>
        <th>{t.designer.name}</th><th>{t.import.visibility}</th><th>{t.designer.remove}</th>
      </tr></thead>
      <tbody>{members.map((member) => <MemberRow key={member} {...props} member={member}/>)}</tbody>
    </table>
    {edits.filter((edit) => edit.verb === "add" && edit.collection === collection.name)
      .map((edit) => <NewMember key={edit.member} {...props} edit={edit}/>)}
    <p class="after"><Button icon="plus" onClick={add}>{t.designer.addColumn}</Button></p>
  </section>;
}
