// SPDX-License-Identifier: Apache-2.0
import {effect, signal} from "@preact/signals";
import {SearchButton} from "../home/search";
import {groupTables, handlesCertificates, isOwnView, listOwnTables} from "../registers/own_tables";
import {changes, hasLoneChanges} from "../state/change_list";
import type {ChangeState} from "../state/changes";
import {hasNotary, listCertificates, listCollections, listViews} from "../state/collections";
import {describeAction, hasDeclaredRights} from "../state/descriptions";
import {isOfEditor} from "../state/editors";
import {
  attention, functions, hasRole, isForMe, isLoneOffice, isManager, listUnanswered, looksAfterNode,
  mayCall, maySeeReads, me, network, organisations, readableCollections,
} from "../state/network";
import {otherResults, unsavedChanges} from "../state/open_questions";
import {listBrowserViews, listOwnLinks} from "../state/own_views";
import {linkTo, route} from "../state/router";
import {inbox, showWaiting, waitingViews} from "../state/waiting";
import {t} from "../texts";
import {Avatar, Icon} from "../ui/basics";
import {Brand} from "../widgets/brand";
import {Badge} from "../widgets/values";

/** On a phone, the navigation covers the page while this is true. */
export const isMenuOpen = signal(false);

type LinkProps = {to: string[]; icon: string; label: string; count?: number | string};
/** What is no part of the user's job stands under "Other pages", unless something waits there. */
type Entry = LinkProps & {isOwn?: boolean; group?: string};

const isCurrent = (to: string[]) => to.every((part, index) => route.value[index] === part);

function Link({to, icon, label, count}: LinkProps) {
  return <a href={linkTo(...to)} aria-current={isCurrent(to) ? "page" : undefined}>
    <Icon name={icon}/>{label}{!!count && <span class="count">{count}</span>}
  </a>;
}

const Group = ({title, links}: {title?: string; links: LinkProps[]}) => !links.length ? null : <>
  {title && <p class="title">{title}</p>}
  <ul>{links.map((link) => <li key={linkTo(...link.to)}><Link {...link}/></li>)}</ul>
</>;

const Fold = ({title, links}: {title: string; links: LinkProps[]}) =>
  <details open={links.some(({to}) => isCurrent(to))}>
    <summary onClick={(event) => event.stopPropagation()}>{title}</summary>
    <Group links={links}/>
  </details>;

const pageLink = (page: keyof typeof t.navigation, icon: string, count?: number | string) =>
  ({to: [page], icon, label: t.navigation[page], count});

const listViewLinks = (collection: string): Entry[] => listViews(collection).map((view) => ({
  ...view, isOwn: isOwnView(collection, view.name), count: showWaiting(waitingViews.value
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
  const states: ChangeState[] = ["refused", "waiting", "saved"];
  const isAsked = unsavedChanges.value.length + otherResults.value.length > 0;
  const worst = states.find((state) => changes.value.some((one) => one.state.value === state)) ??
    (route.value[0] === "home" && hasLoneChanges() ? "alone" : undefined);
  return <>
    <a href="#changes">
      <Badge state={isAsked ? "refused" : worst ?? "final"}>
        {isAsked ? t.changes.needLook : worst ? `${t.changes.title}: ${t.states[worst]}` : t.changes.allFinal}
      </Badge>
    </a>
    <a href="#settings">
      <Avatar name={me.value.name}/>
      <span>{me.value.name}<small>{t.navigation.settings}</small></span>
    </a>
  </>;
}

function listRecordEntries(): Entry[] {
  const own = listOwnTables().map(({name}) => name);
  return listCollections().flatMap((list) =>
    [list, ...listViewLinks(list.name), ...listOwnLinks(list.name),
      ...listCertificates(list.name).map((one) => ({...one, isOwn: handlesCertificates(list.name)}))]
      .map((link: Entry) => ({...link, group: list.group,
        isOwn: own.includes(list.name) && link.isOwn !== false})));
}

function listToolEntries(): Entry[] {
  const {changes: proposed, join_requests: requests} = attention.value;
  const unconfirmed = listUnanswered(me.value?.organisation);
  const isAdmin = hasRole("admin");
  const hasOrganisations = unconfirmed.length > 0 || (!isLoneOffice.value &&
    (organisations.value.size > 0 || (isAdmin && network.value.protocol_version > 1)));
  const callable = functions.value.filter(({name}) => mayCall(name) && !isOfEditor(name))
    .map(({name}) => describeAction(name));
  return [
    inbox.value?.hasInbox() && pageLink("inbox", "import", inbox.value.countEntries()),
    (!hasDeclaredRights() || callable.length > 0) &&
      {...pageLink("import", "import"), isOwn: callable.some((one) => !one || one.verb === "create")},
    hasNotary() && {...pageLink("notarise", "check"), isOwn: true},
    pageLink("functions", "function"),
    isAdmin && {...pageLink("design", "plus"), isOwn: true},
    pageLink("change-log", "calendar"),
    maySeeReads() && pageLink("reads", "search"),
    pageLink("guide", "book"),
    {...pageLink("members", "members", requests.filter(isForMe).length),
      isOwn: isAdmin || isManager(me.value?.organisation)},
    hasOrganisations && pageLink("organisations", "building", unconfirmed.length),
    pageLink("approvals", "approve", proposed.filter((one) => one.can_approve).length),
    {...pageLink("rights", "lock"), isOwn: isAdmin},
    looksAfterNode() && [pageLink("service-accounts", "token"), pageLink("published", "view")],
    !isLoneOffice.value && pageLink("network", "network"),
  ].flatMap((entry) => entry || []);
}

export function Sidebar() {
  const [records, tools] = [listRecordEntries(), listToolEntries()];
  const isShown = ({isOwn, count}: Entry) => isOwn || count;
  const others = [...records, ...tools].filter((entry) => !isShown(entry));
  const groups = groupTables(records.filter(isShown));
  return <nav class="side" aria-label={t.navigation.main} onClick={() => isMenuOpen.value = false}>
    <Brand/>
    <SearchButton label={t.common.search}/>
    <Group links={[homeLink()]}/>
    {groups.size > 0 && <p class="title">{t.navigation.records}</p>}
    <Group links={groups.get(undefined) ?? []}/>
    {[...groups].map(([title, links]) => title && <Fold key={title} title={title} links={links}/>)}
    <Group title={t.navigation.work} links={tools.filter(isShown)}/>
    <Fold title={t.navigation.others} links={others}/>
    <div class="me">
      {/* A new tab keeps the session and unsaved forms of this one. */}
      <a href="docs/" target="_blank"><Icon name="paper"/>{t.navigation.documentation}</a>
      <Account/>
    </div>
  </nav>;
}

export const PhoneTabs = () => <nav class="tabs" aria-label={t.navigation.shortcuts}>
  {[homeLink(), ...listOwnTables().slice(0, 3)]
    .map((link) => <Link key={linkTo(...link.to)} {...link}/>)}
  <button aria-expanded={isMenuOpen.value} onClick={() => isMenuOpen.value = !isMenuOpen.value}>
    <Icon name="more"/>{t.navigation.more}
  </button>
</nav>;
