// SPDX-License-Identifier: Apache-2.0
// The actions of a record can change when one of its times passes, which no event announces.
import {useEffect} from "preact/hooks";
import {listStoredTypes} from "../registers/served_columns";
import {memberOf, textOf} from "../state/descriptions";
import {notify} from "../state/events";

/** The node's clock may be a little behind. */
const MARGIN_MS = 2000;
/** A browser runs a longer timer at once. */
const DELAY_MAX_MS = 2 ** 31 - 1;

export function useDeadlines(collection: string, stored: unknown): void {
  useEffect(() => {
    const timers = [...listStoredTypes(collection)]
      .filter(([, {kind}]) => kind === "time")
      .map(([name]) => Date.parse(textOf(memberOf(stored, name))) + MARGIN_MS - Date.now())
      .filter((delay) => delay > 0 && delay <= DELAY_MAX_MS)
      .map((delay) => setTimeout(() => notify([collection]), delay));
    return () => timers.forEach((timer) => clearTimeout(timer));
  }, [collection, stored]);
}
