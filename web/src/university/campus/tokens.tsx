// SPDX-License-Identifier: Apache-2.0
// The page of contracts/nfts.jot, with the pictures of contracts/university/nft_pictures.jot.
import {isFile} from "jotchain/file_values";
import type {Row} from "jotchain/types";
import type {VNode} from "preact";
import {Thumbnail} from "../../files/content";
import {CallSheet} from "../../forms/call";
import {Records} from "../../table/records_page";
import {memberOf} from "../../state/descriptions";
import {collections} from "../../state/network";
import {readRecords} from "../../state/records";
import {type PageProps, linkToRecord} from "../../state/router";
import {walletId} from "../../state/session";
import {t} from "../../texts";
import "../texts/en_pages";
import {labelOf} from "../../texts/format";
import {showDialog} from "../../widgets/dialog";
import {AddButton, CallButton} from "./parts";

type Token = {owner: string; picture?: unknown};

async function addPictures(rows: Row<Token>[], signal: AbortSignal): Promise<Row<Token>[]> {
  const found = await readRecords("nft_pictures", rows.map(({key}) => key), {signal});
  return rows.map((row) =>
    ({...row, value: {...row.value, picture: memberOf(found.get(row.key)?.value, "picture")}}));
}

function showPicture({key: id, value: {owner, picture}}: Row<Token>): VNode | false {
  const add = (): void => showDialog(
    <CallSheet name="set_nft_picture" values={{id}} fixed={["id"]}>
      <p>{t.campus.pictureStays}</p>
    </CallSheet>);
  if (isFile(picture)) return <a href={linkToRecord("nft_pictures", id)}>
    <Thumbnail file={picture} fallback={<>{labelOf("picture")}</>}/>
  </a>;
  return owner === walletId.value &&
    <CallButton needs="set_nft_picture" onClick={add}>{t.campus.addPicture}</CallButton>;
}

export const TokensPage = ({args: [id]}: PageProps): VNode =>
  <Records<Token> collection="nfts" id={id || undefined} list={{
    offered: ["transfer_nft"], isTall: true, buttons: <AddButton to="nfts" class="main"/>,
    ...collections.value.includes("nft_pictures") && {extend: addPictures, topics: ["nft_pictures"],
      columns: [{title: labelOf("picture"), class: "token-picture", cell: showPicture}]},
  }}/>;
