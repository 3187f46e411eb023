// SPDX-License-Identifier: Apache-2.0
// The node computes the warnings about a change (src/core/api/change_warnings.hpp).
import type {ChangeWarning, OpenChange} from "jotchain/types";
import type {ComponentChildren as Children, JSX} from "preact";
import {findChange} from "../state/change_list";
import {save} from "../state/changes";
import {memberOf} from "../state/descriptions";
import {describeError} from "../state/errors";
import {linkTo} from "../state/router";
import {walletId} from "../state/session";
import {t} from "../texts";
import "../texts/en/change_warnings";
import {formatDay, formatList} from "../texts/format";
import {NodeText} from "../texts/node_text";
import {Button, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Sheet} from "../widgets/sheet";
import {mayAdminister, nameMember} from "./common";
import {plainSentencesOf} from "./contract_sentences";
import type {ParsedChange} from "./joined_changes";

const warningsOf = (change: OpenChange) => change.warnings ?? [];

export const isForbidden = (change: OpenChange) =>
  warningsOf(change).some((warning) => warning.forbids_approval);

/** A warning does not say which of several contracts it is about, so it then keeps their names. */
function withLabels(warning: ChangeWarning, {actions, proposed}: ParsedChange): ChangeWarning {
  const registered = actions.filter(({action}) => action === "contract.register");
  if (registered.length !== 1 || !warning.coded_message) return warning;
  const message = plainSentencesOf(proposed.find(Boolean)).rewordWarning(warning.coded_message);
  return {...warning, coded_message: message};
}

function translate({
  code,
  message,
  coded_message: coded,
  wallet = "",
  wallets = [wallet],
  from = 0,
}: ChangeWarning): [string, Children] | string[] {
  const texts = t.changeWarnings;
  const names = formatList(
    wallets.map((id) => nameMember(id)),
    "conjunction",
  );
  return Object.hasOwn(texts, code)
    ? texts[code](names, formatDay(from))
    : [
        (memberOf(t.contracts.warnings, code) as string) ?? "",
        <NodeText text={coded ?? message} />,
      ];
}

/** Any transaction shows that an admin has not left.  This one changes nothing. */
const acknowledge = ({id}: OpenChange) =>
  save(
    {action: "set_roles", wallet: walletId.value!, give: [], take: []},
    {
      title: t.members.acknowledged,
      link: linkTo("approvals", id),
      records: [{collection: "acknowledged", key: id}],
    },
  ).catch((error) =>
    showDialog(
      <Sheet title={t.members.acknowledge}>
        <Note kind="bad" title={describeError(error)} />
      </Sheet>,
    ),
  );

type NoteProps = {warning: ChangeWarning; buttons?: Children};

export function WarningNote({warning, buttons}: NoteProps): JSX.Element {
  const [title, text] = translate(warning);
  return (
    <Note kind={warning.forbids_approval ? "bad" : "warn"} title={title} buttons={buttons}>
      {text}
    </Note>
  );
}

export const ChangeWarnings = ({change}: {change: ParsedChange}) => (
  <>
    {warningsOf(change).map((warning) => {
      const mayPrevent =
        warning.code === "proposer_alone" &&
        mayAdminister() &&
        warning.wallet !== walletId.value &&
        !findChange("acknowledged", change.id)?.isOpen;
      return (
        <WarningNote
          warning={withLabels(warning, change)}
          buttons={
            mayPrevent && (
              <Button onClick={() => acknowledge(change)}>{t.members.acknowledge}</Button>
            )
          }
        />
      );
    })}
  </>
);
