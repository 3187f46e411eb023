// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {linkTo} from "../../state/router";
import {Value} from "../../widgets/untyped_value";
import {type PrivateText, type Registry, titleOf} from "./data";

type EntryLinkProps = {collection: Registry; id: string; name?: PrivateText};

export const EntryLink = ({collection, id, name}: EntryLinkProps): VNode => (
  <>
    <a href={linkTo(collection, id)}>
      <bdi>{titleOf(collection, id, name)}</bdi>
    </a>
    {typeof name !== "string" && (
      <>
        {" "}
        <Value value={name} isPrivate />
      </>
    )}
  </>
);
