// SPDX-License-Identifier: Apache-2.0
import {ApiError} from "jotchain";
import {describeError, isFromFutureBlock} from "../state/errors";
import {isOutside} from "../state/network";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/account";
import "../texts/en/organisations";

export class FieldError extends Error {
  constructor(readonly field: string, message: string) {
    super(message);
  }
}

const CLOCK_REFUSALS = ["token_expired", "token_not_yet_valid", "registration_expired"];

export async function readBlockTime(height: number): Promise<number> {
  const {blocks} = await client.request("/v1/blocks", {query: {from: height, count: 1}});
  return blocks[0].iat;
}

async function describeClock() {
  if (isOutside.value) return t.closed.wrongClock;
  const {height, head_age: age} = await client.request("/v1/status");
  const minutes = Math.round((Date.now() / 1000 - age - await readBlockTime(height)) / 60);
  return t.account.wrongClock(Math.abs(minutes), minutes > 0);
}

/** Says why the node has refused a token that was signed a moment ago. */
export async function explainFailure(error: unknown) {
  const isClockWrong = error instanceof ApiError && CLOCK_REFUSALS.includes(error.code ?? "") &&
    !isFromFutureBlock(error);
  return isClockWrong ? describeClock().catch(describeError) : describeError(error);
}
