// SPDX-License-Identifier: Apache-2.0
// The pages #design/CONTRACT and #design/CONTRACT/upgrade.  The node edits the registered source,
// so a developer's text stays.
import type {Register, RegisteredContract} from "jotchain/api";
import {apiPath} from "jotchain/transport";
import type {JSX} from "preact";
import {useEffect, useRef, useState} from "preact/hooks";
import {needsSwitch} from "../members/protocol_switch";
import {
  describeCollection,
  findContract,
  isDeclared,
  isNumbered,
  listTableNames,
  nameSkipAction,
} from "../state/descriptions";
import {listFaultNotices} from "../state/known_faults";
import {lastTable} from "../state/last_table";
import {useQuery} from "../state/query";
import {listParts, sortTables} from "../state/registers";
import {type PageProps, linkTo, navigate, useLeaveWarning} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {NodeText} from "../texts/node_text";
import {Button, Heading, NotFound, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {Approval, useOpenChange} from "./approval";
import type {Edits} from "./collection_edits";
import {CollectionForm, NewCollections} from "./collection_form";
import {isCompleteEdit} from "./edit_forms";
import {HistoryDecisions} from "./history_decisions";
import {Applied, type Sent, useNextVersion} from "./next_version";
import {requestSource} from "./requests";
import {RetireButton} from "./retiring/buttons";
import {SourceButton, Submit, findObstacle, titleChange} from "./submit";
import {useTableChoice} from "./table_choice";
import {TimeZoneField} from "./time_zone_field";
import {UpgradeForm} from "./upgrade_form";

type Props = {contract: Register; source: string; hasFaults: boolean; onSent: (sent: Sent) => void};

const cannotSkipNumbers = ({tables, functions}: Register): boolean =>
  tables.some(({name}) => isNumbered(name) && !functions.includes(nameSkipAction(name)));

const listTables = (parts: Register[]): string[] =>
  sortTables(parts.flatMap(listTableNames).filter(isDeclared));

function showTable(name: string): void {
  lastTable.name = name;
  navigate(linkTo("design", describeCollection(name).contract));
}

/** One version changes one contract, so the tables of the others have their own pages. */
function OtherTables({contract}: {contract: string}): JSX.Element | null {
  const names = listTables(listParts(contract).filter(({name}) => name !== contract));
  if (names.length === 0) return null;
  return (
    <section>
      <h2>{t.designer.otherTables}</h2>
      <div class="buttons">
        {names.map((name) => (
          <Button key={name} onClick={() => showTable(name)}>
            {labelOf(name)}
          </Button>
        ))}
      </div>
    </section>
  );
}

function OldNote({notices, buttons}: {notices: string[]; buttons?: JSX.Element}): JSX.Element {
  return (
    <Note kind="warn" title={t.designer.isOld} buttons={buttons}>
      {t.designer.correctOld}
      {notices.map((text) => (
        <span key={text}>
          <br />
          <NodeText text={text} />
        </span>
      ))}
    </Note>
  );
}

function Form({contract, source, hasFaults, onSent}: Props): JSX.Element {
  const [entered, setEntered] = useState<Edits>(new Map());
  const edits = [...entered.values()];
  useLeaveWarning(edits.length > 0 && t.designer.leave);
  const notices = listFaultNotices(contract.name);
  // A new version corrects the faults of the first generation of the compiler.
  const isOld =
    hasFaults || notices.length > 0 || contract.generation <= 1 || cannotSkipNumbers(contract);
  const onlyCorrects = edits.length === 0 && isOld;
  const sent = onlyCorrects ? [{verb: "correct" as const}] : edits;
  const next = useNextVersion(source, edits.every(isCompleteEdit) ? sent : []);
  const names = listTables([contract]);
  const {shown, field} = useTableChoice(names);
  if (names.length === 0) return <Note kind="lock" title={t.designer.notDeclared} />;
  // An edit that is out of sight could keep the change incomplete.
  const isEdited = (name: string): boolean =>
    edits.some(
      ({verb, collection}) =>
        collection === name &&
        !["add_collection", "keep_history", "decline_history"].includes(verb),
    );
  const shared = {edits: entered, onChange: setEntered};
  const submit = (
    <Submit
      name={contract.name}
      compiled={next.compiled}
      error={next.error}
      onSubmit={async () => onSent(await next.send())}
      isReady={!next.isLoading}
      labels={[t.designer.apply, t.designer.proposeChange]}
      advice={t.designer.cannotChange}
      banner={onlyCorrects ? (buttons) => <OldNote {...{notices, buttons}} /> : undefined}
    />
  );
  return (
    <>
      {onlyCorrects ? submit : isOld && <OldNote notices={notices} />}
      {onlyCorrects && next.summary}
      <HistoryDecisions contract={contract.name} {...shared} />
      {field}
      {names
        .filter((name) => name === shown || isEdited(name))
        .map((name) => (
          <CollectionForm key={name} collection={describeCollection(name)} {...shared} />
        ))}
      <p class="under after">{t.column.inMenus}</p>
      <NewCollections collection={describeCollection(names[0])} {...shared} />
      <TimeZoneField contract={contract} {...shared} />
      {!onlyCorrects && next.summary}
      {!onlyCorrects && submit}
    </>
  );
}

function ChangeRegister({
  contract,
  isUpgrade,
}: {
  contract: Register;
  isUpgrade: boolean;
}): JSX.Element {
  const [sent, setSent] = useState<Sent>();
  const [open] = useOpenChange(contract);
  const status = useRef<HTMLDivElement>(null);
  const query = useQuery(
    [],
    (): Promise<RegisteredContract & {source: string}> =>
      client.request(apiPath("contracts", contract.name)),
    [contract.source_id],
  );
  const tables = listTables(listParts(contract.name));
  const isApplied = sent?.sourceId === contract.source_id;
  const waiting = open ?? (isApplied ? undefined : sent?.change);
  // The button that has sent the change is gone.
  useEffect(() => void (sent && status.current?.focus()), [sent]);
  return (
    <div class="import designer">
      <Heading title={titleChange(contract.name)} under={t.designer.version(contract.version)}>
        {listTables([contract]).length > 0 && (
          <Button icon="import" href={linkTo("design", contract.name, "add")}>
            {t.register.addWorkbook}
          </Button>
        )}
        {query.data && <SourceButton name={contract.name} source={query.data.source} />}
        {tables.length > 0 && <RetireButton tables={tables} text={t.retiring.register} />}
      </Heading>
      <div role="status" ref={status} tabIndex={-1}>
        {isApplied && <Applied contract={contract} sent={sent} />}
        {waiting && <Approval id={waiting} />}
      </div>
      <OtherTables contract={contract.name} />
      {!(isUpgrade && isApplied) && (
        <div hidden={!!waiting}>
          <Loaded query={query}>
            {({source, source_id: id, needs_correction: hasFaults = false}) =>
              isUpgrade ? (
                <UpgradeForm key={id} {...{contract, source}} onSent={setSent} />
              ) : (
                <Form
                  key={sent?.change}
                  contract={contract}
                  source={source}
                  hasFaults={hasFaults}
                  onSent={setSent}
                />
              )
            }
          </Loaded>
        </div>
      )}
    </div>
  );
}

/** Until the switch, an admin can still change the source, and register it at a terminal. */
function StoredSource({name}: {name: string}): JSX.Element | null {
  const {data: source} = useQuery([], (signal) => requestSource(name, signal), [name]);
  return source ? <SourceButton name={name} source={source} /> : null;
}

export function ChangeRegisterPage({args: [name, task]}: PageProps): JSX.Element {
  const contract = findContract(name);
  if (!contract) return <NotFound />;
  if (contract.retired)
    return <Heading title={labelOf(name)} under={t.retiring.isRetiredRegister} />;
  const obstacle = findObstacle();
  return obstacle ? (
    <>
      <Heading title={t.designer.change}>{needsSwitch() && <StoredSource name={name} />}</Heading>
      {obstacle}
    </>
  ) : (
    <ChangeRegister key={name} contract={contract} isUpgrade={task === "upgrade"} />
  );
}
