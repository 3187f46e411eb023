// SPDX-License-Identifier: Apache-2.0
// The versions of functions whose further readers the user has accepted in this tab.
import {signal} from "@preact/signals";
import type {Action, LedgerFunction} from "jotchain/types";
import {me} from "./network";
import {walletId} from "./session";

const accepted = signal<string[]>([]);
const nameVersion = ({name, version}: LedgerFunction): string => `${name}@${version}`;

export const needsAcceptance = ({opened}: LedgerFunction): boolean =>
  !!opened?.restricted && !!me.value?.organisation;

export const isAccepted = (called: LedgerFunction): boolean =>
  !needsAcceptance(called) || accepted.value.includes(nameVersion(called));

export function setAccepted(called: LedgerFunction, value: boolean): void {
  const others = accepted.value.filter((name) => name !== nameVersion(called));
  accepted.value = value ? [...others, nameVersion(called)] : others;
}

/** The option `acceptNewReaders` for actions of which the user has seen these versions. */
export const acceptsReaders = (actions: Action[], seen: LedgerFunction[]): boolean =>
  seen.every((called) => isAccepted(called) || !actions.some(({action}) => action === called.name));

walletId.subscribe(() => (accepted.value = []));
