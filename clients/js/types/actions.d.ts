/** @import {Action} from "./types.js" */
import type { Action } from "./types.js";
/** @param {string} name */
export declare const isProtocolAction: (name: string) => boolean;
/** @param {string} token a registration request @param {string[]} [roles] */
export declare const registerWallet: (token: string, roles?: string[]) => {
    action: string;
    token: string;
    roles: string[];
};
/** @param {string} wallet @param {{give?: string[], take?: string[]}} roles */
export declare const setRoles: (wallet: string, { give, take }: {
    give?: string[];
    take?: string[];
}) => {
    action: string;
    wallet: string;
    give: string[];
    take: string[];
};
/** @param {string} wallet */
export declare const revokeWallet: (wallet: string) => {
    action: string;
    wallet: string;
};
/** @param {string} wallet */
export declare const restoreWallet: (wallet: string) => {
    action: string;
    wallet: string;
};
/** @param {string} wallet @param {string} token a registration request with `replaces` */
export declare const setKey: (wallet: string, token: string) => {
    action: string;
    wallet: string;
    token: string;
};
/** @param {string} token a `function+jwt` */
export declare const registerFunction: (token: string) => {
    action: string;
    token: string;
};
/** @param {string} name */
export declare const retireFunction: (name: string) => {
    action: string;
    name: string;
};
/**
 * @param {Record<string, number>} changes
 * @param {number} after a number of blocks; from protocol version 2 on, also of block intervals
 */
export declare const setParams: (changes: Record<string, number>, after?: number) => {
    action: string;
    changes: Record<string, number>;
    after: number;
};
/** The id of its transaction becomes the id of the change. @param {Action[]} actions */
export declare const proposeChange: (actions: Action[]) => {
    action: string;
    actions: Action[];
};
/** @param {string} change */
export declare const approveChange: (change: string) => {
    action: string;
    change: string;
};
/** @param {string} change */
export declare const withdrawChange: (change: string) => {
    action: string;
    change: string;
};
