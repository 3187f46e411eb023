// SPDX-License-Identifier: Apache-2.0
// What GET /v1/sign-on tells a manager.
import type {SignOnChange, SignOnOverview} from "jotchain/api";
import {client} from "../state/session";

export type Item = SignOnChange;
export type Overview = SignOnOverview;

export const readOverview = (signal: AbortSignal): Promise<Overview> =>
  client.request("/v1/sign-on", {signal});
