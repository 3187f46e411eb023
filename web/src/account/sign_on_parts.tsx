// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {welcome} from "../state/network";
import {useQuery} from "../state/query";
import {Loaded} from "../widgets/loaded";

/** Shows a part of single sign-on.  Only a node that offers it loads the code. */
export function SignOnPart({name}: {name: "SignOnButton" | "KeySettings"}): VNode | null {
  const isOffered = !!welcome.value?.sign_on;
  const query = useQuery([], async () =>
    isOffered ? (await import("./sign_on_views"))[name] : undefined,
  );
  return isOffered ? <Loaded query={query}>{(Part) => Part && <Part />}</Loaded> : null;
}
