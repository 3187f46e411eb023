# SPDX-License-Identifier: Apache-2.0
"""The errors of this library."""


class JotchainError(Exception):
    status = None  # of the HTTP response
    code = None  # of the problem document
    is_absent = False

    @property
    def is_temporary(self):
        """Whether the same request may succeed later."""
        return isinstance(self, NetworkError) or self.status in (429, 502, 503, 504)


class InputError(JotchainError):
    """The library refuses its input, and has neither signed nor sent it."""


class VerificationError(JotchainError):
    """A wallet file, a proof, a private value or an answer is damaged or forged."""


class WrongPassphraseError(JotchainError):
    """The passphrase does not open the wallet file."""


class NetworkError(JotchainError):
    """The node cannot be reached, or has stopped answering."""


class CertificateError(JotchainError):
    """The certificate of the server is not trusted.  The server has received no request."""


class SignedOutError(JotchainError):
    """Nobody is signed in, or the session has ended."""


class IncompleteError(JotchainError):
    """A total lacks private values that the caller cannot read."""


class LostError(JotchainError):
    """The node had accepted a transaction, but it is no longer valid."""


class ArgumentError(InputError):
    """An argument does not match its schema.  `action` is the index of the action in its transaction."""

    def __init__(self, path, reason):
        super().__init__(f"{'.'.join(path) or 'The value'} {reason}.")
        self.path, self.reason, self.action = path, reason, 0


class NewReadersError(InputError):
    """A new version of a function gives values of the sender's organisation further readers."""


class WrongOrganisationError(InputError):
    """Private values are for certain organisations, and the node belongs to none of them."""


class ApiError(JotchainError):
    """The node has answered with a problem document."""

    def __init__(self, status, problem, retry_after_seconds):
        super().__init__(problem.get("detail") or problem.get("title") or f"The node has answered with {status}.")
        self.status, self.problem, self.retry_after_seconds = status, problem, retry_after_seconds
        self.code = problem.get("name") or problem.get("code")
        self.doubts = problem.get("doubts", [])
        # The 404 of a proxy, or that for an unknown endpoint, only shows that the address is wrong.
        self.is_absent = (status == 404 and str(problem.get("type")).startswith("/v1/errors/")
                          and not str(problem.get("detail")).startswith("No such endpoint"))


class RefusedError(JotchainError):
    """A contract has refused a transaction."""

    def __init__(self, failure):
        super().__init__(failure["message"])
        self.failure = failure


class UnconfirmedError(JotchainError):
    """The result of a transaction is not known yet."""

    def __init__(self, transaction_id):
        super().__init__(f"The node has not confirmed transaction {transaction_id}, but it can still take effect. "
                         "Follow it before you submit its actions again.")
        self.id = transaction_id


def verify(condition, message):
    if not condition:
        raise VerificationError(message)
