// SPDX-License-Identifier: Apache-2.0
/** @import {Accepted, Failure, Problem} from "./types.js" */

/** The base of all errors of this library. */
export class JotchainError extends Error {}

/** The library refuses its input, and has neither signed nor sent it. */
export class InputError extends JotchainError {}

/** A wallet file, a proof, a private value or an answer is damaged or forged. */
export class VerificationError extends JotchainError {}

export class WrongPassphraseError extends JotchainError {}

/** The node cannot be reached, or has stopped answering. */
export class NetworkError extends JotchainError {}

/** The server has a different certificate from the pinned one.  It has received no request. */
export class CertificateError extends JotchainError {}

/** Nobody is signed in, or the session has ended. */
export class SignedOutError extends JotchainError {}

/** The node had accepted a transaction, but it is no longer valid. */
export class LostError extends JotchainError {}

/** A certificate needs a record that is not final yet.  The same call succeeds later. */
export class NotFinalError extends JotchainError {}

/** A total lacks private values that the caller cannot read. */
export class IncompleteError extends JotchainError {}

/** A function has a different version from the one for which its arguments were entered. */
export class FunctionChangedError extends JotchainError {}

/** An argument does not match the schema of its function. */
export class ArgumentError extends InputError {
  /** The index of the action in its transaction. */
  action = 0;

  /** @param {string[]} path @param {string} reason */
  constructor(path, reason) {
    super(`${path.join(".") || "The value"} ${reason}.`);
    this.path = path;
    this.reason = reason;
  }
}

/** Private values are for certain organisations, and the node belongs to none of them. */
export class WrongOrganisationError extends InputError {}
/** A new version of a function gives values of the sender's organisation further readers. */
export class NewReadersError extends InputError {}

/** The node has answered with a problem document. */
export class ApiError extends JotchainError {
  /** @param {Problem} problem @param {number} retryAfterSeconds */
  constructor(problem, retryAfterSeconds) {
    super(problem.detail ?? problem.title ?? `The node has answered with ${problem.status}.`);
    this.problem = problem;
    this.status = problem.status;
    this.code = problem.name ?? problem.code;
    /** The option `force` answers them. */
    this.doubts = problem.doubts ?? [];
    this.retryAfterSeconds = retryAfterSeconds;
  }
}

/** A contract or `jotchain login --browser` has refused a transaction. */
export class RefusedError extends JotchainError {
  /** @param {Partial<Failure>} failure */
  constructor(failure) {
    super(failure.message);
    this.failure = failure;
  }
}

/** The result of a transaction is not known yet.  It can still take effect. */
export class UnconfirmedError extends JotchainError {
  /** @param {string} id @param {unknown} [cause] @param {Accepted["resend"]} [resend] */
  constructor(id, cause, resend) {
    super(`The node has not confirmed transaction ${id}, but it can still take effect. ` +
      "Follow it before you submit its actions again.", {cause});
    this.id = id;
    this.resend = resend;
  }
}

/** @param {unknown} condition @param {string} message @returns {asserts condition} */
export function verify(condition, message) {
  if (!condition) throw new VerificationError(message);
}

/** @param {unknown} error @param {number[]} statuses */
export const hasStatus = (error, ...statuses) =>
  error instanceof ApiError && statuses.includes(error.status);

/**
 * The 404 of a proxy, or that for an unknown endpoint, only shows that the address is wrong.
 * @param {unknown} error
 */
export const isAbsent = (error) => error instanceof ApiError && error.status === 404 &&
  /^\/v1\/errors\//.test(error.problem.type ?? "") && !/^No such endpoint/.test(error.message);

/** Returns whether the same request may succeed later. @param {unknown} error */
export const isTemporary = (error) =>
  error instanceof NetworkError || hasStatus(error, 429, 502, 503, 504);
