// SPDX-License-Identifier: Apache-2.0
// The page #design/CONTRACT.  The node edits the registered source, so a developer's text stays.
import {apiPath} from "jotchain/transport";
import type {Contract} from "jotchain/types";
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {contracts, describeCollection, isDeclared, namesCompiler} from "../state/descriptions";
import {useQuery} from "../state/query";
import {type PageProps, useLeaveWarning} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en_organisations";
import {labelOf} from "../texts/format";
import {NodeText} from "../texts/node_text";
import {Heading, NotFound, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {Access, type Roles, type Ticks, listGrants} from "./access";
import {Approval, OwnGrants} from "./approval";
import {CollectionForm} from "./collection_form";
import {register} from "./registration";
import {type Compiled, type Edit, compile, useAnswer} from "./requests";
import {SourceButton, Submit, findObstacle} from "./submit";

type Sent = {change: string; sourceId: string; roles: Roles};
type Props = {contract: Contract; source: string; onSent: (sent: Sent) => void};

/** A collection that gets its first private member has no readers yet. */
const listNewReadingRoles = (compiled?: Compiled): string[] =>
  Object.entries(compiled?.draft?.contract.collections ?? {})
    .filter(([name, one]) => one.private && !describeCollection(name).hasPrivate)
    .map(([name]) => `reads_${name}`);

/** Such changes only follow from those of the columns. */
const isAboutProgram = (sentence: string): boolean =>
  /^The (program|limits or the texts) of the action \w+ changes?\.$/.test(sentence);

const toItem = (sentence: string): JSX.Element => <li><NodeText text={sentence}/></li>;

function Differences({compiled}: {compiled?: Compiled}): JSX.Element {
  const {sentences = [], new_readers: readers = []} = compiled?.draft ?? {};
  const programs = sentences.filter(isAboutProgram);
  return <section>
    <h2>{t.designer.differences}</h2>
    <ul class="sentences" aria-live="polite">
      {compiled?.corrections?.map(toItem)}
      {sentences.filter((one) => !isAboutProgram(one)).map(toItem)}
    </ul>
    {readers.length > 0 &&
      <Note kind="warn" title={t.contracts.warnings.contract_readers}>
        <NodeText text={readers.join(" ")}/>
      </Note>}
    <p class="under after">{t.designer.recordsStay}</p>
    {programs.length > 0 && <details>
      <summary>{t.designer.programs}</summary><ul class="sentences">{programs.map(toItem)}</ul>
    </details>}
  </section>;
}

function Form({contract, source, onSent}: Props): JSX.Element {
  const [edits, setEdits] = useState<Edit[]>([]);
  const [ticks, setTicks] = useState<Ticks>({});
  useLeaveWarning(edits.length > 0 && t.designer.leave);
  // The first generation of the compiler is not named.  A new version corrects its faults.
  const isOld = !namesCompiler(contract);
  const sent = edits.length === 0 && isOld ? [{verb: "correct" as const}] : edits;
  const isComplete = sent.length > 0 && edits.every(({label}) => label?.trim() !== "");
  const answer = useAnswer(edits, async (signal) =>
    ({compiled: isComplete ? await compile(source, sent, signal) : undefined}));
  const compiled = answer.data?.compiled;
  const roles = {write: [], read: listNewReadingRoles(compiled)};
  const names = Object.keys(contract.collections).filter(isDeclared);
  async function submit(version: Compiled): Promise<void> {
    const title = `${t.designer.change}: ${labelOf(contract.name)}`;
    const {accepted} = await register(version, listGrants(roles, ticks), title);
    onSent({change: accepted.value!.id, sourceId: version.draft!.contract.source, roles});
  }
  if (names.length === 0) return <Note kind="lock" title={t.designer.notDeclared}/>;
  return <>
    {isOld && <Note kind="warn" title={t.designer.isOld}>{t.designer.correctOld}</Note>}
    {names.map((name) => <CollectionForm key={name} collection={describeCollection(name)}
      targets={names} edits={edits} onChange={setEdits}/>)}
    {roles.read.length > 0 && <Access roles={roles} ticks={ticks} onChange={setTicks}/>}
    <Differences compiled={compiled}/>
    <Submit name={contract.name} compiled={compiled} error={answer.error} onSubmit={submit}
      isReady={!answer.isLoading} labels={[t.designer.apply, t.designer.proposeChange]}
      advice={t.designer.cannotChange}/>
  </>;
}

function ChangeRegister({contract}: {contract: Contract}): JSX.Element {
  const [sent, setSent] = useState<Sent>();
  const query = useQuery([], (): Promise<Contract & {source: string}> =>
    client.request(apiPath("contracts", contract.name)), [contract.source_id]);
  const isApplied = sent?.sourceId === contract.source_id;
  return <div class="import designer">
    <Heading title={`${t.designer.change}: ${labelOf(contract.name)}`}
      under={t.designer.version(contract.version)}>
      {query.data && <SourceButton name={contract.name} source={query.data.source}/>}
    </Heading>
    <div role="status">
      {isApplied &&
        <><Note kind="good" title={t.designer.changed}/><OwnGrants roles={sent.roles}/></>}
      {sent && !isApplied && <Approval id={sent.change}/>}
    </div>
    {(!sent || isApplied) && <Loaded query={query}>{({source, source_id: id}) =>
      <Form key={id} contract={contract} source={source} onSent={setSent}/>}
    </Loaded>}
  </div>;
}

export function ChangeRegisterPage({args: [name]}: PageProps): JSX.Element {
  const contract = contracts.value.find((one) => one.name === name && !one.retired);
  if (!contract) return <NotFound/>;
  const obstacle = findObstacle();
  return obstacle ? <><Heading title={t.designer.change}/>{obstacle}</>
    : <ChangeRegister contract={contract}/>;
}
