// SPDX-License-Identifier: Apache-2.0
// The erasure of single columns reaches no other record.  This note leads to the one that does.
import type {VNode} from "preact";
import {useQuery} from "../../state/query";
import {t} from "../../texts";
import "../../texts/en/retiring";
import {Button, Note} from "../../ui/basics";
import {showDialog} from "../../widgets/dialog";
import {EraseTickedSheet} from "./erase_ticked";
import {nameRecords} from "./erasure_summary";
import type {StoredRecord} from "../offers";
import {findOrphans} from "./orphans";
import {ReferenceSearch} from "../references";
import {listSearched} from "../person_data/related";

type Props = {records: StoredRecord[]; name: string; onErased?: () => void};

export function OrphanNote({records, name, onErased}: Props): VNode {
  const {data: orphans = []} = useQuery([], async (signal) =>
    findOrphans(new ReferenceSearch(records, await listSearched(), signal), records),
  );
  const [{collection}] = records;
  const open = (): void =>
    showDialog(
      <EraseTickedSheet {...{collection, name, onErased}} keys={records.map(({key}) => key)} />,
    );
  return (
    <div role="status">
      {orphans.length > 0 && (
        <Note kind="warn" title={`${t.erasing.orphans.title}:`}>
          {nameRecords(orphans)}. {t.erasing.orphans.stay}
          <br />
          <Button onClick={open}>{t.erasing.withLinked}</Button>
        </Note>
      )}
    </div>
  );
}
