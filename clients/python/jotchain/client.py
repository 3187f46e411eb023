# SPDX-License-Identifier: Apache-2.0
"""The API of one node (docs/HTTP.md)."""
import json
import threading
import time

from . import files
from .arguments import adapt_arguments
from .changes import read_changes
from .cleared_values import null_cleared
from .disclosures import digest_of, find_digests, join_sd_jwt, reveal_answer
from .errors import ApiError, IncompleteError, InputError, SignedOutError, verify
from .events import EventStream
from .native_values import write_native_values
from .partial_update import prepare_update
from .readers import add_declared_readers, check_receiver
from .repeated_values import omit_repeated_values
from .session import Session
from .submission import Submission, sign_unique
from .tokens import read_token
from .transactions import cache_functions, follow_transaction, seal_actions
from .transport import Transport, api_path

IDLE_PAGES_MAX = 1000  # An honest node sends an empty page only after it has searched 10,000 records.


class Client:
    """In an open network, anyone can read public values without signing in.  Several threads can share a client.

    `network` is the id of the network for which wallets sign; by default, the client asks the node.  The other options
    are `fingerprint`, `timeout_seconds` and `retry_seconds`."""

    def __init__(self, url, *, network=None, **options):
        self.transport = Transport(url, **options)
        self._network, self._session = network, None
        self._is_closed = False
        self._submitting = threading.Lock()

    def sign_in(self, wallet, scope="private"):
        """Returns the answer of the node, with `wallet` and `name`."""
        self._session = Session(self.transport, wallet, scope)
        return self._session.login

    def sign_out(self):
        """Forgets the wallet at once, even if the node does not answer."""
        session, self._session = self._session, None
        try:
            if session:
                self.transport.request("/v1/logout", body={}, token=session.login["access_token"])
        except ApiError as error:
            if error.status != 401:
                raise

    def request(self, path, query=None, body=None, **options):
        """Returns the document of any endpoint.  With `body`, a token or a dictionary, the request is a POST."""
        try:
            return self.transport.request(path, query, body, self._token(), **options)
        except ApiError as error:
            if error.status != 401:
                raise
            self._session = None
            raise SignedOutError("Nobody is signed in, or the session has ended. Call `sign_in`.") from error

    def request_shared(self, path, query=None, **options):
        """Like `request`, for documents that are the same for all callers.  It uses the session only in a closed
        network, so that it also works after a sign-out in an open one."""
        try:
            if not self._is_closed:
                return self.transport.request(path, query, **options)
        except ApiError as error:
            if error.status != 401:
                raise
            self._is_closed = True
        return self.request(path, query, **options)

    def welcome(self):
        """Returns what a node tells anyone, even in a closed network: `network`, `name` and `closed`."""
        return self.transport.request("/v1/welcome")

    def network_id(self):
        self._network = self._network or self.welcome()["network"]
        return self._network

    def collections(self):
        return self.request("/v1/collections")["collections"]

    def functions(self):
        return self.request("/v1/functions")["functions"]

    def contracts(self):
        return self.request("/v1/contracts")["contracts"]

    def organisations(self):
        return self.request("/v1/organisations")["organisations"]

    def organisation(self, organisation_id):
        """Returns an organisation with its `staff`."""
        return self.request(api_path("organisations", organisation_id))

    def record(self, collection, key, *, private=False, current=False, raw=False):
        """Returns the value of a record, or None if it does not exist.  With `current`, it has the form that lists
        show, and not the stored one.  With `raw`, an emptied or erased private value is `[]`, and not None."""
        if current:
            rows = self.list(collection, private=private, raw=raw, key=[key])["records"]
            return next((row["value"] for row in rows), None)
        try:
            answer = self.request(api_path("private" if private else "state", collection, key))
        except ApiError as error:
            if error.is_absent:
                return None
            raise
        row = reveal_answer(answer) if private else {"value": answer}
        null_cleared(self, collection, [] if raw else [row])
        return row["value"]

    def _request_allowed(self, private, needs_values, paths, query):
        """Unless the caller has chosen, it uses the private values that the wallet may read."""
        public_path, private_path = paths
        if private is None and needs_values and self._session:
            try:
                return self.request(private_path, query)
            except ApiError as error:
                if error.status != 403:
                    raise
        return self.request(private_path if private else public_path, query)

    def list(self, collection, *, private=None, where=None, raw=False, **query):
        """Returns one page.  It can be short or empty although `next` leads to more records."""
        paths = api_path("records", collection), api_path("private", collection)
        page = reveal_answer(self._request_allowed(private, query.get("q"), paths, _add_conditions(query, where)))
        null_cleared(self, collection, [] if raw else page["records"])
        return page

    def totals(self, collection, *, private=None, where=None, group=None, of=(), partial=False, **query):
        """Counts all matches, and adds up the members in `of`.  `group` is MEMBER, "month:MEMBER" or "year:MEMBER".
        Decimals are exact texts.  `partial` prevents IncompleteError."""
        query |= {"group": group, "of": of if isinstance(of, str) else ",".join(of)}
        path = api_path("totals", collection)
        totals = self._request_allowed(private, True, (path, path + "/private"), _add_conditions(query, where))
        if _lacks_values(totals) and not partial:
            raise IncompleteError("The totals need private values that you cannot read here. "
                                  "To get the totals of the other values, pass partial=True.")
        return totals

    def records(self, collection, *, limit=500, **options):
        """Yields the records of all pages, each key once.  `limit` is the size of a page."""
        return _iterate_records(lambda query: self.list(collection, limit=limit, **query), options)

    def history(self, collection, key, *, private=False, raw=False, **options):
        """Yields the versions of a record, the newest first."""
        path = api_path("private", collection, key, "history") if private else api_path("history", collection, key)

        def read_page(query):
            page = reveal_answer(self.request(path, query))
            null_cleared(self, collection, [] if raw else page["versions"])
            return page
        return _iterate("versions", read_page, options)

    def change_log(self, *, private=False, since=None, raw=False, **options):
        """Yields the changes of a period with their authors and reasons, the newest first.  `since` is the parameter
        `from` of the API, which is a keyword in Python."""
        path = "/v1/change-log/private" if private else "/v1/change-log"

        def read_page(query):
            page = reveal_answer(self.request(path, query))
            for name in () if raw else {change["collection"] for change in page["changes"]}:
                null_cleared(self, name, [one for one in page["changes"] if one["collection"] == name],
                             ("before", "after"))
            return page
        return _iterate("changes", read_page, {"from": since, **options})

    def transactions(self, **options):
        return _iterate("transactions", lambda query: self.request("/v1/transactions", query), options)

    def events(self, *, after=None, **query):
        return EventStream(self.transport, self._token, query, after)

    def changes(self, *, after=None, follow=False, **query):
        """Yields the final changes of records, oldest first.  `after` is the `id` of one, a height, or "now".  With
        `follow`, it waits for further ones, also while the node is down."""
        return read_changes(self, after, follow, query)

    def dry_run(self, *actions, wallet=None, each=False):
        """Says what the actions would change.  With `each`, the run continues after a refusal."""
        wallet = wallet or self._require_session().login["wallet"]
        actions = adapt_arguments(self, write_native_values(actions), cache_functions(self))
        actions = actions if each else omit_repeated_values(self, wallet, actions)
        actions = add_declared_readers(self, wallet, actions)
        check_receiver(self, wallet, actions)
        return self.request("/v1/dry-run", body={"wallet": wallet, "actions": [*actions], "each": each})

    def sign_transaction(self, wallet, *actions):
        """Returns the next transaction of a wallet and its disclosures, without sending them."""
        function_of = cache_functions(self)
        actions = adapt_arguments(self, write_native_values(actions), function_of)
        sealed, disclosures = seal_actions(self, actions, function_of)
        seq = self.request(api_path("wallets", wallet.key_id))["next_seq"]
        return sign_unique(wallet, self.network_id(), seq, sealed), disclosures

    def submit(self, *actions, wallet=None, idempotency_key=None, accept_new_readers=False, force=False):
        """Submits one transaction, by default for the wallet that is signed in.  Returns the answer with its `id`.
        If an earlier call with the same `idempotency_key` was accepted, returns its transaction.
        `accept_new_readers` prevents NewReadersError.  `force` has the codes of the doubts that the caller has
        answered, or is True for all."""
        wallet = wallet or self._require_session().wallet
        with self._submitting:
            return Submission(self, wallet, write_native_values(actions), idempotency_key,
                              accepts_new_readers=accept_new_readers, force=force).run()

    def follow(self, transaction_id, *, until="final", timeout_seconds=600):
        """Returns the transaction when it is final, or with until="block" when its block is not only on this node.
        Raises RefusedError, LostError or UnconfirmedError."""
        return follow_transaction(self, transaction_id, until, timeout_seconds)

    def submit_and_follow(self, *actions, until="final", timeout_seconds=600, **options):
        """Submits the actions with the options of `submit`, and returns the transaction as `follow` does."""
        return self.follow(self.submit(*actions, **options)["id"], until=until, timeout_seconds=timeout_seconds)

    def prepare_update(self, collection, key, changes, *, reason=None):
        """Returns the action that `update` submits."""
        action = prepare_update(self, collection, key, write_native_values(dict(changes)))
        return action if reason is None else action | {"reason": reason}

    def update(self, collection, key, changes, *, reason=None, until="final", timeout_seconds=600,
               accept_new_readers=False, force=False):
        """Changes only the given members, and returns the transaction as `follow` does.  None empties a member.  If
        `changes` has a `revision`, the record must still have it."""
        return self.submit_and_follow(self.prepare_update(collection, key, changes, reason=reason), until=until,
                                      timeout_seconds=timeout_seconds, accept_new_readers=accept_new_readers,
                                      force=force)

    def upload(self, path, **options):
        """Returns the value for the argument of an action.  `action` and `argument`, such as "record.report", decide
        the limits and whether the file is private; without them, pass `private`.  The other options are `name`,
        `media_type` and `readers`."""
        return files.upload(self, self._require_session().login["wallet"], path, **options)

    def download(self, value, path, *, replace=False):
        """Saves a file of a record.  `path` appears only if the content has the hash in `value`."""
        files.download(self.transport, self._token(), value, path, replace)

    def create_proof(self, *records, transaction=None, disclose=(), at=None, start=None):
        """Returns a proof of final records (COLLECTION/KEY) or of a receipt.  `disclose` lists private members."""
        wallet = self._require_session().wallet
        path = api_path("proofs", transaction) if transaction else "/v1/proofs"
        proof = self.request(path, {"record": records or None, "at": at, "start": start})
        proof |= {"iss": wallet.key_id, "jwk": wallet.jwk, "iat": int(time.time())}
        token = wallet.sign_token("proof+jwt", proof)
        return join_sd_jwt(token, [text for member in set(disclose) for text in self._fetch_disclosures(proof, member)])

    def _fetch_disclosures(self, proof, member):
        block = proof["history"]["block"] if "history" in proof else proof.get("final", proof["start"]["block"])
        query = {"at": read_token(block, "block+jwt")[1]["height"]}
        wanted = [(record["collection"], record["key"], digest) for record in proof.get("records", ())
                  if isinstance(record.get("value"), dict) for digest in find_digests(record["value"].get(member))]
        if not wanted:
            raise InputError(f"No record of the proof has a private value {member}. Check that the records are final.")
        for collection, key, digest in wanted:
            item = self.request(api_path("private", collection, key), query)["private"].get(digest, {})
            verify(digest_of(item.get("disclosure", "")) == digest,
                   f"The node does not have {member} of {collection}/{key}. It may have been deleted.")
            yield item["disclosure"]

    def _token(self):
        session = self._session
        return session and session.token()

    def _require_session(self):
        if session := self._session:
            return session
        raise SignedOutError("Nobody is signed in. Call `sign_in` first.")


def _add_conditions(query, where):
    if query.get("key") is not None:
        query["key"] = query["key"] or ""  # Without `key`, the node would take all records.
    query = query | dict(_write_filters(where or {}))
    for name, value in query.items():
        if "." in name and value is None:
            raise InputError(f'The filter {name} has no value. Use {{"empty": True}} to find empty ones.')
    return query


def _lacks_values(totals):
    """Erased values do not count, because they are missing for every reader."""
    return totals.get("undecided", 0) > totals.get("undecided_erased", 0) or any(
        part.get("lacking") for part in [*totals["members"].values(), *totals.get("groups", ())])


def _write_filters(where):
    for member, wanted in where.items():
        for name, value in (wanted if isinstance(wanted, dict) else {"eq": wanted}).items():
            text = json.dumps(value, default=str, ensure_ascii=False) if name == "in" else value
            yield f"{'where' if name == 'eq' else name}.{member}", text


def _iterate_records(read_page, query):
    """A change can move a record to a page that was read already.  The order of the keys then finds it, because keys
    never move."""
    keys, has_changed = yield from _iterate("records", read_page, query)
    can_move = query.get("view") if query.get("sort") is None else query["sort"] not in ("", "-")
    if has_changed and can_move and not (query.get("offset") or query.get("after")):
        by_key = query | {"sort": query.get("view") and ""}
        yield from (row for row in _iterate("records", read_page, by_key) if row["key"] not in keys)


def _iterate(member, read_page, query):
    """Returns what it has seen, and whether the list has changed.  Raises VerificationError if the node repeats its
    pages."""
    cursors, heights, seen, idle_pages = set(), set(), set(), 0
    while True:
        page = read_page(query)
        heights.add(page.get("height"))
        idle_pages += 1
        for item in page[member]:
            identity = str(item.get("id", item.get("key", item)))
            if identity not in seen:
                seen.add(identity)
                idle_pages = 0
                yield item
        if "next" not in page:
            return seen, len(heights) > 1 or len(seen) < page.get("total", 0)
        verify(str(page["next"]) not in cursors and idle_pages < IDLE_PAGES_MAX,
               "The node repeats its pages, so the list would never end. Try again, or use another node.")
        cursors.add(str(page["next"]))
        query = query | {"after": page["next"], "offset": None}
        if "today" in page:
            query["today"] = page["today"]
        # Today's last block can change between two pages.  A view needs the day.
        if "as_of" in page and not query.get("view"):
            query["at"] = page["height"]
