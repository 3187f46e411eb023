// SPDX-License-Identifier: Apache-2.0
// The way from edits to the next version of a register, for the long form and for each dialog.
import type {Register} from "jotchain/api";
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {ContractSentences, type ReceiversOf, plainSentencesOf} from "../members/contract_sentences";
import {listUsedRoles} from "../members/roles";
import {findPresentName, listFormulas} from "../registers/served_columns";
import {listTableNames} from "../state/descriptions";
import {t} from "../texts";
import {joinTexts} from "../texts/coded_text";
import "../texts/en/organisations";
import {NodeText} from "../texts/node_text";
import {Note} from "../ui/basics";
import {
  Access,
  type Roles,
  type Ticks,
  listGivenRole,
  listGuardedTables,
  listNewReadingRoles,
  nameReceivers,
  planGrants,
} from "./access";
import {OwnGrants} from "./approval";
import {Recomputation} from "./recompute";
import {register} from "./registration";
import {type Compiled, type Edit, type WholeEdit, compile, useAnswer} from "./requests";
import {titleChange} from "./submit";
import {switchesOff} from "./switched_off";

export type Sent = {change: string; sourceId: string; roles: Roles};

type NextVersion = {
  compiled?: Compiled;
  error: unknown;
  isLoading: boolean;
  /** Asks who gets the new roles, and says what changes. */
  summary: JSX.Element;
  send: () => Promise<Sent>;
};

type DifferencesProps = {compiled?: Compiled; receiversOf: ReceiversOf};

/** `Objections` says what the version switches off. */
function Differences({compiled, receiversOf}: DifferencesProps): JSX.Element {
  const {draft, parsed, coded_corrections: corrections = []} = compiled ?? {};
  const readers = joinTexts(draft?.coded_new_readers ?? []);
  return (
    <section>
      {draft && <h2>{t.designer.differences}</h2>}
      <ContractSentences
        sentences={[...corrections, ...(draft?.coded_sentences ?? [])].filter(
          (one) => !switchesOff(one),
        )}
        proposed={parsed}
        receiversOf={receiversOf}
      />
      {readers.text && (
        <Note kind="warn" title={t.contracts.warnings.contract_readers}>
          <NodeText text={plainSentencesOf(parsed).rewordWarning(readers)} />
        </Note>
      )}
    </section>
  );
}

/** Another admin can have renamed the column. */
const renameEdit = (edit: Edit | WholeEdit): Edit | WholeEdit =>
  "member" in edit && edit.member && !edit.verb.startsWith("add")
    ? {...edit, member: findPresentName(edit.collection, edit.member)}
    : edit;

/** Without edits, there is no next version yet.  If the source changes, they apply to the new one. */
export function useNextVersion(
  source: string,
  edits: (Edit | WholeEdit)[],
  proposed: Ticks = {},
): NextVersion {
  const [chosen, setChosen] = useState<Ticks>({});
  const ticks = {...proposed, ...chosen};
  // A proposed tick that the user has not touched must follow later edits.
  const setTicks = (next: Ticks): void =>
    setChosen(
      Object.fromEntries(
        Object.entries(next).filter(([id, to]) => id in chosen || to !== proposed[id]),
      ),
    );
  const {data, error, isLoading} = useAnswer([edits, source], async (signal) => ({
    compiled: edits.length > 0 ? await compile(source, edits.map(renameEdit), signal) : undefined,
  }));
  const [firstSource] = useState(source);
  const compiled = data?.compiled;
  const [used] = useState(listUsedRoles);
  const named = edits.flatMap((edit) => ("roles" in edit ? edit.roles! : []));
  const isUpgrade = edits.some(({verb}) => verb === "upgrade_template");
  const node = listGuardedTables(compiled)
    .filter((table) => isUpgrade || table.secret_choices)
    .map(({name}) => `reads_${name}`);
  const roles = {
    node,
    hold: named.filter((role) => !used.includes(role)),
    write: [],
    read: listNewReadingRoles(compiled).filter((role) => !node.includes(role)),
    sign: edits.flatMap((edit) => ("sign" in edit ? listGivenRole(edit.sign?.role) : [])),
  };
  async function send(): Promise<Sent> {
    const {name, source: sourceId} = compiled!.draft!.contract;
    const grants = await planGrants(compiled!, roles, ticks);
    return {change: await register(compiled!, grants, titleChange(name)), sourceId, roles};
  }
  const summary = (
    <>
      {source !== firstSource && edits.length > 0 && (
        <Note kind="warn" title={t.column.overtaken} />
      )}
      {roles.read.length + roles.sign.length + roles.hold.length > 0 && (
        <Access roles={roles} ticks={ticks} onChange={setTicks} />
      )}
      <Differences compiled={compiled} receiversOf={(role) => nameReceivers(role, roles, ticks)} />
    </>
  );
  return {compiled, error, isLoading, summary, send};
}

/** Does what is left once the network has the version: it takes roles, and recalculates. */
export const Applied = ({contract, sent}: {contract: Register; sent: Sent}): JSX.Element => (
  <>
    <Note kind="good" title={t.designer.changed} />
    <OwnGrants roles={sent.roles} />
    {listTableNames(contract)
      .filter((name) => listFormulas(name).length > 0)
      .map((name) => (
        <Recomputation key={name} collection={name} />
      ))}
  </>
);
