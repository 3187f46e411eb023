// SPDX-License-Identifier: Apache-2.0
// One block with its entries.
import type {Block, Entry} from "jotchain/api";
import {apiPath} from "jotchain/transport";
import type {Transaction} from "jotchain/types";
import {useState} from "preact/hooks";
import {finalHeight, members} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/network";
import {formatNumber} from "../texts/format";
import {Button, Facts, Heading, Note} from "../ui/basics";
import {SignedByNode} from "../widgets/held_keys";
import {Loaded} from "../widgets/loaded";
import {Value} from "../widgets/untyped_value";
import {Affiliation, Badge} from "../widgets/values";
import {BlockChain, linkToBlock} from "./block_list";
import {checkEntries, checkId, checkWork, decode, loadSigner} from "./checks";
import {Json, Token} from "./token";

const ENTRIES_PER_CLICK = 100;

/** After a wallet has replaced its key, the id of the key is not that of the wallet. */
function Signer({kid}: {kid: string}) {
  const signer = useQuery([], async () => members.value.get(kid) ?? await loadSigner(kid));
  return <>
    <bdi title={kid}>{signer.data?.name ?? `${kid.slice(0, 12)}…`}</bdi>
    <Affiliation id={signer.data?.organisation}/>
  </>;
}

/** Says why a transaction failed, and at which line of the contract. */
function Failure({id}: {id: string}) {
  const query = useQuery<Transaction>([], () => client.request(apiPath("transactions", id)));
  return <Loaded query={query}>{({failure}) => failure && <div class="failure">
    <Note kind="warn" title={t.network.failedIn(failure.function, failure.version, failure.line)}>
      <bdi>{failure.message}</bdi><code>{failure.source}</code>
    </Note>
  </div>}</Loaded>;
}

function EntrySummary({token, receipt, held}: Entry) {
  const {header, payload} = decode(token) ?? {};
  const actions = payload?.actions?.map(({action}) => action) ?? [];
  const what = payload?.target ? t.network.vote(payload.target.height)
    : [...new Set(actions)].join(", ") + (actions.length > 1 ? ` (${actions.length})` : "");
  return <summary>
    <bdi>{what}</bdi>{" "}
    <span class="pill" data-kind={receipt.status ? "bad" : "good"}>
      {t.network.statuses[receipt.status]}
    </span>{" "}
    <span class="under">
      {header && <Signer kid={String(header.kid)}/>}<SignedByNode held={held}/>
      {" "}· {t.network.gas} {formatNumber(receipt.gas)}
    </span>
  </summary>;
}

/** An entry is verified when it is opened. */
function EntryItem({entry, startsOpen}: {entry: Entry; startsOpen: boolean}) {
  const [isOpen, setOpen] = useState(startsOpen);
  return <li><details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
    <EntrySummary {...entry}/>
    {isOpen && <div>
      {entry.receipt.status > 0 && <Failure id={entry.id}/>}
      <Token token={entry.token} checks={[() => checkId(entry)]}/>
      <Json title={t.network.receipt} value={entry.receipt}/>
    </div>}
  </details></li>;
}

function Entries({entries}: {entries: Entry[]}) {
  const [shown, setShown] = useState(ENTRIES_PER_CLICK);
  return <section>
    <h2>{t.network.entries(entries.length)}</h2>
    <ol class="entries">{entries.slice(0, shown).map((entry) =>
      <EntryItem entry={entry} startsOpen={entries.length === 1}/>)}
    </ol>
    {shown < entries.length &&
      <Button class="after" onClick={() => setShown(shown + ENTRIES_PER_CLICK)}>
        {t.network.moreEntries}
      </Button>}
  </section>;
}

const BlockFacts = ({block}: {block: Block}) => <Facts rows={[
  [t.network.miner, <Value value={block.miner}/>],
  [t.network.time, new Date(block.iat * 1000).toISOString().replace(/T(.{8}).*/, " $1 UTC")],
  [t.network.kind, block.follow_up ? t.network.followUp : t.network.full],
  [t.network.finality, block.height > finalHeight.value
    ? <Badge state="saved">{t.network.notFinal}</Badge>
    : <Badge state="final">{t.network.final}</Badge>],
  [t.network.parent, block.height === 0 ? t.network.none
    : <a href={linkToBlock(block.height - 1)}>
      <code>{`${decode(block.token)?.payload.prev_hash}`}</code>
    </a>],
  [t.network.stateRoot, <code>{block.state_root}</code>],
  [t.network.nonce, <code>{block.nonce}</code>],
]}/>;

function BlockView({block}: {block: Block}) {
  const checks = [checkId, checkWork, checkEntries].map((check) => () => check(block));
  return <>
    <BlockChain selected={block.height}/>
    <section><BlockFacts block={block}/></section>
    <section>
      <h2>{t.network.checked}</h2>
      <p class="hint">{t.network.notChecked}</p>
      <Token token={block.token} checks={checks}/>
    </section>
    <Entries entries={block.entries}/>
  </>;
}

/** `name` is a height or an id. */
export function BlockPage({name}: {name: string}) {
  const query = useQuery<Block>([], (signal) => client.request(apiPath("blocks", name), {signal}));
  // The node can answer differently later, for example after a reorganisation.  The key makes sure
  // that no result of a check remains beside other data.
  return <>
    <Heading title={t.network.block(query.data?.height ?? name)}
      back={[linkTo("network"), t.navigation.network]}/>
    <Loaded query={query}>
      {(block) => <BlockView key={JSON.stringify(block)} block={block}/>}
    </Loaded>
  </>;
}
