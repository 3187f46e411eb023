// SPDX-License-Identifier: Apache-2.0
import {useLayoutEffect, useRef} from "preact/hooks";
import {watch} from "../state/events";
import {readableCollections} from "../state/network";
import type {Column} from "./columns";
import type {Titles} from "./titles";
import {listTitleTopics} from "./topics";

export type KeptTitles = {current: Titles};

/** Keeps the titles to which these columns refer, until one can have changed. */
export function useKeptTitles(columns: Column[]): KeptTitles {
  const kept = useRef<Titles>(new Map());
  const topics = [":values", ...listTitleTopics(columns)];
  useLayoutEffect(() => {
    const forget = (): void => void (kept.current = new Map());
    forget();
    return watch(topics, forget);
  }, [topics.join(), readableCollections.value]);
  return kept;
}
