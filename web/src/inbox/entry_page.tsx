// SPDX-License-Identifier: Apache-2.0
// One entry as it was sent, with all that a clerk needs to decide about it.
import type {VNode} from "preact";
import {nameGenerated} from "../records/actions";
import {MemberValue} from "../records/member_value";
import {collections, findFunction, mayCall} from "../state/network";
import {useQuery} from "../state/query";
import {navigate} from "../state/router";
import {isInTerminal} from "../state/session";
import {t} from "../texts";
import {labelOfView} from "../texts/format";
import {Button, Facts, Heading, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {showDialog} from "../widgets/sheet";
import {AcceptSheet, Unplaced} from "./accept_sheet";
import {type Entry, listFilled, readEntry, showDay, withOfferedChoices} from "./entries";
import {LookAlikes} from "./look_alikes";
import {RejectSheet} from "./reject_sheet";
import {useClaimEnd} from "./claim_end";

const isRetired = (table: string): boolean => !collections.value.includes(table);

function findObstacle({claimed, collection, withheld}: Entry, action: string): string {
  if (claimed) return t.inbox.claimed;
  if (isRetired(collection)) return t.inbox.tableGone;
  if (withheld) return t.inbox.withheld;
  if (!mayCall(action)) return t.inbox.cannotAdd;
  return isInTerminal() ? t.inbox.notInTerminal : "";
}

function WaitingEntry({entry}: {entry: Entry}): VNode {
  const {collection, number} = entry;
  const isGone = isRetired(collection);
  const values = isGone ? {...entry.values, ...entry.unplaced} : entry.values;
  const action = nameGenerated(collection, "create") ?? "";
  const obstacle = findObstacle(entry, action);
  useClaimEnd([entry]);
  const accept = (): void =>
    showDialog(<AcceptSheet entry={entry} called={findFunction(action)!} />);
  const reject = (): void =>
    showDialog(<RejectSheet numbers={[number]} onDone={() => navigate("#inbox")} />);
  return (
    <>
      <Heading
        title={`${labelOfView(entry.form)}: ${number}`}
        back={["#inbox", t.navigation.inbox]}
        under={t.inbox.period(showDay(entry, "received"), showDay(entry, "expires"))}
      >
        {!obstacle && (
          <Button class="main" icon="check" onClick={accept}>
            {t.inbox.accept}…
          </Button>
        )}
        {!entry.claimed && (
          <Button class="danger" onClick={reject}>
            {t.inbox.reject}…
          </Button>
        )}
      </Heading>
      {obstacle && <Note kind="lock" title={obstacle} />}
      {!isGone && <Unplaced collection={collection} values={entry.unplaced} />}
      <section>
        <Facts
          class="members"
          rows={listFilled({collection, values}).map((member) => [
            member.label,
            <MemberValue member={member} value={values[member.name]} isPlain />,
          ])}
        />
      </section>
      {action && !isGone && !entry.withheld && <LookAlikes entry={entry} />}
    </>
  );
}

export function EntryPage({number}: {number: string}): VNode {
  const query = useQuery([":inbox", "functions"], (signal) => readEntry(number, signal), [number]);
  return (
    <Loaded query={query}>
      {(entry) =>
        entry ? (
          <WaitingEntry entry={withOfferedChoices(entry)} />
        ) : (
          <Heading
            title={t.inbox.gone}
            under={t.inbox.whyGone}
            back={["#inbox", t.navigation.inbox]}
          />
        )
      }
    </Loaded>
  );
}
