// SPDX-License-Identifier: Apache-2.0
import {useEffect, useState} from "preact/hooks";
import {hasLoneChanges} from "../state/change_list";
import {looksAfterNode, status} from "../state/network";

/** Each new value lacks a copy for a moment, which is no reason to alarm colleagues. */
const COPY_DELAY_MS = 5000;

/** Counts the private values that neither another node nor a backup has, if the user can act. */
export function useValuesWithoutCopy(): number {
  const [hasLasted, setLasted] = useState(false);
  const {backups, connected_nodes: connected} = status.value;
  const {backup, only_here: onlyHere = 0} = status.value.private ?? {};
  // While the daily backups work, the operator has done what a warning would ask for.
  const isCovered = backups?.has_place && backups.last && !backups.problem;
  const count = isCovered ? 0 : (backup?.values_since ?? onlyHere);
  useEffect(() => {
    setLasted(false);
    const timer = setTimeout(setLasted, COPY_DELAY_MS, true);
    return () => clearTimeout(timer);
  }, [count > 0]);
  const isOwn = hasLoneChanges();
  return looksAfterNode() && (hasLasted || isOwn || connected === 0) ? count : 0;
}
