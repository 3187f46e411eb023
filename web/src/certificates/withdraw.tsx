// SPDX-License-Identifier: Apache-2.0
import type {Action, RecordName} from "jotchain/types";
import type {VNode} from "preact";
import {save} from "../state/changes";
import {mayCall} from "../state/network";
import {Button} from "../ui/basics";
import {Sheet, showDialog} from "../widgets/sheet";
import {numberOf} from "./rows";
import type {CommonTexts} from "./texts/en";

/** `link` is the address of the certificate's page. */
type Props = {action: Action; record: RecordName; link: string; texts: CommonTexts};

function WithdrawSheet({action, record, link, texts}: Props): VNode {
  const title = `${texts.states.withdrawn}: ${texts.certificate} ${numberOf(record.key)}`;
  return <Sheet title={texts.withdrawTitle} action={texts.withdraw} isDangerous
    onSubmit={() => save(action, {title, link, records: [record]})}>
    <p>{texts.withdrawEffect}</p>
    <p>{texts.irreversible}</p>
  </Sheet>;
}

export const WithdrawButton = (props: Props): VNode | null => !mayCall(props.action.action) ? null
  : <Button onClick={() => showDialog(<WithdrawSheet {...props}/>)}>{props.texts.withdraw}</Button>;
