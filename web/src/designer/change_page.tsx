// SPDX-License-Identifier: Apache-2.0
// The page #design/CONTRACT.  The node edits the registered source, so a developer's text stays.
import {apiPath} from "jotchain/transport";
import type {CodedText, Contract} from "jotchain/types";
import type {JSX} from "preact";
import {useEffect, useRef, useState} from "preact/hooks";
import {
  contracts,
  describeCollection,
  isDeclared,
  nameSkipAction,
  namesCompiler,
} from "../state/descriptions";
import {useQuery} from "../state/query";
import {listParts, sortTables} from "../state/registers";
import {type PageProps, linkTo, useLeaveWarning} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {joinTexts} from "../texts/coded_text";
import "../texts/en_organisations";
import {labelOf} from "../texts/format";
import {NodeText} from "../texts/node_text";
import {Button, Heading, NotFound, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {
  Access,
  type Roles,
  type Ticks,
  listGivenRole,
  planGrants,
  listNewReadingRoles,
} from "./access";
import {Approval, OwnGrants, useOpenChange} from "./approval";
import {CollectionForm, type Edits, NewCollections} from "./collection_form";
import {ConversionPage} from "./conversion_page";
import {isCompleteEdit} from "./edit_forms";
import {Recomputation} from "./recompute";
import {register} from "./registration";
import {type Compiled, type Edit, compile, useAnswer} from "./requests";
import {SourceButton, Submit, findObstacle, titleChange} from "./submit";

type Sent = {change: string; sourceId: string; roles: Roles};
type Props = {contract: Contract; source: string; hasFaults: boolean; onSent: (sent: Sent) => void};

/** The other edits name columns as they are called now. */
const rankEdit = ({verb}: Edit): number => Number(verb === "rename" || verb === "remove");

/** Such changes only follow from those of the columns. */
const isAboutProgram = ({code}: CodedText): boolean => code.startsWith("program.");

/** The user thinks of columns and lists, so their sentences come first. */
const rankSentence = ({code}: CodedText): number => Number(code.startsWith("action."));

const toItem = (sentence: CodedText): JSX.Element => (
  <li>
    <NodeText text={sentence} />
  </li>
);

function Differences({compiled}: {compiled?: Compiled}): JSX.Element {
  const {coded_sentences: sentences = [], coded_new_readers: readers = []} = compiled?.draft ?? {};
  const programs = sentences.filter(isAboutProgram);
  return (
    <section>
      <h2>{t.designer.differences}</h2>
      <ul class="sentences" aria-live="polite">
        {compiled?.coded_corrections?.map(toItem)}
        {sentences
          .filter((one) => !isAboutProgram(one))
          .toSorted((a, b) => rankSentence(a) - rankSentence(b))
          .map(toItem)}
      </ul>
      {readers.length > 0 && (
        <Note kind="warn" title={t.contracts.warnings.contract_readers}>
          <NodeText text={joinTexts(readers)} />
        </Note>
      )}
      <p class="under after">{t.designer.recordsStay}</p>
      {programs.length > 0 && (
        <details>
          <summary>{t.designer.programs}</summary>
          <ul class="sentences">{programs.map(toItem)}</ul>
        </details>
      )}
    </section>
  );
}

const cannotSkipNumbers = ({collections, functions}: Contract): boolean =>
  Object.keys(collections).some(
    (name) => describeCollection(name).number && !functions.includes(nameSkipAction(name)),
  );

const listTables = (parts: Contract[]): string[] =>
  sortTables(parts.flatMap(({collections}) => Object.keys(collections)).filter(isDeclared));

/** One version changes one contract, so the tables of the others have their own pages. */
function OtherTables({contract}: {contract: string}): JSX.Element | null {
  const names = listTables(listParts(contract).filter(({name}) => name !== contract));
  if (names.length === 0) return null;
  return (
    <section>
      <h2>{t.designer.otherTables}</h2>
      <div class="buttons">
        {names.map((name) => (
          <Button key={name} href={linkTo("design", describeCollection(name).contract)}>
            {labelOf(name)}
          </Button>
        ))}
      </div>
    </section>
  );
}

function Form({contract, source, hasFaults, onSent}: Props): JSX.Element {
  const [entered, setEntered] = useState<Edits>(new Map());
  const [ticks, setTicks] = useState<Ticks>({});
  const edits = [...entered.values()].toSorted((a, b) => rankEdit(a) - rankEdit(b));
  useLeaveWarning(edits.length > 0 && t.designer.leave);
  // The first generation of the compiler is not named.  A new version corrects its faults.
  const isOld = hasFaults || !namesCompiler(contract) || cannotSkipNumbers(contract);
  const sent = edits.length === 0 && isOld ? [{verb: "correct" as const}] : edits;
  const isComplete = sent.length > 0 && edits.every(isCompleteEdit);
  const answer = useAnswer(edits, async (signal) => ({
    compiled: isComplete ? await compile(source, sent, signal) : undefined,
  }));
  const compiled = answer.data?.compiled;
  const roles = {
    write: [],
    read: listNewReadingRoles(compiled),
    sign: edits.flatMap(({sign}) => listGivenRole(sign?.role)),
  };
  const names = listTables([contract]);
  async function submit(version: Compiled): Promise<void> {
    const change = await register(
      version,
      await planGrants(version, roles, ticks),
      titleChange(contract.name),
    );
    onSent({change, sourceId: version.draft!.contract.source, roles});
  }
  if (names.length === 0) return <Note kind="lock" title={t.designer.notDeclared} />;
  const shared = {edits: entered, onChange: setEntered};
  return (
    <>
      {isOld && (
        <Note kind="warn" title={t.designer.isOld}>
          {t.designer.correctOld}
        </Note>
      )}
      {names.map((name) => (
        <CollectionForm key={name} collection={describeCollection(name)} {...shared} />
      ))}
      <NewCollections collection={describeCollection(names[0])} {...shared} />
      {roles.read.length + roles.sign.length > 0 && (
        <Access roles={roles} ticks={ticks} onChange={setTicks} />
      )}
      <Differences compiled={compiled} />
      <Submit
        name={contract.name}
        compiled={compiled}
        error={answer.error}
        onSubmit={submit}
        isReady={!answer.isLoading}
        labels={[t.designer.apply, t.designer.proposeChange]}
        advice={t.designer.cannotChange}
      />
    </>
  );
}

function ChangeRegister({contract}: {contract: Contract}): JSX.Element {
  const [sent, setSent] = useState<Sent>();
  const [open] = useOpenChange(contract);
  const status = useRef<HTMLDivElement>(null);
  const query = useQuery(
    [],
    (): Promise<Contract & {source: string; needs_correction?: boolean}> =>
      client.request(apiPath("contracts", contract.name)),
    [contract.source_id],
  );
  const isApplied = sent?.sourceId === contract.source_id;
  const waiting = open ?? (isApplied ? undefined : sent?.change);
  // The button that has sent the change is gone.
  useEffect(() => void (sent && status.current?.focus()), [sent]);
  return (
    <div class="import designer">
      <Heading title={titleChange(contract.name)} under={t.designer.version(contract.version)}>
        {query.data && <SourceButton files={[query.data]} />}
      </Heading>
      <div role="status" ref={status} tabIndex={-1}>
        {isApplied && (
          <>
            <Note kind="good" title={t.designer.changed} />
            <OwnGrants roles={sent.roles} />
          </>
        )}
        {waiting && <Approval id={waiting} />}
        {Object.keys(contract.collections)
          .filter((name) => describeCollection(name).computed.size)
          .map((name) => (
            <Recomputation
              key={`${name} ${contract.version}`}
              collection={name}
              startsAtOnce={isApplied}
            />
          ))}
      </div>
      <OtherTables contract={contract.name} />
      {!waiting && (
        <Loaded query={query}>
          {({source, source_id: id, needs_correction: hasFaults = false}) => (
            <Form
              key={id}
              contract={contract}
              source={source}
              hasFaults={hasFaults}
              onSent={setSent}
            />
          )}
        </Loaded>
      )}
    </div>
  );
}

export function ChangeRegisterPage({args: [name, collection, member]}: PageProps): JSX.Element {
  const contract = contracts.value.find((one) => one.name === name && !one.retired);
  if (!contract) return <NotFound />;
  if (member)
    return (
      <ConversionPage
        key={`${collection}.${member}`}
        contract={contract}
        collection={collection}
        member={member}
      />
    );
  const obstacle = findObstacle();
  return obstacle ? (
    <>
      <Heading title={t.designer.change} />
      {obstacle}
    </>
  ) : (
    <ChangeRegister key={name} contract={contract} />
  );
}
