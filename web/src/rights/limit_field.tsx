// SPDX-License-Identifier: Apache-2.0
// Keeps the changes of a role to the records that it sees.  A private column is converted first.
import type {JSX} from "preact";
import {canBePublicChoice, listDeclaredColumns} from "../designer/columns";
import {Tick} from "../designer/controls";
import {ConversionSheet} from "../designer/conversion/conversion_sheet";
import {type TableRights, describeRights, selectRights} from "../members/table_rights";
import {describePermanence} from "../registers/audience";
import type {Column} from "../registers/columns";
import {findPathEnd} from "../registers/paths";
import {t} from "../texts";
import {Button, Note} from "../ui/basics";
import {closeDialog, showDialog} from "../widgets/dialog";
import {type RoleChoices, followPublicColumn, listConditionalRules} from "./role_choices";

type Props = {
  table: string;
  value: RoleChoices;
  onChange: (value: RoleChoices) => void;
  /** Opens the dialog again after a conversion. */
  onReturn: (value: RoleChoices) => void;
};

function findPrivateColumn(table: string, chosen: RoleChoices): Column | undefined {
  return listConditionalRules(chosen)
    .flatMap(({where}) => where.map(({member}) => findPathEnd(table, member)))
    .flatMap(({scope, path}) =>
      listDeclaredColumns(scope.name).filter(({name}) => name === path[0]),
    )
    .find(({isPrivate}) => isPrivate);
}

export const canLimit = (table: string, chosen: RoleChoices): boolean =>
  listConditionalRules(chosen).length === 1 && !findPrivateColumn(table, chosen);

function Obstacle({table, value, onReturn}: Props): JSX.Element | null {
  const words = t.rights.limit;
  if (listConditionalRules(value).length > 1) return <Note kind="bad" title={words.oneRule} />;
  const column = findPrivateColumn(table, value);
  if (!column) return null;
  const {name, label, scope} = column;
  if (!canBePublicChoice(column)) return <Note kind="bad" title={words.staysPrivate(label)} />;
  const {member} = listConditionalRules(value)[0].where.find(
    (one) => findPathEnd(table, one.member).isPrivate,
  )!;
  function finish(): void {
    const next = listDeclaredColumns(scope.name).find((one) => one.label === label);
    closeDialog();
    if (next)
      onReturn(followPublicColumn(value, member, member.slice(0, -name.length) + next.name));
  }
  const convert = (): void =>
    showDialog(
      <ConversionSheet column={column} preset={{type: "choice", public: true}} onDone={finish} />,
    );
  return (
    <Note
      kind="warn"
      title={t.rights.step.mustBePublic(label)}
      buttons={<Button onClick={convert}>{words.makePublic(label)}</Button>}
    >
      {words.publicMeans} {describePermanence()}{" "}
      {column.kind !== "choice" && t.rights.step.needsChoices}
    </Note>
  );
}

type OwnProps = {table: string; role: string; rights: TableRights};

export function OwnConditions({table, role, rights}: OwnProps): JSX.Element {
  const changes = {...selectRights(rights, []), update: rights.update, steps: rights.steps};
  return (
    <fieldset>
      <legend>{t.rights.limit.heading}</legend>
      <p class="under">{t.rights.limit.inSource}</p>
      {describeRights(table, changes, [role]).map((line) => (
        <p key={line}>{line}</p>
      ))}
    </fieldset>
  );
}

export function LimitField(props: Props): JSX.Element {
  const {value, onChange} = props;
  const words = t.rights.limit;
  return (
    <fieldset>
      <legend>{words.heading}</legend>
      <Tick
        label={words.tick}
        value={value.isLimited}
        onChange={(isLimited) => onChange({...value, isLimited})}
      />
      {value.isLimited ? <Obstacle {...props} /> : <Note kind="warn" title={words.without} />}
    </fieldset>
  );
}
