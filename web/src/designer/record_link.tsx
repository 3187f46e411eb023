// SPDX-License-Identifier: Apache-2.0
import type {JSX} from "preact";
import {showKey} from "../registers/titles";
import {linkToRecord} from "../state/router";

export const RecordLink = ({collection, id}: {collection: string; id: string}): JSX.Element =>
  <a href={linkToRecord(collection, id)}><bdi>{showKey(collection, id)}</bdi></a>;
