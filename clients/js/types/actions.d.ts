export function isProtocolAction(name: string): boolean;
export function registerWallet(token: string, roles?: string[] | undefined): {
    action: string;
    token: string;
    roles: string[];
};
export function setRoles(wallet: string, { give, take }: {
    give?: string[];
    take?: string[];
}): {
    action: string;
    wallet: string;
    give: string[];
    take: string[];
};
export function revokeWallet(wallet: string): {
    action: string;
    wallet: string;
};
export function restoreWallet(wallet: string): {
    action: string;
    wallet: string;
};
export function setKey(wallet: string, token: string): {
    action: string;
    wallet: string;
    token: string;
};
export function registerFunction(token: string): {
    action: string;
    token: string;
};
export function retireFunction(name: string): {
    action: string;
    name: string;
};
export function setParams(changes: Record<string, number>, after?: number): {
    action: string;
    changes: Record<string, number>;
    after: number;
};
export function proposeChange(actions: Action[]): {
    action: string;
    actions: Action[];
};
export function approveChange(change: string): {
    action: string;
    change: string;
};
export function withdrawChange(change: string): {
    action: string;
    change: string;
};
import type { Action } from "./types.js";
