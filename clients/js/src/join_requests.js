// SPDX-License-Identifier: Apache-2.0
// Requests to join (docs/SPEC.md, section 11).  The person tells the code of a request to an admin.
// Both compute it from the token, so that the node cannot substitute another key.
/** @import {Client} from "./client.js" */
/** @import {Wallet} from "./wallet.js" */
/** @import {JoinRequest} from "./types.js" */
import {sha256} from "./encoding.js";
import {verify} from "./errors.js";
import {readSelfSignedToken} from "./tokens.js";

const CODE_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/** Verifies the signature of a request. @param {string} token @returns {Promise<JoinRequest>} */
export async function readJoinRequest(token) {
  const {kid, payload: {name}} = await readSelfSignedToken(token, "wallet+jwt");
  verify(typeof name === "string", "The request to join has no name.");
  const characters = Array.from(await sha256(kid, ".", name), (byte) => CODE_ALPHABET[byte % 32]);
  const code = [0, 4, 8, 12].map((start) => characters.slice(start, start + 4).join("")).join("-");
  return {code, name, token, wallet: kid};
}

/** @param {Client} client @param {Wallet} wallet @param {string} name */
export async function requestToJoin(client, wallet, name) {
  const token = await wallet.registrationRequest({name, network: await client.networkId()});
  await client.request("/v1/join-requests", {body: token});
  return readJoinRequest(token);
}

/** @param {Client} client */
export async function listJoinRequests(client) {
  /** @type {{token: string, received: number, expires: number}[]} */
  const requests = (await client.request("/v1/join-requests")).join_requests;
  return Promise.all(requests.map(async (one) => ({...one, ...await readJoinRequest(one.token)})));
}
