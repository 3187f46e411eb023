// SPDX-License-Identifier: Apache-2.0
import {ApiError, FunctionChangedError, NetworkError, SignedOutError} from "jotchain/errors";
import {t} from "../texts";
import {asSentence} from "../texts/format";

/** Returns one or two sentences for the user.  The refusal of a contract keeps its words. */
export function describeError(error: unknown): string {
  if (error instanceof NetworkError) return t.errors.noAnswer;
  if (error instanceof SignedOutError) return t.errors.signedOut;
  if (error instanceof FunctionChangedError) return t.forms.replaced;
  if (error instanceof ApiError) {
    if (error.status === 429) return t.errors.busy;
    const known = Object.entries(t.errors).find(([code]) => code === error.code);
    if (known) return known[1];
  }
  return asSentence(error instanceof Error ? error.message : String(error));
}
