// SPDX-License-Identifier: Apache-2.0
// A table shows titles in place of references, but the node searches only the stored keys.  So the
// page also searches the records that a list can refer to, and offers each match as a filter.
import type {VNode} from "preact";
import {type Member, withInnerReferences} from "../registers/members";
import {findTitles, searchWithTitles} from "../registers/titles";
import type {Filter} from "../state/list_views";
import {t} from "../texts";
import "../texts/en_register";
import {showDirections} from "../texts/format";
import {Button} from "../ui/basics";

const MATCHES_MAX = 8;

type Match = {key: string; title: string};

async function findMatches(collection: string, q: string, signal: AbortSignal): Promise<Match[]> {
  const rows = await searchWithTitles(collection, q, {limit: MATCHES_MAX + 1, signal});
  const titles = await findTitles(collection, rows, signal);
  return rows.map(({key}, index) => ({key, title: titles[index]}));
}

/** Returns nothing if no record matches. */
export async function offerReferredMatches(
  members: Member[],
  q: string,
  signal: AbortSignal,
  onChoose: (filter: Filter) => void,
): Promise<VNode | undefined> {
  const references = withInnerReferences(members).filter(({target}) => target);
  const targets = [...new Set(references.map(({target}) => target!))];
  const found = await Promise.all(targets.map((target) => findMatches(target, q, signal)));
  if (!found.some((matches) => matches.length > 0)) return undefined;
  return (
    <div class="referred">
      {references.map(({name, label, target}) => {
        const matches = found[targets.indexOf(target!)];
        return (
          matches.length > 0 && (
            <div key={name} class="buttons">
              <span role="status">{t.register.showReferring(label)}</span>
              {matches.slice(0, MATCHES_MAX).map(({key, title}) => (
                <Button icon="filter" onClick={() => onChoose({member: name, refers: key})}>
                  <bdi>{showDirections(title)}</bdi>
                </Button>
              ))}
              {matches.length > MATCHES_MAX && <span class="under">{t.register.moreMatch}</span>}
            </div>
          )
        );
      })}
    </div>
  );
}
