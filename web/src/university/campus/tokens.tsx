// SPDX-License-Identifier: Apache-2.0
// The page of contracts/nfts.jot, with the pictures of contracts/university/nft_pictures.jot.
import {isFile} from "jotchain/file_values";
import type {Row} from "jotchain/types";
import {Thumbnail} from "../../files/content";
import {CallSheet} from "../../forms/call";
import {RecordTable} from "../../records/record_table";
import {memberOf} from "../../state/descriptions";
import {collections} from "../../state/network";
import {useQuery} from "../../state/query";
import {readRecords} from "../../state/records";
import {linkToRecord} from "../../state/router";
import {walletId} from "../../state/session";
import {t} from "../../texts";
import "../texts/en_pages";
import {labelOf} from "../../texts/format";
import {Empty, Heading} from "../../ui/basics";
import {Rosette} from "../../ui/rosette";
import {showDialog} from "../../widgets/sheet";
import {RecordBadge, Value} from "../../widgets/values";
import {titleOf} from "./data";
import {CallButton} from "./parts";
import {addEntry} from "./sheets";

type Token = {name: string; owner: string};

const transfer = (id: string) => showDialog(
  <CallSheet name="transfer_nft" action={t.campus.handOn} values={{id}} fixed={["id"]}/>);

const addPicture = (id: string) => showDialog(
  <CallSheet name="set_nft_picture" values={{id}} fixed={["id"]}>
    <p>{t.campus.pictureStays}</p>
  </CallSheet>);

/** `pictures` is undefined while it is not known which tokens have one. */
type CardProps = {row: Row<Token>; pictures?: Map<string, Row<unknown>>};

function TokenCard({row: {key, value, height}, pictures}: CardProps) {
  const picture = memberOf(pictures?.get(key)?.value, "picture");
  const rosette = <Rosette id={key}/>;
  const isOwn = value.owner === walletId.value;
  return <li>
    <a href={linkToRecord("nfts", key)}>
      {isFile(picture) ? <Thumbnail file={picture} fallback={rosette}/> : rosette}
      <h2>{titleOf("nfts", key, value.name)}</h2>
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
      {isOwn && pictures && !picture &&
        <CallButton needs="set_nft_picture" onClick={() => addPicture(key)}>
          {t.campus.addPicture}
        </CallButton>}
    </div>
  </li>;
}

function TokenCards({rows}: {rows: Row<Token>[]}) {
  const keys = collections.value.includes("nft_pictures") ? rows.map(({key}) => key) : [];
  const {data} =
    useQuery(["nft_pictures"], (signal) => readRecords("nft_pictures", keys, {signal}), [keys]);
  return <ul class="tokens">
    {rows.map((row) => <TokenCard key={row.key} row={row} pictures={data}/>)}
  </ul>;
}

export const TokensPage = () => <>
  <Heading title={labelOf("nfts")} under={t.campus.tokensAdvice}>
    <CallButton needs="generate_nft" class="main" icon="plus" onClick={() => addEntry("nfts")}>
      {t.university.add.nfts}
    </CallButton>
  </Heading>
  <RecordTable<Token> collection="nfts" empty={<Empty icon="token" title={t.campus.noTokens}/>}>
    {(rows) => <TokenCards rows={rows}/>}
  </RecordTable>
</>;
