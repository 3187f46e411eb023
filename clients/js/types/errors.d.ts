/** @param {unknown} condition @param {string} message @returns {asserts condition} */
export function verify(condition: unknown, message: string): asserts condition;
/** @import {Accepted, Failure, Problem} from "./types.js" */
/** The base of all errors of this library. */
export class JotchainError extends Error {
}
/** The library refuses its input, and has neither signed nor sent it. */
export class InputError extends JotchainError {
}
/** A wallet file, a proof, a private value or an answer is damaged or forged. */
export class VerificationError extends JotchainError {
}
export class WrongPassphraseError extends JotchainError {
}
/** The node cannot be reached, or has stopped answering. */
export class NetworkError extends JotchainError {
}
/** The server has a different certificate from the pinned one.  It has received no request. */
export class CertificateError extends JotchainError {
}
/** Nobody is signed in, or the session has ended. */
export class SignedOutError extends JotchainError {
}
/** The node had accepted a transaction, but it is no longer valid. */
export class LostError extends JotchainError {
}
/** A certificate needs a record that is not final yet.  The same call succeeds later. */
export class NotFinalError extends JotchainError {
}
/** A function has a different version from the one for which its arguments were entered. */
export class FunctionChangedError extends JotchainError {
}
/** An argument does not match the schema of its function. */
export class ArgumentError extends InputError {
    /** @param {string[]} path @param {string} reason */
    constructor(path: string[], reason: string);
    /** The index of the action in its transaction. */
    action: number;
    path: string[];
    reason: string;
}
/** Private values are for certain organisations, and the node belongs to none of them. */
export class WrongOrganisationError extends InputError {
}
/** A new version of a function gives values of the sender's organisation further readers. */
export class NewReadersError extends InputError {
}
/** The node has answered with a problem document. */
export class ApiError extends JotchainError {
    /** @param {Problem} problem @param {number} retryAfterSeconds */
    constructor(problem: Problem, retryAfterSeconds: number);
    problem: Problem;
    status: number;
    code: string | undefined;
    retryAfterSeconds: number;
}
/** A contract or `jotchain login --browser` has refused a transaction. */
export class RefusedError extends JotchainError {
    /** @param {Partial<Failure>} failure */
    constructor(failure: Partial<Failure>);
    failure: Partial<Failure>;
}
/** The result of a transaction is not known yet.  It can still take effect. */
export class UnconfirmedError extends JotchainError {
    /** @param {string} id @param {unknown} [cause] @param {Accepted["resend"]} [resend] */
    constructor(id: string, cause?: unknown, resend?: Accepted["resend"]);
    id: string;
    resend: (() => Promise<Accepted>) | undefined;
}
export function hasStatus(error: unknown, ...statuses: number[]): boolean;
export function isAbsent(error: unknown): boolean;
export function isTemporary(error: unknown): boolean;
import type { Problem } from "./types.js";
import type { Failure } from "./types.js";
import type { Accepted } from "./types.js";
