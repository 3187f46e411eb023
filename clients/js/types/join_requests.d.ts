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
    token: string;
    held?: true;
    node?: import("./types.js").Person & {
        token: string;
    };
    organisation_name?: string;
    registered?: {
        id: string;
        name: string;
        roles: string[];
    };
    wallet: string;
    name: string;
    organisation?: string | undefined;
    post?: "manager" | "staff" | "first_manager" | undefined;
    received: number;
    expires: number;
}[]>;
import type { JoinRequest } from "./types.js";
import type { Client } from "./client.js";
import type { Wallet } from "./wallet.js";
import type { Invitation } from "./types.js";
