// SPDX-License-Identifier: Apache-2.0
import type {ComponentChildren as Children, VNode} from "preact";
import {describeError, isMissingScript} from "../state/errors";
import {notify} from "../state/events";
import type {Query} from "../state/query";
import {t} from "../texts";
import {Button, Loading, Note} from "../ui/basics";

export type LoadedProps<T> = {query: Query<T>; children: (data: T) => Children};

/** Shows the data of a query, or that it is loading, or why it has failed. */
export function Loaded<T>({query, children}: LoadedProps<T>): VNode {
  if (query.data !== undefined) return <>{children(query.data)}</>;
  if (!query.error) return <Loading />;
  const retry = isMissingScript(query.error) ? (
    <Button onClick={() => location.reload()}>{t.common.reload}</Button>
  ) : (
    <Button onClick={() => notify()}>{t.common.retry}</Button>
  );
  return <Note kind="bad" title={describeError(query.error)} buttons={retry} />;
}
