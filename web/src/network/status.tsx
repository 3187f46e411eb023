// SPDX-License-Identifier: Apache-2.0
// What the node reports about itself.
import type {Peer, PrivateStatus, Torrent} from "jotchain/api";
import type {ComponentChildren as Children} from "preact";
import {offlineSince} from "../state/events";
import {type Status, network} from "../state/network";
import {t} from "../texts";
import "../texts/en/mail";
import "../texts/en/network";
import "../texts/en/organisations";
import {formatNumber, formatTime} from "../texts/format";
import {Facts, Note} from "../ui/basics";
import {TableSection} from "./table";

function formatBytes(count: number) {
  const units = [[1e9, "GB"], [1e6, "MB"], [1e3, "kB"]] as const;
  const [size, unit] = units.find(([size]) => count >= size) ?? [1, "B"];
  return `${(count / size).toLocaleString(t.locale, {maximumFractionDigits: 1})} ${unit}`;
}

/** The node writes a command between backticks. */
const markCommands = (text: string): Children =>
  text.split(/`([^`]+)`/).map((part, index) => index % 2 ? <code>{part}</code> : part);

export function Advice({node}: {node: Status}) {
  const {advice, fetching, last_refusal: refusal, warnings = []} = node;
  const problems = [...fetching ? [t.network.downloading] : [],
    ...[...advice, ...warnings, ...network.value.contract_notices]
      .map((text) => <span lang="en">{markCommands(text)}</span>)];
  return <>
    {problems.length === 0 && !offlineSince.value && <Note kind="good" title={t.network.works}/>}
    {problems.map((text) => <Note kind="warn" title="">{text}</Note>)}
    {refusal && <Note kind="lock" title={t.network.lastRefusal}>
      <span lang="en">{refusal.what}. {refusal.message}</span>{" "}
      ({t.network.rule} {refusal.rule} {refusal.name})
    </Note>}
  </>;
}

const figure = (value: string | number, detail: string | false) => <>
  <span class="big">{value.toLocaleString(t.locale)}</span><p class="under">{detail}</p>
</>;

export function Figures({node}: {node: Status}) {
  const {final, in_progress: isVoting, votes, voters} = node.finality;
  const mining = node.mining ? t.network.on : node.may_mine ? t.network.idle : t.network.off;
  return <Facts class="strip" rows={[
    [t.network.newest, figure(node.height, formatTime(Date.now() / 1000 - node.head_age))],
    [t.network.finalUpTo, figure(final.height, isVoting && t.network.voted(votes, voters))],
    [t.network.pending, figure(node.pending, t.network.transactions(node.pending))],
    [t.network.peers, figure(node.connected_nodes, t.network.connected)],
    [t.network.mining, figure(mining, `${t.network.difficulty} ${formatNumber(node.difficulty)}`)],
  ]}/>;
}

const describeLeader = ({wallet, name}: {wallet: string; name?: string}, ...facts: unknown[]) =>
  <><bdi title={wallet}>{name ?? wallet}</bdi>{facts.map((fact) => fact ? ` · ${fact}` : "")}</>;

/** Version 1 has no leaders. */
function listLeaders({protocol_version, leader, failed_leaders}: Status): [string, Children][] {
  const texts = t.network;
  return protocol_version < 2 ? [] : [
    [texts.leader, leader ? describeLeader(leader, leader.late && texts.late) : texts.noLeader],
    ...failed_leaders.map((one): [string, Children] => [texts.failedLeader, describeLeader(one,
      texts.failures(one.failures), one.equivocated && texts.equivocated,
      one.distrusted && texts.distrusted)]),
  ];
}

const listMail = ({mail}: Status): [string, string][] => mail ? [[t.mail.title,
  (mail.problem ? `${t.mail.fails}. ` : "") + t.mail.summary(mail.subscribers, mail.sent)]] : [];

export const ThisNode = ({node}: {node: Status}) => <section>
  <h2>{t.network.thisNode}</h2>
  <Facts rows={[
    [t.network.knownAs, node.member ? t.network.member : t.network.stranger],
    [t.network.newest, <code>{node.head}</code>],
    [t.network.stateRoot, <code>{node.state_root}</code>],
    [t.network.started, formatTime(node.started)],
    [t.network.version, node.version],
    [t.network.protocol, String(node.protocol_version)],
    ...listLeaders(node),
    ...listMail(node),
  ]}/>
</section>;

export function Peers({peers}: {peers: Peer[]}) {
  // Two nodes can have several connections.
  const byNode = new Map(peers.map((peer) => [peer.node + peer.wallet, peer]));
  const rows = [...byNode].map(([key, peer]) => ({key, cells: [
    peer.wallet ? <bdi title={peer.wallet}>{peer.name}</bdi>
      : <span class="pill">{t.network.stranger}</span>,
    <code>{peer.address}</code>, peer.outgoing ? t.network.outgoing : t.network.incoming,
  ]}));
  return <TableSection title={t.network.peers} columns={t.network.peerColumns} rows={rows}
    empty={t.network.noPeers}/>;
}

export function Torrents({torrents}: {torrents: Torrent[]}) {
  const ROWS_MAX = 200;
  const rows = torrents.slice(0, ROWS_MAX).map((torrent) => ({key: torrent.id, cells: [
    <bdi title={torrent.id}>{torrent.name} <small>v{torrent.version}</small></bdi>,
    torrent.total ? `${Math.floor(100 * torrent.done / torrent.total)} %` : "…",
    formatNumber(torrent.peers), formatBytes(torrent.downloaded), formatBytes(torrent.uploaded),
  ]}));
  const seeding = torrents.filter((torrent) => torrent.seeding).length;
  return <TableSection title={t.network.torrents} columns={t.network.torrentColumns} rows={rows}>
    <p class="hint after">{t.network.seeding(seeding, torrents.length)}</p>
  </TableSection>;
}

type ValuesProps = {held: PrivateStatus; copies: Status["organisation_copies"]};

export function PrivateValues({held, copies}: ValuesProps) {
  const texts = t.network.private;
  const upTo = (height?: number) => height ? texts.upTo(height) : texts.nothing;
  return <section>
    <h2>{texts.title}</h2>
    <Facts rows={[
      [texts.reads, held.reads.join(", ") || t.network.none],
      [texts.stored, `${formatNumber(held.values)} ${held.is_current ? "" : texts.catchingUp}`],
      [texts.missing, formatNumber(held.missing)],
      [texts.onlyHere, formatNumber(held.only_here)],
      ...held.backup ? [[texts.backup,
        texts.backupState(formatTime(held.backup.time), held.backup.values_since)] as [string, string]]
        : [],
      ...copies ? [[t.organisations.copies, t.organisations.copyStates[copies]] as [string, string]]
        : [],
      [texts.cleared, formatNumber(held.cleared)],
      [texts.forOthers, formatNumber(held.held_for_others)],
      [texts.deleted, upTo(held.deleted_up_to)],
      ...held.members.map((member): [string, string] =>
        [texts.deletedBy(member.name), upTo(member.deleted_up_to)]),
    ]}/>
  </section>;
}
