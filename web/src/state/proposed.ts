// SPDX-License-Identifier: Apache-2.0
// Gets the two versions of a contract that the review of a change compares.
import {readToken} from "jotchain";
import type {Register} from "jotchain/api";
import {language} from "../texts";
import {client} from "./session";

const KEPT_MAX = 64;

/** By language and version.  The list of open changes is read again after each block. */
const kept = new Map<string, Register>();

async function keep(version: string, request: () => Promise<Register>): Promise<Register> {
  const key = `${language.value} ${version}`;
  const parsed = kept.get(key) ?? (await request());
  if (kept.size >= KEPT_MAX) kept.clear();
  kept.set(key, parsed);
  return parsed;
}

export const parseContractToken = (token: string): Promise<Register> =>
  keep(token, () => {
    const contract = readToken(token, "contract+jwt").payload;
    return client.request("/v1/registers", {body: {contract, language: language.value}});
  });

/** The registers that the page has loaded lack the schemas of their tables. */
export const requestWholeContract = ({name, height}: Register): Promise<Register> =>
  keep(`${name} ${height}`, () =>
    client.request(`/v1/registers/${encodeURIComponent(name)}`, {
      query: {language: language.value},
    }),
  );
