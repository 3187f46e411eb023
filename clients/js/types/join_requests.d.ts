/** Verifies the signature of a request. @param {string} token @returns {Promise<JoinRequest>} */
export function readJoinRequest(token: string): Promise<JoinRequest>;
/**
 * Verifies the request of a new organisation.  Its code also covers the node, the name of the
 * organisation and the network.
 * @param {{name: string, manager: string, node: string}} request the name, and two wallet tokens
 * @returns {Promise<JoinRequest>}
 */
export function readOrganisationRequest({ name, manager: managerToken, node: token }: {
    name: string;
    manager: string;
    node: string;
}): Promise<JoinRequest>;
/**
 * @param {Client} client @param {Wallet} wallet @param {string} name
 * @param {Partial<Invitation>} [invitation] the organisation that the wallet wants to join
 */
export function requestToJoin(client: Client, wallet: Wallet, name: string, invitation?: Partial<Invitation> | undefined): Promise<JoinRequest>;
/** @param {Client} client */
export function listJoinRequests(client: Client): Promise<{
    code: string;
    name: string;
    token: import("../types/api.js").components["schemas"]["Token"];
    organisation?: string;
    held?: import("../types/api.js").components["schemas"]["Held"];
    wallet: import("../types/api.js").components["schemas"]["Thumbprint"];
    post?: "staff" | "first_manager" | "manager";
    registered?: import("../types/api.js").components["schemas"]["RegisteredWallet"];
    organisation_name?: string;
    node?: {
        name: string;
        wallet: import("../types/api.js").components["schemas"]["Thumbprint"];
        token: import("../types/api.js").components["schemas"]["Token"];
    };
    received: number;
    expires: number;
}[]>;
import type { JoinRequest } from "./types.js";
import type { Client } from "./client.js";
import type { Wallet } from "./wallet.js";
import type { Invitation } from "./types.js";
