// SPDX-License-Identifier: Apache-2.0
import {NetworkError} from "jotchain/errors";
import {useLayoutEffect, useState} from "preact/hooks";
import {type Topic, keepRunning, markOffline} from "./events";
import {readableCollections} from "./network";

export type Query<T> = {data?: T; error?: unknown; isLoading: boolean};

/**
 * Loads data, and loads it again when an input changes or one of the topics has an event.  The last
 * data remains meanwhile, and while the node does not answer.
 */
export function useQuery<T>(
  topics: Topic[], load: (signal: AbortSignal) => Promise<T>, inputs: unknown[] = [],
): Query<T> {
  const key = JSON.stringify([topics, inputs, readableCollections.value]);
  const [result, setResult] = useState<{key?: string; data?: T; error?: unknown}>({});
  useLayoutEffect(() => {
    const controller = new AbortController();
    const stop = keepRunning(topics, async () => {
      try {
        const data = await load(controller.signal);
        if (!controller.signal.aborted) setResult({key, data});
      } catch (error) {
        if (controller.signal.aborted) return;
        const isOffline = error instanceof NetworkError;
        if (isOffline) markOffline();
        setResult((last) => isOffline && last.key === key ? last : {key, error});
      }
    });
    return () => {
      stop();
      controller.abort();
    };
  }, [key]);
  return {...result, isLoading: result.key !== key};
}
