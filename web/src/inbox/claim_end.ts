// SPDX-License-Identifier: Apache-2.0
import {useEffect} from "preact/hooks";
import {notify} from "../state/events";
import {finalHeight} from "../state/network";
import type {Entry} from "./entries";

/** Reads the inbox again after each final block, while one of the entries is being accepted. */
export function useClaimEnd(entries: Entry[]): void {
  const height = entries.some(({claimed}) => claimed) && finalHeight.value;
  useEffect(() => {
    if (height) notify([":inbox"]);
  }, [height]);
}
