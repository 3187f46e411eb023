// SPDX-License-Identifier: Apache-2.0
// A reading right opens the values of an organisation only once its manager has accepted it.
import type {RightsAcceptance} from "jotchain/api";
import type {JSX} from "preact";
import {nameMember} from "../members/common";
import {reportFailure} from "../records/failure";
import {nameRegister} from "../state/registers";
import {walletId} from "../state/session";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {setAccepted, useRightsOf} from "./requests";

function AcceptanceNote({
  item,
  mayAccept,
}: {
  item: RightsAcceptance;
  mayAccept: boolean;
}): JSX.Element {
  const words = t.rights.acceptance;
  const {accepted, version, by} = item;
  const label = accepted ? words.withdraw : words.accept;
  const button = (
    <Button
      class={accepted ? "" : "main"}
      onClick={() => setAccepted(item, !accepted).catch(reportFailure(label))}
    >
      {label}
    </Button>
  );
  return (
    <Note
      kind={accepted ? "good" : "warn"}
      title={(accepted ? words.isAccepted : words.waits)(
        labelOf(nameRegister(item.contract)),
        version,
      )}
      buttons={mayAccept && button}
    >
      {accepted ? by && words.by(nameMember(by)) : words.meaning}
    </Note>
  );
}

export function Acceptances(): JSX.Element {
  const {data} = useRightsOf(walletId.value!);
  return (
    <>
      {data?.acceptances.map((item) => (
        <AcceptanceNote
          key={`${item.contract} ${item.version}`}
          item={item}
          mayAccept={data.may_accept}
        />
      ))}
    </>
  );
}
