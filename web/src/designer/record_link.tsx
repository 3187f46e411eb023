// SPDX-License-Identifier: Apache-2.0
import type {JSX} from "preact";
import {showKey} from "../registers/titles";
import {linkToRecord} from "../state/router";
import {t} from "../texts";

/** A bare number would look like a count. */
export const RecordLink = ({collection, id}: {collection: string; id: string}): JSX.Element => (
  <a href={linkToRecord(collection, id)}>
    {/^\d+$/.test(id) && `${t.designer.numberLabel}\u00a0`}
    <bdi>{showKey(collection, id)}</bdi>
  </a>
);
