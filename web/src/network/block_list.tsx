// SPDX-License-Identifier: Apache-2.0
import type {BlockSummary} from "jotchain/api";
import {useState} from "preact/hooks";
import {finalHeight, status} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/network";
import {formatNumber, formatTime} from "../texts/format";
import {Button} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {Value} from "../widgets/untyped_value";
import {Badge} from "../widgets/values";
import {TableSection} from "./table";

const BLOCKS_PER_PAGE = 20;
const NEIGHBOURS = 2;  // on each side of the selected block

export const linkToBlock = (height: number) => linkTo("network", "block", height);

export function BlockChain({selected}: {selected: number}) {
  const heights = Array.from({length: 2 * NEIGHBOURS + 1}, (_, i) => selected - NEIGHBOURS + i)
    .filter((height) => height >= 0 && height <= status.value.height);
  return <ol class="chain" aria-label={t.network.blocks}>{heights.map((height) =>
    <li key={height} data-state={height > finalHeight.value ? "saved" : "final"}>
      <a href={linkToBlock(height)} aria-current={height === selected ? "page" : undefined}>
        {formatNumber(height)}
      </a>
    </li>)}
  </ol>;
}

function summarise({height, events, entries, failed}: BlockSummary) {
  const what = t.network.genesis[height] ?? events.join(", ");
  return [what, t.network.entries(entries), failed && t.network.failed(failed)]
    .filter(Boolean).join(" · ");
}

/** Tells screen readers about new blocks, except those that contain only votes. */
function News({blocks}: {blocks: BlockSummary[]}) {
  const [known] = useState(blocks[0]?.height);
  const news = blocks.find((block) => block.height > known && block.events.length + block.failed);
  return <p class="visually-hidden news" role="status">
    {news && `${t.network.block(news.height)}: ${summarise(news)}`}
  </p>;
}

const toRow = (block: BlockSummary) => ({key: block.id, cells: [
  <>
    <a href={linkToBlock(block.height)}>{t.network.block(block.height)}</a>{" "}
    {block.follow_up && <span class="pill">{t.network.followUp}</span>}{" "}
    {block.height > finalHeight.value && <Badge state="saved">{t.network.notFinal}</Badge>}
  </>,
  <bdi class={block.events.length + block.failed ? undefined : "under"}>{summarise(block)}</bdi>,
  <Value value={block.miner}/>, formatTime(block.iat),
]});

export function BlockList() {
  // Without a height, the list begins with the newest block.
  const [from, setFrom] = useState<number>();
  const list = useQuery<{blocks: BlockSummary[]}>([":block"], (signal) =>
    client.request("/v1/blocks", {query: {from, count: BLOCKS_PER_PAGE}, signal}), [from]);
  const top = from ?? status.value.height;
  const move = (step: number) => setFrom(top + step < status.value.height ? top + step : undefined);
  const columns = [t.network.height, t.network.content, t.network.miner, t.network.time];
  return <Loaded query={list}>{({blocks}) =>
    <TableSection title={t.network.blocks} columns={columns} rows={blocks.map(toRow)}>
      <div class="pages">
        <p>{t.network.openToVerify}</p>
        <Button disabled={from === undefined} onClick={() => move(BLOCKS_PER_PAGE)}>
          {t.network.newer}
        </Button>
        <Button disabled={top < blocks.length} onClick={() => move(-blocks.length)}>
          {t.network.older}
        </Button>
      </div>
      <News blocks={blocks}/>
    </TableSection>}
  </Loaded>;
}
