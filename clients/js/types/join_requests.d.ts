import type { Client } from "./client.js";
import type { Wallet } from "./wallet.js";
import type { Invitation, JoinRequest } from "./types.js";
/** Verifies the signature of a request. @param {string} token @returns {Promise<JoinRequest>} */
export declare function readJoinRequest(token: string): Promise<JoinRequest>;
/**
 * Verifies the request of a new organisation.  Its code also covers the node, the name of the
 * organisation and the network.
 * @param {{name: string, manager: string, node: string}} request the name, and two wallet tokens
 * @returns {Promise<JoinRequest>}
 */
export declare function readOrganisationRequest({ name, manager: managerToken, node: token }: {
    name: string;
    manager: string;
    node: string;
}): Promise<JoinRequest>;
/**
 * @param {Client} client @param {Wallet} wallet @param {string} name
 * @param {Partial<Invitation>} [invitation] the organisation that the wallet wants to join
 */
export declare function requestToJoin(client: Client, wallet: Wallet, name: string, invitation?: Partial<Invitation>): Promise<JoinRequest>;
/** @param {Client} client */
export declare function listJoinRequests(client: Client): Promise<{
    code: string;
    organisation?: string;
    post?: "staff" | "first_manager" | "manager";
    held?: import("../types/api.js").components["schemas"]["Held"];
    registered?: import("../types/api.js").components["schemas"]["RegisteredWallet"];
    organisation_name?: string;
    node?: {
        name: string;
        wallet: import("../types/api.js").components["schemas"]["Thumbprint"];
        token: import("../types/api.js").components["schemas"]["Token"];
    };
    name: string;
    wallet: import("../types/api.js").components["schemas"]["Thumbprint"];
    token: import("../types/api.js").components["schemas"]["Token"];
    received: number;
    expires: number;
}[]>;
