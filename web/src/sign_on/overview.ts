// SPDX-License-Identifier: Apache-2.0
// What GET /v1/sign-on tells a manager.
import type {Action, RecordName} from "jotchain/types";
import {client} from "../state/session";

type Kind = "node" | "add" | "roles" | "restore" | "revoke" | "take_over" | "record";
export type Item = {
  kind: Kind;
  code: string;
  name: string;
  wallet: string;
  /** A take-over has none, because the node signs it. */
  actions?: Action[];
  give?: string[];
  take?: string[];
  same_name?: boolean;
  /** The last action enters the wallet in this record. */
  record?: RecordName;
};
export type Overview = {
  label: string;
  mode: "automatic" | "confirm";
  organisation?: string;
  state: string;
  problems: string[];
  people: number;
  sessions: number;
  links: {name: string; wallet: string}[];
  waiting: Item[];
  /** The roles of the operator's table that the admins have not granted to the organisation. */
  ungranted: string[];
};

export const readOverview = (signal: AbortSignal): Promise<Overview> =>
  client.request("/v1/sign-on", {signal});
