// SPDX-License-Identifier: Apache-2.0
// The pages for auditors and operators: #network, and #network/block/HEIGHT or ID.
import type {SiteList} from "jotchain/api";
import {useEffect} from "preact/hooks";
import {JoinCommand} from "../members/add_server";
import {notify} from "../state/events";
import {isLoneOffice, looksAfterNode, me, status} from "../state/network";
import {useQuery} from "../state/query";
import type {PageProps} from "../state/router";
import {client, walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/network";
import {Button, Copyable, Heading, NotFound, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {Backups} from "./backups";
import {BlockPage} from "./block";
import {BlockList} from "./block_list";
import {Incidents} from "./incidents";
import {Sites} from "./sites";
import {Advice, Figures, Peers, PrivateValues, ThisNode, Torrents} from "./status";
import {Survival} from "./survival";

const STATUS_MS = 3000;

function ConnectSheet() {
  // The link names peers and a final block, so it is read again.
  const query = useQuery<{magnet: string; magnet_is_local: boolean}>([], () =>
    client.request("/v1/network"));
  const own = me.value?.organisation;
  return <Sheet title={t.network.connect}><Loaded query={query}>{(network) => <>
    {own && <JoinCommand organisation={own}/>}
    <p>{own ? t.network.containerAdvice : t.network.connectAdvice}</p>
    <Copyable text={network.magnet}/>
    {network.magnet_is_local &&
      <Note kind="warn" title={t.network.localLink}>{t.network.localLinkAdvice}</Note>}
  </>}</Loaded></Sheet>;
}

function Overview() {
  // No event reports peers, torrents or advice.
  useEffect(() => {
    const refresh = () => document.hidden || notify([":status"]);
    refresh();
    const timer = setInterval(refresh, STATUS_MS);
    return () => clearInterval(timer);
  }, []);
  const node = status.value;
  const sites = useQuery<SiteList | undefined>([":status"], async (signal) =>
    walletId.value ? client.request("/v1/sites", {signal}) : undefined, [walletId.value]).data;
  const hasSites = !!sites && sites.sites.length > 1;
  const traffic = <><Peers peers={node.peers}/><BlockList/><Torrents torrents={node.torrents}/></>;
  return <>
    <Heading title={t.navigation.network} under={t.network.audience}>
      {isLoneOffice.value && <Button href="#organisations">{t.navigation.organisations}</Button>}
      <Button icon="plus" onClick={() => showDialog(<ConnectSheet/>)}>{t.network.connect}</Button>
    </Heading>
    <Advice node={node}/>
    {isLoneOffice.value && looksAfterNode() && <Survival/>}
    {hasSites && <Sites list={sites}/>}
    <Figures node={node}/>
    {!hasSites && traffic}
    <ThisNode node={node}/>
    <Backups/>
    <Incidents/>
    {node.private && <PrivateValues held={node.private} copies={node.organisation_copies}/>}
    {hasSites && <details><summary>{t.network.traffic}</summary>{traffic}</details>}
  </>;
}

export function NetworkPage({args: [kind, name]}: PageProps) {
  if (!kind) return <Overview/>;
  const isBlock = kind === "block" && /^(\d{1,15}|[0-9a-f]{64})$/.test(name);
  return isBlock ? <BlockPage name={name}/> : <NotFound/>;
}
