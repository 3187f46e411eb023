/** @import {Accepted, Failure, Problem} from "./types.js" */
import type { Accepted, Failure, Problem } from "./types.js";
/** The base of all errors of this library. */
export declare class JotchainError extends Error {
}
/** The library refuses its input, and has neither signed nor sent it. */
export declare class InputError extends JotchainError {
}
/** A wallet file, a proof, a private value or an answer is damaged or forged. */
export declare class VerificationError extends JotchainError {
}
export declare class WrongPassphraseError extends JotchainError {
}
/** The node cannot be reached, or has stopped answering. */
export declare class NetworkError extends JotchainError {
}
/** The server has a different certificate from the pinned one.  It has received no request. */
export declare class CertificateError extends JotchainError {
}
/** Nobody is signed in, or the session has ended. */
export declare class SignedOutError extends JotchainError {
}
/** The node had accepted a transaction, but it is no longer valid. */
export declare class LostError extends JotchainError {
}
/** A certificate needs a record that is not final yet.  The same call succeeds later. */
export declare class NotFinalError extends JotchainError {
}
/** A total lacks private values that the caller cannot read. */
export declare class IncompleteError extends JotchainError {
}
/** A function has a different version from the one for which its arguments were entered. */
export declare class FunctionChangedError extends JotchainError {
}
/** An argument does not match the schema of its function. */
export declare class ArgumentError extends InputError {
    path: string[];
    reason: string;
    /** The index of the action in its transaction. */
    action: number;
    /** @param {string[]} path @param {string} reason */
    constructor(path: string[], reason: string);
}
/** Private values are for certain organisations, and the node belongs to none of them. */
export declare class WrongOrganisationError extends InputError {
}
/** A new version of a function gives values of the sender's organisation further readers. */
export declare class NewReadersError extends InputError {
}
/** The node has answered with a problem document. */
export declare class ApiError extends JotchainError {
    problem: Problem;
    status: number;
    code: string | undefined;
    /** The option `force` answers them. */
    doubts: {
        code: import("../types/api.js").components["schemas"]["ErrorCode"];
        message: string;
        coded_message: import("../types/api.js").components["schemas"]["CodedText"];
        action?: number;
        collection?: string;
        key?: string;
        column?: string;
    }[];
    retryAfterSeconds: number;
    /** @param {Problem} problem @param {number} retryAfterSeconds */
    constructor(problem: Problem, retryAfterSeconds: number);
}
/** A contract or `jotchain login --browser` has refused a transaction. */
export declare class RefusedError extends JotchainError {
    failure: Partial<Failure>;
    /** @param {Partial<Failure>} failure */
    constructor(failure: Partial<Failure>);
}
/** The result of a transaction is not known yet.  It can still take effect. */
export declare class UnconfirmedError extends JotchainError {
    id: string;
    resend: (() => Promise<Accepted>) | undefined;
    /** @param {string} id @param {unknown} [cause] @param {Accepted["resend"]} [resend] */
    constructor(id: string, cause?: unknown, resend?: Accepted["resend"]);
}
/** @param {unknown} condition @param {string} message @returns {asserts condition} */
export declare function verify(condition: unknown, message: string): asserts condition;
/** @param {unknown} error @param {number[]} statuses */
export declare const hasStatus: (error: unknown, ...statuses: number[]) => boolean;
/**
 * The 404 of a proxy, or that for an unknown endpoint, only shows that the address is wrong.
 * @param {unknown} error
 */
export declare const isAbsent: (error: unknown) => boolean;
/** Returns whether the same request may succeed later. @param {unknown} error */
export declare const isTemporary: (error: unknown) => boolean;
