// SPDX-License-Identifier: Apache-2.0
import {effect, signal} from "@preact/signals";
import {SearchButton} from "../home/search";
import {type ChangeState, changes} from "../state/changes";
import {hasNotary, listCertificates, listCollections, listViews} from "../state/collections";
import {hasDeclaredRights} from "../state/descriptions";
import {
  attention, functions, hasRole, isForMe, listUnanswered, looksAfterNode, mayCall, maySeeReads,
  me, network, organisations, readableCollections,
} from "../state/network";
import {listBrowserViews, listOwnLinks} from "../state/own_views";
import {linkTo, route} from "../state/router";
import {showWaiting, waitingViews} from "../state/waiting";
import {t} from "../texts";
import {Avatar, Icon} from "../ui/basics";
import {Brand} from "../widgets/brand";
import {Badge} from "../widgets/values";

/** On a phone, the navigation covers the page while this is true. */
export const isMenuOpen = signal(false);

type LinkProps = {to: string[]; icon: string; label: string; count?: number | string};

function Link({to, icon, label, count}: LinkProps) {
  const isCurrent = to.every((part, index) => route.value[index] === part);
  return <a href={linkTo(...to)} aria-current={isCurrent ? "page" : undefined}>
    <Icon name={icon}/>{label}{!!count && <span class="count">{count}</span>}
  </a>;
}

const Group = ({title, links}: {title?: string; links: LinkProps[]}) => <>
  {title && <p class="title">{title}</p>}
  <ul>{links.map((link) => <li key={linkTo(...link.to)}><Link {...link}/></li>)}</ul>
</>;

const pageLink = (page: keyof typeof t.navigation, icon: string, count?: number | string) =>
  ({to: [page], icon, label: t.navigation[page], count});

const listViewLinks = (collection: string): LinkProps[] => listViews(collection).map((view) => ({
  ...view, count: showWaiting(waitingViews.value
    .filter((one) => one.collection === collection && one.name === view.name)),
}));
// These modules load the views that the node keeps, and find those that the user cannot use.
effect(() => {
  if (readableCollections.value || (me.value && listBrowserViews().length > 0))
    import("../table/private_views").catch(() => {});
  if (hasDeclaredRights()) import("../registers/concealed").catch(() => {});
});
const homeLink = (): LinkProps => pageLink("home", "home", showWaiting());

function Account() {
  if (!me.value) return <>
    <Link {...pageLink("settings", "settings")}/>
    <Link to={["sign-in"]} icon="lock" label={t.common.signIn}/>
  </>;
  const states: ChangeState[] = ["refused", "waiting", "alone", "saved"];
  const worst = states.find((state) => changes.value.some((one) => one.state.value === state));
  return <>
    <a href="#changes">
      <Badge state={worst ?? "final"}>
        {worst ? `${t.changes.title}: ${t.states[worst]}` : t.changes.allFinal}
      </Badge>
    </a>
    <a href="#settings">
      <Avatar name={me.value.name}/>
      <span>{me.value.name}<small>{t.navigation.settings}</small></span>
    </a>
  </>;
}

export function Sidebar() {
  const {changes: proposed, join_requests: requests} = attention.value;
  const unconfirmed = listUnanswered(me.value?.organisation);
  const hasOrganisations =
    organisations.value.size > 0 || (hasRole("admin") && network.value.protocol_version > 1);
  const offersImport = !hasDeclaredRights() || functions.value.some(({name}) => mayCall(name));
  const lists = listCollections()
    .flatMap((list) => [list, ...listViewLinks(list.name), ...listOwnLinks(list.name),
      ...listCertificates(list.name)]);
  return <nav class="side" aria-label={t.navigation.main} onClick={() => isMenuOpen.value = false}>
    <Brand/>
    <SearchButton label={t.common.search}/>
    <Group links={[homeLink()]}/>
    {lists.length > 0 && <Group title={t.navigation.records} links={lists}/>}
    <Group title={t.navigation.work} links={[...offersImport ? [pageLink("import", "import")] : [],
      ...hasNotary() ? [pageLink("notarise", "check")] : [],
      pageLink("functions", "function"), ...hasRole("admin") ? [pageLink("design", "plus")] : [],
      pageLink("change-log", "calendar"), ...maySeeReads() ? [pageLink("reads", "search")] : [],
      pageLink("guide", "book")]}/>
    <Group title={t.navigation.network} links={[
      pageLink("members", "members", requests.filter(isForMe).length),
      ...hasOrganisations ? [pageLink("organisations", "building", unconfirmed.length)] : [],
      pageLink("approvals", "approve", proposed.filter((one) => one.can_approve).length),
      pageLink("rights", "lock"),
      ...looksAfterNode()
        ? [pageLink("service-accounts", "token"), pageLink("published", "view")] : [],
      pageLink("network", "network")]}/>
    <div class="me">
      {/* A new tab keeps the session and unsaved forms of this one. */}
      <a href="docs/" target="_blank"><Icon name="paper"/>{t.navigation.documentation}</a>
      <Account/>
    </div>
  </nav>;
}

export const PhoneTabs = () => <nav class="tabs" aria-label={t.navigation.shortcuts}>
  {[homeLink(), ...listCollections().slice(0, 3)]
    .map((link) => <Link key={linkTo(...link.to)} {...link}/>)}
  <button aria-expanded={isMenuOpen.value} onClick={() => isMenuOpen.value = !isMenuOpen.value}>
    <Icon name="more"/>{t.navigation.more}
  </button>
</nav>;
