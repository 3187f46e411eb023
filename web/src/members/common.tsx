// SPDX-License-Identifier: Apache-2.0
import {computed} from "@preact/signals";
import {ApiError} from "jotchain/errors";
import {
  admins, hasRole, isManager, me, members, nameOf, nameOrganisation, organisations,
  showWalletName, status,
} from "../state/network";
import {linkToInvitation} from "../state/router";
import {client, nodeAddress} from "../state/session";
import {t} from "../texts";
import "../texts/en/members";
import "../texts/en/organisations";
import {mixesScripts, showInvisible, simplifyName} from "../texts/names";
import {compareTexts} from "../texts/unicode";
import {Copyable, Note} from "../ui/basics";
import {QrCode} from "../ui/qr_code";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";

export const countApprovals = (adminCount: number): number => Math.floor(adminCount / 2) + 1;
export const neededApprovals = computed(() => countApprovals(admins.value.length));
export const sortedMembers = computed(() => [...members.value.values()]
  .sort((a, b) => Number(!!a.revoked) - Number(!!b.revoked) ||
    compareTexts(a.name, b.name)));

/** Neither a terminal nor a node that holds the key signs actions of the protocol. */
export const mayAdminister = () => hasRole("admin") && !!client.signer?.hasKey;
export const mayManage = (organisation?: string) =>
  isManager(organisation) && !!client.signer?.hasKey;

export function TerminalNote() {
  if (client.signer?.hasKey) return null;
  if (me.value?.held) return <Note kind="lock" title={t.members.needsOwnKey}/>;
  if (hasRole("admin")) return <Note kind="lock" title={t.members.needsFile}/>;
  return isManager(me.value?.organisation)
    ? <Note kind="lock" title={t.organisations.needsFile}/> : null;
}

export const isOrganisationId = (text: string) => /^[a-z][a-z0-9_]{0,63}$/.test(text);
export const showOrganisation = (id: string) => showInvisible(nameOrganisation(id));

/** The wallet of a lone office's server is here under its stored name, and under the shown one. */
const walletsByName = computed(() => {
  const wallets = new Map<string, string[]>();
  for (const {id, name} of sortedMembers.value)
    for (const key of new Set([name, showWalletName(name)].map((one) => simplifyName(one))))
      wallets.set(key, [...wallets.get(key) ?? [], id]);
  return wallets;
});
const listNamed = (name: string): string[] => walletsByName.value.get(simplifyName(name)) ?? [];
const countNamed = (name: string): number => listNamed(name).length;
/** Returns the wallets whose names look like that of this one, and also this one. */
export const listNamesakes = (id: string): string[] => listNamed(nameOf(id));

/** Warns if the name of a member or an applicant can be mistaken for another one. */
export function NameWarning({name, wallet}: {name: string; wallet: string}) {
  const warnings = [
    countNamed(name) > (members.value.has(wallet) ? 1 : 0) && t.members.sameName,
    showInvisible(name) !== name && t.members.blankInName,
    mixesScripts(name) && t.members.mixedName,
  ].filter(Boolean);
  return warnings.length > 0 ? <Note kind="warn" title={warnings.join(" ")}/> : null;
}

/** Adds the beginning of the id if several members have a similar name. */
export function nameMember(id: string) {
  const name = nameOf(id);
  return showInvisible(name) + (countNamed(name) > 1 ? ` (${id.slice(0, 10)})` : "");
}

export const nameWithOrganisation = (id: string, own = members.value.get(id)?.organisation) =>
  nameMember(id) + (own ? ` (${showOrganisation(own)})` : "");

export const isLocalAddress = (url: string): boolean =>
  /^(localhost|127\.[\d.]+|\[::1\])$/.test(new URL(url).hostname);

type LinkProps = {link: string; origin?: string; children: string};

export function SharedLink({link, origin = nodeAddress, children}: LinkProps) {
  const url = `${origin}/${link}`;
  return <div class="shared-link" data-long={url.length > 300 || undefined}>
    <p>{children}</p>
    <Copyable text={url}/>
    <QrCode text={url}/>
    {isLocalAddress(url) && <p class="under after">{t.members.localLink}</p>}
  </div>;
}

/** Invited people become staff, unless the organisation only serves service accounts. */
export function findInvitingOrganisation(): string | undefined {
  const own = me.value?.organisation;
  const isOnlyForAccounts = organisations.value.size === 1 && !status.value.organisation;
  return hasRole("admin") && (isOnlyForAccounts || !isManager(own)) ? undefined : own;
}

export const Invitation = ({origin}: {origin?: string}) =>
  <SharedLink link="#welcome/join" origin={origin}>{t.members.invitation}</SharedLink>;
export const showInvitation = () =>
  showDialog(<Sheet title={t.members.invite}><Invitation/></Sheet>);
export const showStaffInvitation = (id: string) => showDialog(<Sheet title={t.members.invite}>
  <SharedLink link={linkToInvitation({organisation: id, post: "staff"})}>
    {t.organisations.staffInvitation}
  </SharedLink>
</Sheet>);

/** Returns the member that has or had this key. */
export async function findOwner(keyId: string) {
  try {
    return await client.member(keyId);
  } catch (error) {
    if (!(error instanceof ApiError && error.status === 404)) throw error;
  }
}
