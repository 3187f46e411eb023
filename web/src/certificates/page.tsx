// SPDX-License-Identifier: Apache-2.0
// The certificates that a contract declares for its records, at #certified/COLLECTION.
// #certified/COLLECTION/new/KEY issues one.  The ledger has only the hash of what a certificate
// shows, so the paper shows the present values, and only while they have this hash.
import {isPublished} from "jotchain/certificate_status";
import {certifyContent, draftCertified} from "jotchain/record_certificates";
import type {CertificateKind, CertifiedContent, IssuedRecord} from "jotchain/types";
import type {ComponentType, VNode} from "preact";
import {titleOfKind} from "../state/certificates";
import {save} from "../state/changes";
import {describeCollection, findContract} from "../state/descriptions";
import {singularOf} from "../state/labels";
import {mayCall, nameOf} from "../state/network";
import {useQuery} from "../state/query";
import {readRecords} from "../state/records";
import {type PageProps, linkToRecord} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/organisations";
import {labelOf} from "../texts/format";
import {Button, CopyButton, NotFound, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {requestKind} from "./declared";
import {EndNote} from "./end_note";
import {type Accepted, DraftPage, IssueButton} from "./issue";
import type {Kind, Opened} from "./kind";
import {CertificatePages, Locked} from "./list";
import {RecordPaper, wordingOf} from "./record_paper";
import {numberOf} from "./rows";
import {readSiteAt} from "./site_place";
import {
  type KindProps,
  addStatus,
  describeObstacle,
  findEqual,
  findHiddenTable,
  findIssuer,
  findLink,
  isHolder,
  linkToCertified,
  listTopics,
  placeOf,
  readIssuedFor,
} from "./status";
import {loadCertifiedTexts} from "./texts";

async function issue(
  kind: CertificateKind,
  content: CertifiedContent,
  old?: string,
): Promise<Accepted> {
  const action = certifyContent(kind, content);
  await save([action, ...(old ? [{action: kind.actions.withdraw, id: old}] : [])], {
    title: `${titleOfKind(kind)} ${numberOf(action.id)}`,
    link: linkToCertified(kind, action.id),
    records: [{collection: kind.issued, key: action.id}],
  });
  return {id: action.id};
}

function IssuePage({kind, record}: KindProps & {record: string}): VNode {
  const [texts, place] = [t.certified, placeOf(kind)];
  const query = useQuery(
    listTopics(kind),
    async () => {
      const [content, site, earlier] = await Promise.all([
        draftCertified(client, kind, record),
        readSiteAt(place),
        readIssuedFor(kind, [record]),
      ]);
      return {content, site: site?.value, valid: findEqual(earlier.get(record)!, content)};
    },
    [kind.members, kind.rows, kind.until],
  );
  return (
    <Loaded query={query}>
      {({content, site, valid}) => {
        if (content.obstacle === "missing") return <NotFound />;
        const obstacle = mayCall(kind.actions.issue)
          ? describeObstacle(kind, content)
          : texts.mayNotIssue;
        const notes = (
          <>
            {obstacle && (
              <Note kind="warn" title={texts.cannotIssue}>
                {obstacle}
              </Note>
            )}
            {valid && (
              <Note
                kind="good"
                title={texts.existing}
                buttons={<Button href={linkToCertified(kind, valid.key)}>{texts.show}</Button>}
              />
            )}
          </>
        );
        return (
          <DraftPage
            place={place}
            hasSite={!!site}
            notes={notes}
            back={[linkToRecord(kind.collection, record), wordingOf(kind).nameRecord(record)]}
            paper={
              content.obstacle !== "hidden" &&
              content.obstacle !== "tooMany" && <RecordPaper {...{kind, site}} shown={content} />
            }
          >
            <p class="hint">{texts.reveals}</p>
            <EndNote contents={[content]} />
            <IssueButton
              place={place}
              issue={() => issue(kind, content)}
              disabled={!site || !!obstacle}
            />
          </DraftPage>
        );
      }}
    </Loaded>
  );
}

/** `successor` is what a new certificate would show. */
type CorrectionProps = KindProps & {id: string; successor: CertifiedContent; isValid: boolean};

function Correction({kind, id, successor, isValid}: CorrectionProps): VNode {
  const obstacle = describeObstacle(kind, successor);
  const replace = !obstacle && mayCall(kind.actions.issue) && (
    <IssueButton place={placeOf(kind)} issue={() => issue(kind, successor, id)} replaces />
  );
  const {otherResults, staysValid, outdated, changed, siteSaysSo} = t.certified;
  return (
    <>
      <Note kind="warn" title={isValid ? otherResults : outdated} buttons={replace}>
        {isValid ? `${staysValid} ${obstacle}` : `${obstacle || changed} ${siteSaysSo}`}
      </Note>
      {replace && <EndNote contents={[successor]} />}
    </>
  );
}

const HolderLink = ({link}: {link: string}): VNode => (
  <section>
    <h2>{t.certified.link}</h2>
    <p class="hint">{t.certified.linkHint}</p>
    <p class="after">
      <CopyButton text={link} />
    </p>
  </section>
);

async function open(kind: CertificateKind, ids: string[]): Promise<Opened[]> {
  const [found, site] = await Promise.all([
    readRecords<IssuedRecord>(kind.issued, ids),
    readSiteAt(placeOf(kind)),
  ]);
  const own = ids
    .flatMap((id) => found.get(id) ?? [])
    .filter(({value}) => value.owner === findIssuer(kind));
  return !site
    ? []
    : Promise.all(
        (await addStatus(kind, own)).map(async (row) => {
          const {
            key: id,
            value,
            value: {status, content, record},
          } = row;
          const successor =
            status === "outdated" || value.isSuperseded
              ? await draftCertified(client, kind, record)
              : undefined;
          const link = findLink(site.value, row);
          return {
            ...row,
            value: {...value, holder: wordingOf(kind).nameRecord(record)},
            title: `${titleOfKind(kind)} ${numberOf(id)}`,
            isOnSite: isPublished(site.value, row),
            correction: successor && (
              <Correction {...{kind, id, successor}} isValid={status === "issued"} />
            ),
            ...(link &&
              content && {
                aside: <HolderLink link={link} />,
                paper: (
                  <RecordPaper
                    key={id}
                    kind={kind}
                    shown={{...content, expires: value.expires}}
                    site={site.value}
                    issue={{id, link, by: nameOf(value.issued_by), time: value.issued_at}}
                  />
                ),
              }),
          };
        }),
      );
}

const describeKind = (kind: CertificateKind): Kind<IssuedRecord> => ({
  place: placeOf(kind),
  title: titleOfKind(kind),
  howToIssue: t.certified.howToIssue(labelOf(kind.collection)),
  issued: kind.issued,
  certified: kind.collection,
  withdraw: kind.actions.withdraw,
  topics: listTopics(kind),
  findHidden: () => (isHolder(kind) ? undefined : findHiddenTable(kind)),
  isForHolder: isHolder(kind),
  isOwned: kind.isOwned,
  owner: findIssuer(kind),
  labels: {holder: singularOf(kind.collection)},
  sorts: {holder: "record", issued: "index"},
  addStatus: (rows) => addStatus(kind, rows),
  open: (ids) => open(kind, ids),
});

function KindPages({declared, args}: {declared: CertificateKind; args: string[]}): VNode {
  const kind = describeKind(declared);
  if (kind.isOwned && !kind.owner)
    return (
      <Locked kind={kind} reason={t.certified.onlyStaff}>
        {t.certified.signInAsStaff}
      </Locked>
    );
  if (args[0] === "new" && args.length > 1 && !findHiddenTable(declared))
    return <IssuePage kind={declared} record={args.slice(1).join("/")} />;
  return <CertificatePages key={declared.members.join()} kind={kind} args={args} />;
}

function CertifiedPage({args: [collection, ...args]}: PageProps): VNode {
  const version = findContract(describeCollection(collection).contract)?.height;
  const query = useQuery([], (signal) => requestKind(collection, signal), [collection, version]);
  // The query keeps its last data, which can be those of another table.
  const isOther = !!query.data && query.data.collection !== collection;
  return (
    <Loaded query={isOther ? {isLoading: true} : query}>
      {(declared) => (declared ? <KindPages declared={declared} args={args} /> : <NotFound />)}
    </Loaded>
  );
}

export async function loadCertifiedPage(): Promise<ComponentType<PageProps>> {
  await loadCertifiedTexts();
  return CertifiedPage;
}
