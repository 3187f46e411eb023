// SPDX-License-Identifier: Apache-2.0
// Shows the tables that the node proposes for a file, and registers them.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import type {ChosenFile} from "../../import/file_drop";
import {FileError, valuesOf} from "../../import/preview";
import {describeFailure} from "../../import/remarks";
import {findOwnZone} from "../../registers/time_zone";
import {contracts} from "../../state/descriptions";
import {attention} from "../../state/network";
import {listParts} from "../../state/registers";
import {linkTo, useLeaveWarning} from "../../state/router";
import {t} from "../../texts";
import "../../texts/en/import";
import {asSentence} from "../../texts/format";
import {NodeText} from "../../texts/node_text";
import {Button, Loading, Note} from "../../ui/basics";
import {type Ticks, followRegister, planGrants} from "../access";
import {TextField} from "../controls";
import {type Plan, planSheets} from "./plan";
import {addDefaults, listRoles} from "../proposal/choices";
import {labelRegister} from "../proposal/destination";
import {FileSections} from "../proposal/file_sections";
import {usePublished} from "../proposal/published";
import {RulesSection} from "../proposal/rules_section";
import {register} from "../registration";
import {
  type Answer,
  type Choices,
  type Compiled,
  type Proposal,
  compile,
  propose,
  useAnswer,
} from "../requests";
import {Submit, titleChange} from "../submit";

type Design = {proposal: Proposal; compiled?: Compiled};
type Props = {
  file: ChosenFile;
  /** A contract of the register that gets the tables.  Without one, they become a new register. */
  addTo?: string;
  onBack: () => void;
  onProposed: (plan: Plan) => void;
};
type FormProps = Props & {
  answer: Answer<Design>;
  choices: Choices;
  onChange: (part: Partial<Choices>) => void;
};

const isAboutPlace = (error: unknown): boolean =>
  error instanceof FileError &&
  error.remark.code === "bad_choice" &&
  ["range", "header-row", "headings"].includes(String(error.remark.params.option));

function SizeNote({proposal}: {proposal: Proposal}): JSX.Element | null {
  const {designer} = t;
  if (proposal.obstacle?.code === "no_room")
    return (
      <Note kind="bad" title={designer.noRoom(labelRegister(proposal.contract))}>
        {designer.noRoomAdvice}
      </Note>
    );
  if (!proposal.obstacle) return null;
  return (
    <Note kind="bad" title={designer.registerTooLarge}>
      <NodeText text={asSentence(String(proposal.obstacle.params.cause))} />
    </Note>
  );
}

/** Says what the limits of a register do to the workbook. */
function Limits({proposal}: {proposal: Proposal}): JSX.Element {
  const {sheets} = proposal;
  const omission = sheets.find((one) => one.why_left_out?.code === "too_many_sheets")?.why_left_out;
  return (
    <>
      {omission && <Note kind="warn" title={t.designer.tooManySheets(valuesOf(omission))} />}
      <SizeNote proposal={proposal} />
    </>
  );
}

/** Says why the contract cannot be registered under its name now, or returns null. */
function findConflict({contract, register: existing}: Proposal): JSX.Element | null {
  const isSame = ({name}: {name?: string}): boolean => name === contract;
  if (!existing)
    return contracts.value.some(isSame) ? <Note kind="bad" title={t.designer.nameTaken} /> : null;
  const open = attention.value.changes.find((change) => change.contracts?.some(isSame));
  if (!open) return null;
  const link = <Button href={linkTo("approvals", open.id)}>{t.designer.showChange}</Button>;
  return <Note kind="warn" title={t.designer.changeWaits} buttons={link} />;
}

function Form({answer, choices, onChange, onBack, onProposed}: FormProps): JSX.Element {
  const {designer} = t;
  const {proposal, compiled} = answer.last!;
  const {contract, register: existing} = proposal;
  // A tick for a new register must not give a role in one that exists.
  const [ticksByRegister, setTicks] = useState(new Map<string | undefined, Ticks>());
  useLeaveWarning(choices.sheets.length > 0 && designer.leave);
  const published = usePublished(proposal);
  const roles = listRoles(proposal, choices);
  const ticks = {
    ...(existing && followRegister(contract, roles)),
    ...ticksByRegister.get(existing && contract),
  };
  const isRefused = isAboutPlace(answer.error);
  const conflict = findConflict(proposal);
  async function submit(version: Compiled): Promise<void> {
    const title = existing ? labelRegister(contract) : choices.title;
    const sheets = await planSheets(proposal);
    const grants = await planGrants(version, roles, ticks);
    const sourceId = version.draft!.contract.source;
    const plan = {
      title,
      roles,
      sheets,
      contract,
      sourceId,
      version: version.draft!.contract.version,
      isAddition: !!existing,
    };
    const subject = existing ? titleChange(contract) : `${designer.title}: ${title}`;
    onProposed({...plan, change: await register(version, grants, subject)});
  }
  return (
    <>
      {!existing && (
        <TextField
          label={designer.registerName}
          value={choices.title}
          onChange={(title) => onChange({title})}
        />
      )}
      {conflict}
      <Limits proposal={proposal} />
      <FileSections
        sheets={proposal.sheets}
        choices={choices}
        isBusy={answer.isLoading}
        isRefused={isRefused}
        onChange={onChange}
      />
      <RulesSection
        proposal={proposal}
        choices={choices}
        roles={roles}
        ticks={ticks}
        onChange={onChange}
        onTicks={(changed) => setTicks(new Map(ticksByRegister).set(existing && contract, changed))}
      />
      {published.section}
      {(conflict || !compiled) && (
        <p class="hint warning after">
          {proposal.order.length > 0 ? designer.incomplete : designer.noTable}
        </p>
      )}
      <Submit
        name={contract}
        compiled={conflict ? undefined : compiled}
        hidesSource
        error={isRefused ? undefined : answer.error}
        isReady={!answer.isLoading && !answer.error && published.isConfirmed}
        onSubmit={submit}
        labels={
          existing
            ? [designer.addAndImport, designer.proposeChange]
            : [designer.create, designer.propose]
        }
        advice={existing ? designer.cannotChange : designer.cannotCreate}
      >
        <Button onClick={onBack}>{t.common.back}</Button>
      </Submit>
    </>
  );
}

export function DesignStep(props: Props): JSX.Element {
  const {file, addTo} = props;
  const [chosen, setChosen] = useState<Choices>({
    title: file.name.replace(/\.[^.]*$/, ""),
    sheets: [],
    drop_downs: true,
    keys_by_values: true,
    pictures: true,
    heading_label: t.import.picture.headingLabel,
    utc_offset: -new Date().getTimezoneOffset(),
    time_zone: findOwnZone(),
    number_label: t.designer.numberLabel,
  });
  const sent = addTo ? {...chosen, add_to: addTo} : chosen;
  // Another admin may change the register meanwhile.
  const versions = addTo && listParts(addTo).map(({version}) => version);
  const answer = useAnswer([sent, versions], async (signal): Promise<Design> => {
    const proposal = await propose(file.bytes, sent, signal);
    if (!proposal.source) return {proposal};
    return {proposal, compiled: await compile(proposal.source, [], signal)};
  });
  if (answer.last)
    return (
      <Form
        {...props}
        answer={answer}
        choices={addDefaults(chosen, answer.last.proposal)}
        onChange={(part) => setChosen({...chosen, ...part})}
      />
    );
  if (!answer.error) return <Loading />;
  return (
    <Note
      kind="bad"
      title={describeFailure(answer.error)}
      buttons={<Button onClick={props.onBack}>{t.common.back}</Button>}
    />
  );
}
