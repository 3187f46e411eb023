// SPDX-License-Identifier: Apache-2.0
// The node knows the next numbers of a key or a unique column.
import type {IdentifierRequest, Identifiers} from "jotchain/api";
import {apiPath} from "jotchain/transport";
import {client} from "./session";

export const listNextIdentifiers = (
  collection: string,
  body: IdentifierRequest,
  signal?: AbortSignal,
): Promise<Identifiers> => client.request(apiPath("identifiers", collection), {body, signal});
