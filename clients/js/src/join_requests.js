// SPDX-License-Identifier: Apache-2.0
// Requests to join (docs/SPEC.md, section 11).  The person tells the code of a request to an admin.
// Both compute it from the token, so that the node cannot substitute another key.
/** @import {Client} from "./client.js" */
/** @import {Wallet} from "./wallet.js" */
/** @import {Invitation, JoinRequest} from "./types.js" */
import {sha256} from "./encoding.js";
import {verify} from "./errors.js";
import {readSelfSignedToken, readToken} from "./tokens.js";

const CODE_ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/** @param {Uint8Array} hash */
function writeCode(hash) {
  const characters = Array.from(hash, (byte) => CODE_ALPHABET[byte % 32]);
  return [0, 4, 8, 12].map((start) => characters.slice(start, start + 4).join("")).join("-");
}

/** Verifies the signature of a request. @param {string} token @returns {Promise<JoinRequest>} */
export async function readJoinRequest(token) {
  const {kid, payload: {name, sub}} = await readSelfSignedToken(token, "wallet+jwt");
  verify(typeof name === "string", "The request to join has no name.");
  const [, kind = "", organisation] =
    /^(organisation|held|first_manager|manager)\.(.+)$/s.exec(sub) ?? [];
  const post = /** @type {Invitation["post"]} */ (kind.endsWith("manager") ? kind : "staff");
  const code = writeCode(await sha256(kid, ".", organisation ? `${name}\n${sub}` : name));
  return {code, name, token, wallet: kid, ...organisation && {organisation, post},
    ...kind === "held" && {held: true}};
}

/**
 * Verifies the request of a new organisation.  Its code also covers the node, the name of the
 * organisation and the network.
 * @param {{name: string, manager: string, node: string}} request the name, and two wallet tokens
 * @returns {Promise<JoinRequest>}
 */
export async function readOrganisationRequest({name, manager: managerToken, node: token}) {
  const [manager, node] = await Promise.all([managerToken, token].map(readJoinRequest));
  verify(manager.post === "first_manager" && !node.organisation && typeof name === "string",
    "The request is not that of a new organisation.");
  const {sub, aud} = readToken(managerToken, "wallet+jwt").payload;
  const lines =
    [`${manager.wallet}.${manager.name}`, sub, `${node.wallet}.${node.name}`, name, aud];
  return {...manager, code: writeCode(await sha256(lines.join("\n"))), organisation_name: name,
    node: {name: node.name, token, wallet: node.wallet}};
}

/**
 * @param {Client} client @param {Wallet} wallet @param {string} name
 * @param {Partial<Invitation>} [invitation] the organisation that the wallet wants to join
 */
export async function requestToJoin(client, wallet, name, invitation) {
  const network = await client.networkId();
  const token = await wallet.registrationRequest({...invitation, name, network});
  await client.request("/v1/join-requests", {body: token});
  return readJoinRequest(token);
}

/** @param {Client} client */
export async function listJoinRequests(client) {
  /** @type {(JoinRequest & {received: number, expires: number})[]} */
  const requests = (await client.request("/v1/join-requests")).join_requests;
  /** @param {JoinRequest} request */
  const read = ({token, node, organisation_name: name = ""}) => node
    ? readOrganisationRequest({name, manager: token, node: node.token}) : readJoinRequest(token);
  return Promise.all(requests.map(async (one) => ({...one, ...await read(one)})));
}
