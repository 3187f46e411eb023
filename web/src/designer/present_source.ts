// SPDX-License-Identifier: Apache-2.0
import type {Register} from "jotchain/api";
import {useRef} from "preact/hooks";
import {notify} from "../state/events";
import {useQuery} from "../state/query";
import {requestSource} from "./requests";

type PresentSource = {
  source: string;
  isLoading: boolean;
  /** Returns whether the node has a later version, which `source` will then follow. */
  isOvertaken: () => Promise<boolean>;
};

/** Follows the versions that others register, unless the user's own one is under way. */
export function usePresentSource(
  {name, source_id: id}: Register,
  first: string,
  isSent: boolean,
): PresentSource {
  const followed = useRef(id);
  if (!isSent) followed.current = id;
  const {data: source = first, isLoading} = useQuery(
    [":source"],
    (signal) => requestSource(name, signal),
    [followed.current],
  );
  async function isOvertaken(): Promise<boolean> {
    const isLater = (await requestSource(name, new AbortController().signal)) !== source;
    if (isLater) notify([":source", "functions"]);
    return isLater;
  }
  return {source, isLoading, isOvertaken};
}
