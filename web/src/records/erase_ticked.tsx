// SPDX-License-Identifier: Apache-2.0
// Erases ticked records with all that refers to them, as the page with all data does for one.
import type {VNode} from "preact";
import {useQuery} from "../state/query";
import {t} from "../texts";
import "../texts/en_retiring";
import {formatNumber} from "../texts/format";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {listGaps} from "./data_content";
import {EraseSheet} from "./erase";
import {findRelated} from "./related";

type Props = {collection: string; keys: string[]; onErased: () => void};

export function EraseTickedSheet({collection, keys, onErased}: Props): VNode {
  const query = useQuery([], (signal) =>
    findRelated(
      keys.map((key) => ({collection, key})),
      signal,
    ),
  );
  const name = t.erasing.ticked(keys.length, formatNumber(keys.length));
  if (!query.data)
    return (
      <Sheet title={t.records.eraseTitle(name)}>
        <p>{t.erasing.searching}</p>
        <Loaded query={query}>{() => null}</Loaded>
      </Sheet>
    );
  const {records, search} = query.data;
  return <EraseSheet id={name} gaps={listGaps(search)} {...{name, records, onErased}} />;
}
