// SPDX-License-Identifier: Apache-2.0
// Proposes the version of a register that gives a table a certificate, or changes it.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {loadCertifiedTexts} from "../../certificates/texts";
import {describeDuties, isForWork, listUsedRoles} from "../../members/roles";
import {readTableRights} from "../../members/table_rights";
import {reportFailure} from "../../records/failure";
import {describePermanence} from "../../registers/audience";
import {type Column, isSignOff} from "../../registers/columns";
import {listWithPaths} from "../../registers/paths";
import {isReplaced} from "../../registers/served_columns";
import {findCertificateKind} from "../../state/certificates";
import {singularOf} from "../../state/labels";
import {t} from "../../texts";
import {labelOf} from "../../texts/format";
import {Button, Note} from "../../ui/basics";
import {followIssuers} from "../access";
import {type ChangeBasis, ChangeSheet} from "../change_sheet";
import {showWithSource} from "../column_sheets";
import {listDeclaredColumns} from "../columns";
import {Conditions, isCompleteCondition} from "../conditions";
import {type Option, SelectField, TextField, Tick} from "../controls";
import {convertCondition} from "../conversion/convert_condition";
import type {EditProps} from "../edit_forms";
import type {Edit} from "../requests";
import {Needs, listPrivateTables} from "./needs";

/** A proof has only stored values. */
const listStored = (table: string): Column[] =>
  listDeclaredColumns(table).filter(({name, isDerived}) => !isDerived && !isReplaced(table, name));

const listDates = (table: string): Column[] =>
  listDeclaredColumns(table).filter(({name, kind}) => kind === "date" && !isReplaced(table, name));

/**
 * A new certificate needs all sign-offs of its table, and those who add records issue it.  If the
 * table has a date, the edit lacks `member` until the user has chosen the end.
 */
function startEdit(collection: string): Edit {
  const kind = findCertificateKind(collection);
  const signOffs = listStored(collection).filter(isSignOff);
  return {
    verb: "set_certificate",
    collection,
    value: kind?.title ?? t.certified.design.usualTitle(singularOf(collection)),
    columns: kind?.shown ?? [],
    roles: kind?.roles ?? readTableRights(collection).create.flatMap(({roles}) => roles),
    member: kind?.until ?? (listDates(collection).length > 0 ? undefined : ""),
    where:
      kind?.where.map(convertCondition) ??
      signOffs.map(({name}) => ({member: name, op: "not_empty"})),
  };
}

type TicksProps = {
  legend: string;
  hint?: string;
  options: Option[];
  value: string[];
  onChange: (value: string[]) => void;
};

/** The result has the order in which the user has ticked. */
const OrderedTicks = ({legend, hint, options, value, onChange}: TicksProps): JSX.Element => (
  <fieldset>
    <legend>{legend}</legend>
    {hint && <p class="under">{hint}</p>}
    <div class="ticks">
      {options.map(([name, label]) => (
        <Tick
          key={name}
          label={label}
          value={value.includes(name)}
          onChange={(to) => onChange(to ? [...value, name] : value.filter((one) => one !== name))}
        />
      ))}
    </div>
  </fieldset>
);

const UNANSWERED = "?";

function EndField({edit: {collection, member}, change}: EditProps): JSX.Element | null {
  const {design: words, end} = t.certified;
  const dates = listDates(collection);
  const chosen = dates.find(({name}) => name === member);
  const options: Option[] = [
    ...dates.map(({name, label, isPrivate}): Option => [
      name,
      isPrivate ? words.privateColumn(label) : label,
    ]),
    ["", words.noEnd],
  ];
  return dates.length === 0 ? null : (
    <>
      <SelectField
        label={words.until}
        value={member ?? UNANSWERED}
        options={member === undefined ? [[UNANSWERED, words.chooseEnd], ...options] : options}
        onChange={(to) => change({member: to})}
      />
      <div role="status">
        {!chosen && <p class="under">{words.endAdvice}</p>}
        {(chosen?.isPrivate || chosen?.isDerived) && (
          <Note kind="warn" title={end.isPublic}>
            {describePermanence()} {words.followsEnd}
          </Note>
        )}
      </div>
    </>
  );
}

function ValidityFields({edit, change}: EditProps): JSX.Element {
  const words = t.certified.design;
  const tested = listStored(edit.collection).filter(
    ({isPrivate, kind}) => !isPrivate && kind !== "wallet" && kind !== "organisation",
  );
  return (
    <fieldset>
      <legend>{words.validity}</legend>
      <EndField edit={edit} change={change} />
      {edit.where!.length === 0 && <Note kind="warn" title={words.anyRecord} />}
      {tested.some(isSignOff) && <p class="under">{words.signOff}</p>}
      <Conditions
        columns={tested}
        isCheck={false}
        dateRelation="ge"
        advice={words.onlyPublic}
        value={edit.where!}
        onChange={(where) => change({where})}
      />
    </fieldset>
  );
}

function CertificateSheet({basis}: {basis: ChangeBasis}): JSX.Element {
  const words = t.certified.design;
  const [first] = useState(() => startEdit(basis.collection));
  const [edit, setEdit] = useState(first);
  const change = (part: Partial<Edit>): void => setEdit({...edit, ...part});
  const {value = "", columns = [], roles = [], where = []} = edit;
  const shown = listWithPaths(basis.collection, (table) =>
    listStored(table).filter((one) => !isSignOff(one)),
  )
    .filter((one) => one.name.split(".").length <= 2)
    .map(({name, label, isPrivate}): Option => [
      name,
      isPrivate ? words.privateColumn(label) : label,
    ]);
  const offered = listUsedRoles().filter(
    (role) => roles.includes(role) || role === "admin" || isForWork(role),
  );
  const isReady =
    JSON.stringify(edit) !== JSON.stringify(first) &&
    !!value.trim() &&
    columns.length > 0 &&
    roles.length > 0 &&
    edit.member !== undefined &&
    where.every(isCompleteCondition);
  return (
    <ChangeSheet
      basis={basis}
      edits={isReady ? [edit] : []}
      ticks={followIssuers(roles, listPrivateTables(edit))}
    >
      <div class="rights-form roomy">
        <Note kind="warn" title={words.permanent}>
          {words.changeable}
        </Note>
        <TextField label={words.title} value={value} onChange={(to) => change({value: to})} />
        <OrderedTicks
          legend={words.columns}
          hint={`${words.columnsHint} ${t.certified.reveals}`}
          options={shown}
          value={columns}
          onChange={(to) => change({columns: to})}
        />
        <ValidityFields edit={edit} change={change} />
        <OrderedTicks
          legend={words.issuers}
          options={offered.map((role) => [role, describeDuties([role])])}
          value={roles}
          onChange={(to) => change({roles: to})}
        />
      </div>
      <Needs edit={edit} />
    </ChangeSheet>
  );
}

/** Only its source can change a certificate with linked rows. */
export function CertificateButton({table}: {table: string}): JSX.Element | null {
  const kind = findCertificateKind(table);
  const text = kind ? t.designer.changeCertificate : t.designer.addCertificate;
  const title = `${text}: ${labelOf(table)}`;
  const open = (): Promise<void> =>
    loadCertifiedTexts().then(
      () => showWithSource(title, table, (basis) => <CertificateSheet basis={basis} />),
      reportFailure(title),
    );
  return kind?.rows ? null : (
    <Button icon={kind ? "paper" : "plus"} label={title} onClick={open}>
      {text}
    </Button>
  );
}
