// SPDX-License-Identifier: Apache-2.0
// Leads an admin to the next version of a register's template.
import type {Register} from "jotchain/api";
import type {JSX} from "preact";
import {listDeclaredCertificates} from "../state/certificates";
import {findUpgradeNotice} from "../state/known_faults";
import {t} from "../texts";
import {asSentence, formatList, inWords, labelOf} from "../texts/format";
import {NodeText} from "../texts/node_text";
import {Note} from "../ui/basics";
import {followIssuers, listGuardedTables} from "./access";
import {type Sent, useNextVersion} from "./next_version";
import {Submit} from "./submit";

type Props = {contract: Register; source: string; onSent: (sent: Sent) => void};

function Review({contract, source, onSent}: Props): JSX.Element {
  const kinds = listDeclaredCertificates(contract.tables);
  const ticks = followIssuers(
    kinds.flatMap(({roles}) => roles),
    kinds.map(({issued}) => issued),
  );
  const next = useNextVersion(source, [{verb: "upgrade_template"}], ticks);
  const guarded = listGuardedTables(next.compiled).map(({name, label}) => label || inWords(name));
  return (
    <>
      {guarded.length > 0 && (
        <Note kind="lock" title={t.upgrade.onlyNode(formatList(guarded))}>
          {t.upgrade.otherNodes}
        </Note>
      )}
      {next.summary}
      <Submit
        name={contract.name}
        compiled={next.compiled}
        error={next.error}
        onSubmit={async () => onSent(await next.send())}
        isReady={!next.isLoading}
        labels={[t.designer.apply, t.designer.proposeChange]}
        advice={t.designer.cannotChange}
      />
    </>
  );
}

export function UpgradeForm(props: Props): JSX.Element {
  const {name} = props.contract;
  const notice = findUpgradeNotice(name);
  if (!notice) return <p class="under">{t.designer.refusals.no_upgrade}</p>;
  return (
    <>
      <Note kind="good" title={asSentence(t.upgrade.title(labelOf(name)))}>
        {t.upgrade.advice} <NodeText text={notice} />
      </Note>
      <Review {...props} />
    </>
  );
}
