# SPDX-License-Identifier: Apache-2.0
"""Signs and submits actions so that they apply once.  docs/API.md, "Exactly once", has the rules."""
import secrets
import time
from collections.abc import Iterable, Sequence
from typing import Any

from .arguments import adapt_arguments
from .attempts import Attempt, AttemptLog
from .encoding import sha256
from .errors import ApiError, JotchainError, LostError, UnconfirmedError
from .readers import add_declared_readers, check_readers, check_receiver
from .repeated_values import omit_repeated_values
from .schema import READERS
from .tokens import is_signed_by, read_token, signing_input
from .transactions import cache_functions, seal_actions, send_transaction
from .transport import api_path
from .wallet import Wallet, validity

TRANSACTION_SECONDS = 86_400
NONCE_CHARACTERS = 24  # of two bits each
SUBMISSION_SECONDS = 120  # to compete for a number, or to wait until an earlier attempt is excluded
POLL_SECONDS = 0.5

Document = dict[str, Any]


def sign_unique(wallet: Wallet, network: str, seq: int, sealed: Sequence[Document]) -> str:
    """Returns another token each time.  The payload has no member for a nonce, so random whitespace follows it."""
    payload = {"aud": network, "seq": seq, "actions": sealed} | validity(TRANSACTION_SECONDS)
    nonce = "".join(secrets.choice(" \t\n\r") for _ in range(NONCE_CHARACTERS))
    text = signing_input("transaction+jwt", wallet.key_id, payload, nonce)
    return f"{text}.{wallet.sign_text(text)}"


class Submission:
    """One call of `Client.submit`."""

    def __init__(self, client: Any, wallet: Wallet, actions: Sequence[Document], key: str | None, *,
                 accepts_new_readers: bool, force: bool | Iterable[str]) -> None:
        self._accepts_new_readers, self._force = accepts_new_readers, force
        self._client, self._wallet, self._actions = client, wallet, actions
        self._log = None if key is None else AttemptLog(client.network_id(), self._member()["id"], key, actions)
        self._excluded: set[str] = set()  # ids of attempts that can never apply
        self._deadline = time.monotonic() + SUBMISSION_SECONDS

    def run(self) -> Document:
        while True:
            attempts = [one for one in self._log.read() if one["id"] not in self._excluded] if self._log else []
            # An attempt that arrives after this request has this number, or the search finds it.
            member = self._member()
            if accepted := self._find_accepted(attempts):
                return accepted
            if all(self._is_excluded(attempt, member) for attempt in attempts) and (answer := self._send(member)):
                return answer

    def _member(self) -> Document:
        member: Document = self._client.request(api_path("wallets", self._wallet.key_id))
        return member

    def _has_time(self) -> bool:
        return time.monotonic() < self._deadline

    def _find_known(self, name: str) -> Document | None:
        """Returns None if the node does not know the transaction, or cannot search for it."""
        try:
            found: Document = self._client.request(api_path("transactions", name))
        except ApiError as error:
            if error.is_absent or error.code in ("not_indexed", "bad_hex"):
                return None
            raise
        return found

    def _find_accepted(self, attempts: list[Attempt]) -> Document | None:
        copies = set()  # of lost attempts, which `jotchain resubmit` may have made
        for found in filter(None, (self._find_known(attempt["id"]) for attempt in attempts)):
            if found["status"] not in ("dropped", "lost"):
                return {name: found[name] for name in ("id", "status", "private") if name in found}
            if found.get("needs_check") and "sent_again" not in found:
                raise LostError(f"{found['reason']}. Check that, and use a new idempotency key.")
            copies.add(found.get("sent_again"))
        if others := copies - {None, *(attempt["id"] for attempt in attempts)}:
            raise UnconfirmedError(others.pop())
        return None

    def _find_rival(self, attempt: Attempt, member: Document) -> Document | None:
        """Returns another transaction that this key has signed with the number of the attempt."""
        found = self._find_known(f"{member['id']}@{attempt['seq']}")
        if not found or sha256(found["token"]).hex() == attempt["id"]:
            return None
        claims, (text, _, signature) = read_token(found["token"], "transaction+jwt")[1], found["token"].rpartition(".")
        has_number = (claims.get("aud"), claims.get("seq")) == (self._client.network_id(), attempt["seq"])
        return found if has_number and is_signed_by(self._wallet.jwk, text, signature) else None

    def _has_expired_finally(self, attempt: Attempt) -> bool:
        """The time alone does not show that, because another chain may have an older block with the attempt."""
        if attempt["exp"] >= time.time():
            return False
        query = {"from": self._client.request("/v1/chain")["final"]["height"], "count": 1}
        return any(block["iat"] > attempt["exp"] for block in self._client.request("/v1/blocks", query)["blocks"])

    def _is_excluded(self, attempt: Attempt, member: Document) -> bool:
        """Returns whether the attempt cannot apply together with the wallet's next transaction, or False if that will
        be known soon.  The attempt may be waiting on another node."""
        seq = member["next_seq"]
        if attempt["seq"] == seq or (attempt["seq"] > seq and self._has_expired_finally(attempt)):
            return True
        rival = self._find_rival(attempt, member) if attempt["seq"] < seq else None
        if rival and rival["final"]:
            self._excluded.add(attempt["id"])
            return True
        if not rival or not self._has_time():
            raise UnconfirmedError(attempt["id"])
        time.sleep(POLL_SECONDS)
        return False

    def _send(self, member: Document) -> Document | None:
        """Returns None if another program was faster."""
        function_of = cache_functions(self._client)
        adapted = adapt_arguments(self._client, self._actions, function_of)
        actions = omit_repeated_values(self._client, member["id"], adapted)
        if member.get("organisation"):
            actions = add_declared_readers(self._client, member["id"], actions)
        sealed, disclosures = seal_actions(self._client, actions, function_of)
        if member.get("organisation") and not self._accepts_new_readers:
            check_readers(self._client, self._actions)
        if any(READERS in action for action in sealed):
            check_receiver(self._client, member["id"], actions)
        token = sign_unique(self._wallet, self._client.network_id(), member["next_seq"], sealed)
        attempt = Attempt(id=sha256(token).hex(), seq=member["next_seq"], exp=int(time.time()) + TRANSACTION_SECONDS,
                          proposed=False)
        if self._log and not self._log.add(attempt):
            return None
        try:
            answer: Document = send_transaction(self._client, token, disclosures, self._force)
        except JotchainError as error:
            code = error.code or getattr(error.__cause__, "code", None)
            if code != "seq_used" or not self._has_time() or not self._confirms_rival(attempt, member):
                raise
            self._excluded.add(attempt["id"])
            return None
        return answer

    def _confirms_rival(self, attempt: Attempt, member: Document) -> bool:
        """A failure of this request must not hide the error of the submission."""
        try:
            return self._find_rival(attempt, member) is not None
        except JotchainError:
            return False
