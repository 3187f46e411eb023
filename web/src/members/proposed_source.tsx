// SPDX-License-Identifier: Apache-2.0
// A large source has hundreds of parts, so they are read only if the admin opens it.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {useQuery} from "../state/query";
import {client} from "../state/session";
import {t} from "../texts";
import {showInvisible} from "../texts/names";
import {Loaded} from "../widgets/loaded";

type Stored = {source: string} | {part: {source: string}};
type Props = {keys: string[]};

/** Returns null if a part is no longer uploaded. */
async function readSource(keys: string[], signal: AbortSignal): Promise<string | null> {
  let source = "";
  for (const key of keys) {
    signal.throwIfAborted();
    // oxlint-disable-next-line no-await-in-loop -- the node limits the requests per second
    const record = await client.record<Stored>("epochs", key);
    if (!record) return null;
    source += ("part" in record ? record.part : record).source;
  }
  return source;
}

const Source = ({keys}: Props): JSX.Element => (
  <Loaded query={useQuery([], (signal) => readSource(keys, signal), keys)}>
    {(text) => (text === null ? <p>{t.members.sourceGone}</p> : <pre>{showInvisible(text)}</pre>)}
  </Loaded>
);

export function ProposedSource({keys}: Props): JSX.Element {
  const [isWanted, setWanted] = useState(false);
  return (
    <details onToggle={() => setWanted(true)}>
      <summary>{t.members.source}</summary>
      {isWanted && <Source keys={keys} />}
    </details>
  );
}
