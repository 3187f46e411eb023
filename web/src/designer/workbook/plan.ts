// SPDX-License-Identifier: Apache-2.0
// What is left to do for a register that is proposed.  The browser keeps it across a reload.  It
// has nothing of the rows, so the user chooses the file again.
import {hashText} from "jotchain/encoding";
import type {Options} from "../../import/preview";
import {network} from "../../state/network";
import {walletId} from "../../state/session";
import type {Roles} from "../access";
import type {Proposal} from "../requests";

export type PlannedSheet = {
  label: string;
  collection: string;
  action: string;
  options: Options;
  /** The options name columns by position.  In another file, that could publish a private one. */
  headersHash: string;
  privateColumns?: number[];
  result?: {saved: number; faulty: number};
};
export type Plan = {
  title: string;
  contract: string;
  sourceId: string;
  version?: number;
  /** Later versions may have replaced its sources since. */
  wasRegistered?: boolean;
  roles: Roles;
  /** The tables join a register that exists. */
  isAddition?: boolean;
  /** The id of the transaction, and so of the change if it is proposed. */
  change?: string;
  /** In the order of their import. */
  sheets: PlannedSheet[];
};

const nameItem = (): string => `design ${network.value.id} ${walletId.value}`;

export const hashHeaders = (headers: string[]): Promise<string> =>
  hashText(JSON.stringify(headers));

export const planSheets = ({order, sheets}: Proposal): Promise<PlannedSheet[]> =>
  Promise.all(
    order.map(async (index) => {
      const {label, collection, action, columns, import: options} = sheets[index];
      const headersHash = await hashHeaders(columns.map(({header}) => header));
      const privateColumns = columns.flatMap((one, at) => (one.public ? [] : at));
      return {label, collection, action, options, headersHash, privateColumns};
    }),
  );

export const loadPlan = (): Plan | undefined =>
  JSON.parse(localStorage.getItem(nameItem()) ?? "null") ?? undefined;

/** A plan whose sheets are all imported is not kept. */
export function storePlan(plan?: Plan): void {
  if (plan?.sheets.some(({result}) => !result))
    localStorage.setItem(nameItem(), JSON.stringify(plan));
  else localStorage.removeItem(nameItem());
}
