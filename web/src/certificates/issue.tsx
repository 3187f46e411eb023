// SPDX-License-Identifier: Apache-2.0
// Shows what the certificate of a record will say, and issues it.
import {certifyContent, readCertified} from "jotchain/record_certificates";
import type {CertificateKind, CertifiedContent, IssuedRecord} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {save} from "../state/changes";
import {titleOfKind} from "../state/descriptions";
import {describeError} from "../state/errors";
import {mayCall} from "../state/network";
import {useQuery} from "../state/query";
import {listAllRecords} from "../state/records";
import {linkToRecord, navigate} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {Button, Heading, NotFound, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {RecordPaper, wordingOf} from "./record_paper";
import {numberOf} from "./rows";
import {NoSiteNote, readSiteAt} from "./site";
import {
  type KindProps, addStatus, findIssuer, linkToCertified, listTopics, placeOf,
} from "./status";

/** Returns an empty text if the user's organisation can certify this content. */
export function describeObstacle(
  kind: CertificateKind, {obstacle, owner}: CertifiedContent,
): string {
  const {obstacles} = t.certified;
  if (obstacle !== "missing" && owner !== findIssuer(kind)) return obstacles.foreign;
  return obstacle ? obstacles[obstacle] : "";
}

async function issue(
  kind: CertificateKind, content: CertifiedContent, old?: string,
): Promise<void> {
  const action = certifyContent(kind, content);
  const link = linkToCertified(kind, action.id);
  await save([action, ...old ? [{action: kind.actions.withdraw, id: old}] : []],
    {title: `${titleOfKind(kind)} ${numberOf(action.id)}`, link,
      records: [{collection: kind.issued, key: action.id}]});
  navigate(link);
}

type ButtonProps = KindProps & {content: CertifiedContent; disabled?: boolean; replaces?: string};

export function IssueButton({kind, content, disabled, replaces}: ButtonProps): VNode {
  const [isBusy, setBusy] = useState(false);
  const [refusal, setRefusal] = useState("");
  async function start(): Promise<void> {
    if (isBusy) return;
    setBusy(true);
    await issue(kind, content, replaces).catch((error) => setRefusal(describeError(error)));
    setBusy(false);
  }
  return <div>
    <button class="main" disabled={disabled} aria-disabled={isBusy} onClick={start}>
      {replaces ? t.certified.replace : t.certified.issue}
    </button>
    <p role="status">{isBusy && client.signer?.hasKey === false && t.changes.inTerminal}</p>
    <p class="error" role="alert">{refusal}</p>
  </div>;
}

export function IssuePage({kind, record}: KindProps & {record: string}): VNode {
  const texts = t.certified;
  const query = useQuery(listTopics(kind), async () => {
    const owner = findIssuer(kind);
    const where = {record, state: "issued", ...owner && {owner}};
    const [[content], site, earlier] = await Promise.all([
      readCertified(client, kind, [{record, members: kind.members}]), readSiteAt(placeOf(kind)),
      listAllRecords<IssuedRecord>(kind.issued, {where}).then((rows) => addStatus(kind, rows))]);
    return {content, site: site?.value,
      valid: earlier.find(({value}) => value.status === "issued")};
  }, [kind.members]);
  return <Loaded query={query}>{({content, site, valid}) => {
    if (content.obstacle === "missing") return <NotFound/>;
    const obstacle =
      mayCall(kind.actions.issue) ? describeObstacle(kind, content) : texts.mayNotIssue;
    return <>
      <Heading title={texts.new}
        back={[linkToRecord(kind.collection, record), wordingOf(kind).nameRecord(record)]}/>
      {!site && <NoSiteNote place={placeOf(kind)}/>}
      {obstacle && <Note kind="warn" title={texts.cannotIssue}>{obstacle}</Note>}
      {valid && <Note kind="good" title={texts.existing}
        buttons={<Button href={linkToCertified(kind, valid.key)}>{texts.show}</Button>}/>}
      {content.obstacle !== "hidden" && <div class="split">
        <RecordPaper kind={kind} shown={content} site={site}/>
        <aside>
          <p class="hint">{texts.reveals}</p>
          <IssueButton kind={kind} content={content} disabled={!site || !!obstacle}/>
        </aside>
      </div>}
    </>;
  }}</Loaded>;
}
