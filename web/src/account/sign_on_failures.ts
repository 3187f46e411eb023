// SPDX-License-Identifier: Apache-2.0
import {ApiError} from "jotchain/errors";
import {ProviderError, SignOnPendingError} from "jotchain/sign_on";
import {describeError} from "../state/errors";
import {welcome} from "../state/network";
import {t} from "../texts";
import "../texts/en/sign_on";
import {showInvisible} from "../texts/names";

/** The provider has returned to a tab that has not begun this sign-in. */
export class ForeignReturnError extends Error {}

export const nameProvider = (): string => welcome.value?.sign_on?.label ?? t.signOn.provider;

/** Returns the reason of a problem with this code, or "". */
export const reasonOf = (error: unknown, code: string): string =>
  error instanceof ApiError && error.code === code ? (error.problem.reason ?? "") : "";

function findSentence(error: unknown): ((provider: string) => string) | undefined {
  const {refused, ended, unavailable} = t.signOn;
  const tables = {
    sign_on_refused: refused,
    session_ended: {...refused, ...ended},
    sign_on_unavailable: unavailable,
  };
  return Object.entries(tables)
    .flatMap(([code, table]) =>
      Object.entries(table).filter(([reason]) => reason === reasonOf(error, code)),
    )
    .at(0)?.[1];
}

/** Says why the user is not signed in, and what to do. */
export function explainSignOn(error: unknown): string {
  if (error instanceof SignOnPendingError) return t.signOn.waiting[error.waiting!];
  if (error instanceof ForeignReturnError) return t.signOn.refused.state();
  if (error instanceof ProviderError)
    return t.signOn.providerSays(nameProvider(), showInvisible(error.reason));
  return findSentence(error)?.(nameProvider()) ?? describeError(error);
}

/** For forms, which show the message of an error. */
export function throwExplained(error: unknown): never {
  throw new Error(explainSignOn(error), {cause: error});
}
