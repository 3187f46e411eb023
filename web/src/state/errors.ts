// SPDX-License-Identifier: Apache-2.0
import {
  ApiError, FunctionChangedError, NetworkError, SignedOutError, WrongOrganisationError,
} from "jotchain/errors";
import type {Doubt} from "jotchain/types";
import {t} from "../texts";
import {toPlainText} from "../texts/coded_text";
import {asSentence, givenLabels} from "../texts/format";
import {isAnswerable} from "./doubts";

/**
 * Returns true if `import()` has failed, because the node did not answer or was upgraded.  Browsers
 * remember that failure until the page is reloaded.  Only its text identifies it.
 */
export const isMissingScript = (error: unknown) =>
  error instanceof TypeError && /imported module|module script/.test(error.message);

/** The code then says that the token has expired, but the clock of the browser is not to blame. */
export const isFromFutureBlock = (error: ApiError): boolean =>
  error.problem?.reason === "future_block";

export const isOutOfGas = (message = ""): boolean => /^out of gas\.?$/i.test(message);

/** Returns the message of a failure as a sentence for clerks, who do not know what gas is. */
export const describeMessage = (message: string): string =>
  isOutOfGas(message) ? t.errors.tooMuchWork
    : asSentence(givenLabels.value.get(`message:${message}`) ?? message);

const DOUBTS_SHOWN_MAX = 5;

export const describeDoubt = (doubt: Doubt): string =>
  toPlainText(doubt.coded_message, t.nodeSentences);

export const describeDoubts = (doubts: Doubt[]): string => [
  ...doubts.slice(0, DOUBTS_SHOWN_MAX).map(describeDoubt),
  t.common.saveAgain,
].join(" ");

/** Returns one or two sentences for the user.  The refusal of a contract keeps its words. */
export function describeError(error: unknown): string {
  if (error instanceof NetworkError) return t.errors.noAnswer;
  if (isMissingScript(error)) return t.errors.missingScript;
  if (error instanceof SignedOutError) return t.errors.signedOut;
  if (error instanceof FunctionChangedError) return t.errors.functionReplaced;
  if (error instanceof WrongOrganisationError) return t.staff.otherNode;
  if (error instanceof ApiError) {
    if (error.status === 429) return t.errors.busy;
    if (isFromFutureBlock(error)) return t.errors.futureBlock;
    if (isAnswerable(error.doubts)) return describeDoubts(error.doubts);
    const known = Object.entries(t.errors).find(([code]) => code === error.code);
    if (known) return known[1];
  }
  return describeMessage(error instanceof Error ? error.message : String(error));
}
