// SPDX-License-Identifier: Apache-2.0
import {t} from "../texts";
import {formatList, showDirections} from "../texts/format";
import {status} from "./network";

/** Says why the node can save nothing now, or returns "". */
export function describeWriteObstacle(): string {
  const obstacle = status.value?.cannot_save;
  if (!obstacle) return "";
  return obstacle.cause === "no_miner"
    ? t.changes.noMiner(formatList(obstacle.miners.map(showDirections)))
    : t.changes[obstacle.cause];
}
