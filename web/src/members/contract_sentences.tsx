// SPDX-License-Identifier: Apache-2.0
// What the next version of a contract changes, for the admin who makes it or approves it.
import type {Register} from "jotchain/api";
import type {CodedText} from "jotchain/types";
import type {VNode} from "preact";
import {findContract} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en/rights";
import {formatList} from "../texts/format";
import {NodeText} from "../texts/node_text";
import {nameMember, sortedMembers} from "./common";
import {PlainSentences, listGainingRoles} from "./plain_sentences";

export const plainSentencesOf = (proposed?: Register): PlainSentences =>
  new PlainSentences(proposed && findContract(proposed.name), proposed);

const toItem = (sentence: CodedText): VNode => (
  <li>
    <NodeText text={sentence} />
  </li>
);

/** Has the node's own words, with the names of the source. */
export const DeveloperDetails = ({sentences}: {sentences: CodedText[]}): VNode | null =>
  sentences.length === 0 ? null : (
    <details>
      <summary>{t.plain.forDevelopers}</summary>
      <ul class="sentences">{sentences.map(toItem)}</ul>
    </details>
  );

function describeHolders(role: string, receivers: string[] = []): string {
  const names = sortedMembers.value
    .filter(({listedRoles, revoked}) => listedRoles.includes(role) && !revoked)
    .map(({id}) => nameMember(id));
  const sentences = [
    names.length > 0 && t.rights.holders(role, formatList(names)),
    receivers.length > 0 && t.rights.receivers(role, formatList(receivers)),
  ];
  return sentences.filter(Boolean).join(" ") || t.rights.noHolders(role);
}

/** Returns the names of those who get the role with the same change. */
export type ReceiversOf = (role: string) => string[];
type Props = {sentences: CodedText[]; proposed?: Register; receiversOf?: ReceiversOf};

export const ContractSentences = ({sentences, proposed, receiversOf}: Props): VNode => (
  <>
    <ul class="sentences after" aria-live="polite">
      {plainSentencesOf(proposed).summarise(sentences).map(toItem)}
    </ul>
    {[...new Set(sentences.flatMap(listGainingRoles))].map((role) => (
      <p class="under">{describeHolders(role, receiversOf?.(role))}</p>
    ))}
    <DeveloperDetails sentences={sentences} />
  </>
);
