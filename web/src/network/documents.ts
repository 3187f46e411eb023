// SPDX-License-Identifier: Apache-2.0
// The documents of the API that only these pages read.  None of them needs the read model.
import type {Receipt} from "jotchain/types";

export type Entry = {id: string; token: string; receipt: Receipt; held?: true};
type BlockFacts = {height: number; id: string; iat: number; miner: string; follow_up: boolean};
export type Block = BlockFacts & {
  token: string;
  state_root: string;
  nonce: string;
  entries: Entry[];
};
export type BlockSummary = BlockFacts & {entries: number; failed: number; events: string[]};

export type Peer = {
  address: string;
  node: string;
  outgoing: boolean;
  wallet?: string;
  name?: string;
};
export type Torrent = {
  id: string;
  name: string;
  version: number;
  seeding: boolean;
  done: number;
  total: number;
  peers: number;
  downloaded: number;
  uploaded: number;
};
export type PrivateStatus = {
  reads: string[];
  is_current: boolean;
  values: number;
  missing: number;
  only_here: number;
  cleared: number;
  held_for_others: number;
  deleted_up_to: number;
  backup?: {time: number; values_since: number};
  members: {name: string; deleted_up_to?: number}[];
};
type Leader = {wallet: string; name?: string};
export type NodeStatus = {
  wallet: string;
  protocol_version: number;
  leader?: Leader & {late: boolean};
  failed_leaders: (Leader & {failures: number; equivocated: boolean; distrusted: boolean})[];
  height: number;
  head: string;
  head_age: number;
  state_root: string;
  pending: number;
  connected_nodes: number;
  member?: string;
  mining: boolean;
  may_mine: boolean;
  difficulty: number;
  fetching: boolean;
  started: number;
  version: string;
  advice: string[];
  finality: {final: {height: number}; in_progress: boolean; votes: number; voters: number};
  last_refusal?: {what: string; message: string; rule: string; name: string};
  peers: Peer[];
  torrents: Torrent[];
  private?: PrivateStatus;
  listens_locally: boolean;
  organisation_copies?: "second_node" | "backup" | "once";
  backups?: {
    has_key: boolean;
    has_place: boolean;
    last?: number;
    problem?:
      "missing" | "old" | "new_sheet" | "no_key" | "failed" | "damaged" | "corrupt" | "behind" | "not_sending" | "shared";
  };
  mail?: {subscribers: number; sent: number; problem?: string};
};
