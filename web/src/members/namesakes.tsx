// SPDX-License-Identifier: Apache-2.0
// A member of staff who has lost a key gets a second wallet, usually with the same name.
import type {Version} from "jotchain/types";
import type {VNode} from "preact";
import {readVersions} from "../records/history";
import {useQuery} from "../state/query";
import {t} from "../texts";
import {formatClock, formatDay} from "../texts/format";
import {listNamesakes} from "./common";

const readFirstVersion = async (
  wallet: string,
): Promise<[string, Version<unknown> | undefined]> => [
  wallet,
  (await readVersions("wallets", wallet)).at(-1),
];

/** Says when a wallet was admitted, if another one has a similar name. */
export function Admission({id}: {id: string}): VNode | null {
  const ids = listNamesakes(id);
  const {data} = useQuery(
    [],
    // The last answer stays while the next one loads, and the ids can change their order.
    async () => new Map(await Promise.all(ids.length > 1 ? ids.map(readFirstVersion) : [])),
    ids,
  );
  const own = data?.get(id);
  if (!data || !own) return null;
  const others = [...data.values()].flatMap((one) => (one && one !== own ? one.height : []));
  const rank = others.every((height) => height < own.height)
    ? t.members.newestOfName
    : others.some((height) => height > own.height) && t.members.olderOfName;
  const time = `${formatDay(own.iat)}, ${formatClock(own.iat)}`;
  return (
    <p class="under admission">
      {rank} {own.from_snapshot ? t.members.admittedBefore(time) : t.members.admittedOn(time)}
    </p>
  );
}
