// SPDX-License-Identifier: Apache-2.0
// The page of contracts/nfts.jot.
import type {Row} from "jotchain/types";
import {CallSheet} from "../../forms/call";
import {linkToRecord} from "../../state/router";
import {walletId} from "../../state/session";
import {t} from "../../texts";
import "../texts/en_pages";
import {labelOf} from "../../texts/format";
import {Empty, Heading} from "../../ui/basics";
import {RecordTable} from "../../ui/record_table";
import {Rosette} from "../../ui/rosette";
import {showDialog} from "../../ui/sheet";
import {RecordBadge, Value} from "../../ui/values";
import {titleOf} from "./data";
import {CallButton} from "./parts";
import {addEntry} from "./sheets";

type Token = {name: string; owner: string};

const transfer = (id: string) => showDialog(
  <CallSheet name="transfer_nft" action={t.campus.handOn} values={{id}} fixed={["id"]}/>);

function TokenCard({row: {key, value, height}}: {row: Row<Token>}) {
  const isOwn = value.owner === walletId.value;
  return <li>
    <a href={linkToRecord("nfts", key)}>
      <Rosette id={key}/><h2>{titleOf("nfts", key, value.name)}</h2>
    </a>
    <div class="between">
      <p class="under">
        {isOwn ? t.campus.yours : <Value value={value.owner}/>}
        {" "}<RecordBadge collection="nfts" id={key} height={height}/>
      </p>
      {isOwn &&
        <CallButton needs="transfer_nft" onClick={() => transfer(key)}>
          {t.campus.handOn}
        </CallButton>}
    </div>
  </li>;
}

export const TokensPage = () => <>
  <Heading title={labelOf("nfts")} under={t.campus.tokensAdvice}>
    <CallButton needs="generate_nft" class="main" icon="plus" onClick={() => addEntry("nfts")}>
      {t.university.add.nfts}
    </CallButton>
  </Heading>
  <RecordTable<Token> collection="nfts" empty={<Empty icon="token" title={t.campus.noTokens}/>}>
    {(rows) => <ul class="tokens">{rows.map((row) => <TokenCard key={row.key} row={row}/>)}</ul>}
  </RecordTable>
</>;
