// SPDX-License-Identifier: Apache-2.0
import {computed} from "@preact/signals";
import {admins, hasRole, members} from "../state/network";
import {client} from "../state/session";
import {t} from "../texts";
import {fold} from "../texts/format";
import {Copyable, Note} from "../ui/basics";
import {QrCode} from "../ui/qr_code";
import {Sheet, showDialog} from "../ui/sheet";

export const neededApprovals = computed(() => Math.floor(admins.value.length / 2) + 1);
export const sortedMembers = computed(() => [...members.value.values()]
  .sort((a, b) => Number(!!a.revoked) - Number(!!b.revoked) || a.name.localeCompare(b.name)));

/** `jotchain login --browser` does not sign actions of the protocol. */
export const mayAdminister = () => hasRole("admin") && !!client.signer?.hasKey;
export const TerminalNote = () =>
  hasRole("admin") && !mayAdminister() ? <Note kind="lock" title={t.members.needsFile}/> : null;

/** Writes out the characters that are invisible, or that change the order of the others. */
export const showInvisible = (text: string) =>
  text.replace(/(?![\n\t])[\p{Cc}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu,
    (character) => `\\u{${character.codePointAt(0)!.toString(16)}}`);

const nameCounts = computed(() => {
  const counts = new Map<string, number>();
  for (const name of sortedMembers.value.map((member) => fold(member.name).trim()))
    counts.set(name, (counts.get(name) ?? 0) + 1);
  return counts;
});
export const countNamed = (name: string) => nameCounts.value.get(fold(name).trim()) ?? 0;

/** Adds the beginning of the id if several members have the name. */
export function nameMember(id: string) {
  const name = members.value.get(id)?.name ?? id;
  return showInvisible(name) + (countNamed(name) > 1 ? ` (${id.slice(0, 10)})` : "");
}

export function SharedLink({link, children}: {link: string; children: string}) {
  const url = `${location.origin}/${link}`;
  const isLocal = /^(localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname);
  return <div class="shared-link" data-long={url.length > 300 || undefined}>
    <p>{children}</p>
    <Copyable text={url}/>
    <QrCode text={url}/>
    {isLocal && <p class="under after">{t.members.localLink}</p>}
  </div>;
}

export const showInvitation = () => showDialog(<Sheet title={t.members.invite}>
  <SharedLink link="#welcome/join">{t.members.invitation}</SharedLink>
</Sheet>);
