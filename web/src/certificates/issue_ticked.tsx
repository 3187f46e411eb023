// SPDX-License-Identifier: Apache-2.0
// Issues a certificate for each ticked record that needs one.
import {certifyContent, draftCertified, readCertified} from "jotchain/record_certificates";
import type {Action, CertificateKind, CertifiedContent} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {BulkProgress, Monitor} from "../bulk/progress";
import {awaitRefusals, saveEach} from "../bulk/save_each";
import {findPathEnd} from "../registers/paths";
import {labelChoice} from "../registers/scope";
import {titleOfKind} from "../state/certificates";
import {memberOf, textOf} from "../state/descriptions";
import {mayCall} from "../state/network";
import {useQuery} from "../state/query";
import {client} from "../state/session";
import {t} from "../texts";
import {formatNumber} from "../texts/format";
import {Facts, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {HiddenNote} from "../widgets/hidden_note";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {requestKind} from "./declared";
import {EndNote} from "./end_note";
import {NoSiteNote} from "./site";
import {readSiteAt} from "./site_place";
import {
  type KindProps,
  describeObstacle,
  findEqual,
  findHiddenTable,
  linkToCertified,
  mayReadIssued,
  placeOf,
  readIssuedFor,
} from "./status";
import {loadCertifiedTexts} from "./texts";

const RECORDS_MAX = 1000;

type Refusal = {record: string; why: string};
/** The first action issues the certificate `id`, and the others withdraw those that it replaces. */
type Planned = {record: string; id: string; actions: Action[]; content: CertifiedContent};
type Plan = {hasSite: boolean; planned: Planned[]; refusals: Refusal[]};

async function draftAll(
  kind: CertificateKind,
  keys: string[],
  signal: AbortSignal,
): Promise<CertifiedContent[]> {
  if (!kind.rows)
    return readCertified(
      client,
      kind,
      keys.map((record) => ({record, members: kind.members})),
    );
  const drafts = [];
  for (const key of keys) {
    signal.throwIfAborted();
    drafts.push(await draftCertified(client, kind, key));
  }
  return drafts;
}

async function readPlan(kind: CertificateKind, keys: string[], signal: AbortSignal): Promise<Plan> {
  const plan: Plan = {hasSite: !!(await readSiteAt(placeOf(kind))), planned: [], refusals: []};
  if (!plan.hasSite) return plan;
  const issued = await readIssuedFor(kind, keys, signal);
  for (const content of await draftAll(kind, keys, signal)) {
    const {record} = content;
    const why = describeObstacle(kind, content);
    if (why) plan.refusals.push({record, why});
    if (why || findEqual(issued.get(record)!, content)) continue;
    const action = certifyContent(kind, content);
    const withdrawals = issued
      .get(record)!
      .filter(({value}) => value.status === "outdated")
      .map(({key}) => ({action: kind.actions.withdraw, id: key}));
    plan.planned.push({record, id: action.id, actions: [action, ...withdrawals], content});
  }
  return plan;
}

async function issueAll(
  kind: CertificateKind,
  planned: Planned[],
  monitor: Monitor,
): Promise<Refusal[]> {
  const rows = new Map(planned.map(({id, actions}) => [id, actions]));
  const description = {title: titleOfKind(kind), link: linkToCertified(kind)};
  const refused = await awaitRefusals(
    await saveEach(kind.issued, rows, () => description, {monitor}),
  );
  return planned.flatMap(({id, record}) =>
    refused.has(id) ? {record, why: refused.get(id)!} : [],
  );
}

const Refusals = ({refusals}: {refusals: Refusal[]}): VNode | null =>
  refusals.length === 0 ? null : (
    <section>
      <h2>{t.certified.ticked.refused}</h2>
      <ul class="sentences">
        {refusals.map(({record, why}) => (
          <li key={record}>
            <bdi>{record}</bdi>: {why}
          </li>
        ))}
      </ul>
    </section>
  );

/** A certificate without a condition is issued for any status, so the user must see them first. */
function ChoiceCounts({kind, planned}: KindProps & {planned: Planned[]}): VNode | null {
  const words = t.certified.ticked;
  const lines = kind.members
    .map((name) => findPathEnd(kind.collection, name))
    .filter(({kind}) => kind === "choice")
    .map(({name, label, scope, path}) => {
      const counts = [
        ...Map.groupBy(planned, ({content}) => textOf(memberOf(content.values, name))),
      ]
        .toSorted((a, b) => b[1].length - a[1].length)
        .map(
          ([value, {length}]) =>
            `${value ? labelChoice(scope, path, value) : words.noChoice} ${formatNumber(length)}`,
        );
      return <li key={name}>{`${label}: ${counts.join(", ")}`}</li>;
    });
  return lines.length === 0 ? null : (
    <section>
      <h2>{words.choices}</h2>
      <ul class="sentences">{lines}</ul>
    </section>
  );
}

function PlanFacts({kind, planned, refusals, ticked}: KindProps & Plan & {ticked: number}): VNode {
  const words = t.certified.ticked;
  const replaced = planned.flatMap(({actions}) => actions.slice(1));
  return (
    <>
      <Facts
        rows={[
          [words.planned, formatNumber(planned.length)],
          [words.replaced, formatNumber(replaced.length)],
          [words.valid, formatNumber(ticked - planned.length - refusals.length)],
        ]}
      />
      {planned.length > 0 && <ChoiceCounts kind={kind} planned={planned} />}
      <EndNote contents={planned.map(({content}) => content)} />
      <p class="hint after">{words.reveals}</p>
      <Refusals refusals={refusals} />
    </>
  );
}

function IssueSheet({kind, keys}: KindProps & {keys: string[]}): VNode {
  const [title, words] = [titleOfKind(kind), t.certified.ticked];
  const [monitor] = useState(() => new Monitor());
  const [result, setResult] = useState<{count: number; refusals: Refusal[]}>();
  const query = useQuery([], (signal) => readPlan(kind, keys, signal));
  async function submit(): Promise<boolean> {
    const {planned, refusals} = query.data!;
    const refused = await issueAll(kind, planned, monitor);
    setResult({count: planned.length - refused.length, refusals: [...refused, ...refusals]});
    return false;
  }
  if (result)
    return (
      <Sheet key="done" title={title}>
        <div role="status">
          <Note
            kind={result.refusals.length > 0 ? "warn" : "good"}
            title={words.done(formatNumber(result.count))}
          >
            {result.count > 0 && words.afterUpdate}
          </Note>
        </div>
        <Refusals refusals={result.refusals} />
      </Sheet>
    );
  return (
    <Sheet
      title={title}
      action={t.certified.issue}
      isBlocked={!query.data?.planned.length}
      onSubmit={submit}
    >
      <BulkProgress monitor={monitor} />
      <Loaded query={query}>
        {(plan) =>
          plan.hasSite ? (
            <PlanFacts {...plan} kind={kind} ticked={keys.length} />
          ) : (
            <NoSiteNote place={placeOf(kind)} />
          )
        }
      </Loaded>
    </Sheet>
  );
}

export async function showIssueSheet(table: string, keys: string[]): Promise<void> {
  const [kind] = await Promise.all([requestKind(table), loadCertifiedTexts()]);
  if (!kind) throw new Error(t.certified.lacks.undeclared);
  if (keys.length > RECORDS_MAX) throw new Error(t.batches.tooMany(formatNumber(RECORDS_MAX)));
  if (mayReadIssued(kind)) return showDialog(<IssueSheet kind={kind} keys={keys} />);
  const hidden = findHiddenTable(kind);
  showDialog(
    <Sheet title={titleOfKind(kind)}>
      {hidden ? (
        <HiddenNote collection={hidden} isForOwners={kind.isOwned} />
      ) : (
        <Note kind="lock" title={t.certified.onlyStaff} />
      )}
    </Sheet>,
  );
}

/** `unfit` records cannot be certified.  The certificates of `unsaved` ones have not reached a block. */
type Outcome = {count: number; unfit: Refusal[]; unsaved: Refusal[]};
export type Issuer = {
  /** Whether issuing publishes the day of a private or derived column. */
  statesEnd: boolean;
  issue: (keys: string[], monitor: Monitor, signal: AbortSignal) => Promise<Outcome>;
};

/**
 * Returns what issues without a dialog, or why the user cannot issue.  It leaves out a record whose
 * last day is empty, because only the dialog warns that such a certificate never expires.
 */
export async function prepareIssuer(table: string): Promise<Issuer | string> {
  const [kind] = await Promise.all([requestKind(table), loadCertifiedTexts()]);
  if (!kind) return t.certified.lacks.undeclared;
  if (!mayCall(kind.actions.issue) || !mayReadIssued(kind)) return t.certified.mayNotIssue;
  if (!(await readSiteAt(placeOf(kind)))) return t.certified.noSite;
  const issue: Issuer["issue"] = async (keys, monitor, signal) => {
    const {planned, refusals} = await readPlan(kind, keys, signal);
    signal.throwIfAborted();
    const endless = planned.filter(({content}) => content.statedEnd === "none");
    const fit = planned.filter((one) => !endless.includes(one));
    const unfit = [
      ...refusals,
      ...endless.map(({record}) => ({record, why: t.certified.end.lacks})),
    ];
    const unsaved = await issueAll(kind, fit, monitor);
    return {count: fit.length - unsaved.length, unfit, unsaved};
  };
  return {statesEnd: !!kind.isStated, issue};
}
