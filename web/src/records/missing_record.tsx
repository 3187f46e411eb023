// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {resolveKey} from "../state/keys";
import {useQuery} from "../state/query";
import {linkToRecord} from "../state/router";
import {Loading, NotFound} from "../ui/basics";

type MissingRecordProps = {collection: string; id: string; link?: (key: string) => string};

/** Goes to the record whose key is another form of `id`.  Otherwise it says that there is none. */
export function MissingRecord({collection, id, link}: MissingRecordProps): VNode {
  const {data: key = id, isLoading} = useQuery(
    [],
    async (signal) => {
      const found = await resolveKey(collection, id, signal);
      if (found !== id) location.replace(link?.(found) ?? linkToRecord(collection, found));
      return found;
    },
    [collection, id],
  );
  return isLoading || key !== id ? <Loading /> : <NotFound />;
}
