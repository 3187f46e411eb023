"""Staff can work and sign in while strangers with many addresses hold all connections of the API."""
import contextlib
import itertools
from collections.abc import Iterator
from http.client import HTTPConnection

import pytest

from harness import Node
from node_fixtures import isolate
from service_accounts import add_account
from usual_register import restart, start_usual_register

OFFICE, HOME, PROXY = "127.2.0.1", "127.2.0.2", "127.0.0.1"
RECORD, CHALLENGE = "/v1/tables/members/M020", "/v1/login/challenge"
SLOW_HEADER = "POST /published/members/none HTTP/1.1\r\n"
SLOW_BODY = SLOW_HEADER + "X-Forwarded-For: {}\r\nContent-Length: 99\r\n\r\na"
CROWD = 260


class Clients(contextlib.ExitStack):
    def __init__(self, node: Node) -> None:
        super().__init__()
        self.node, self.key = node, add_account(node).key
        self.strangers = (f"127.1.{n // 250}.{n % 250 + 1}" for n in itertools.count())

    def connect(self, source: str) -> HTTPConnection:
        connection = HTTPConnection(self.node.api.removeprefix("http://"), timeout=60, source_address=(source, 0))
        self.callback(connection.close)
        connection.connect()
        return connection

    def add_strangers(self, count: int, sent: str, source: str | None = None) -> None:
        for address in itertools.islice(self.strangers, count):
            with contextlib.suppress(ConnectionError):
                self.connect(source or address).send(sent.format(address).encode())
        # The node accepts connections in their order, so it has seen all of them when it reacts to this one.
        with contextlib.suppress(ConnectionError):
            self.ask(self.connect(next(self.strangers)), "/healthz")

    def ask(self, connection: HTTPConnection, path: str) -> int:
        credential = {"Authorization": f"Bearer {self.key}"} if path == RECORD else {}
        connection.request("GET", path, headers={"X-Forwarded-For": OFFICE} | credential)
        response = connection.getresponse()
        response.read()
        return response.status


@pytest.fixture(scope="module")
def clients(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Clients]:
    with isolate(tmp_path_factory.mktemp("office")):
        yield Clients(start_usual_register())


# Threat: published-flood
@pytest.mark.parametrize("sent", ["", SLOW_HEADER, SLOW_BODY], ids=["idle", "slow header", "slow body"])
def test_an_office_keeps_its_connections_and_gets_new_ones(clients: Clients, sent: str) -> None:
    with clients:
        office = [clients.connect(OFFICE) for _ in range(12)]
        assert {clients.ask(one, RECORD) for one in office} == {200}
        clients.add_strangers(CROWD, sent)
        office += [clients.connect(OFFICE) for _ in range(12)]
        clients.add_strangers(CROWD, sent)
        assert {clients.ask(one, RECORD) for one in office} == {200}


def test_a_browser_at_a_new_address_can_sign_in(clients: Clients) -> None:
    with clients:
        clients.add_strangers(CROWD, "")
        browser = [clients.connect(HOME) for _ in range(6)]
        clients.add_strangers(100, "")
        assert {clients.ask(one, CHALLENGE) for one in browser} == {200}


@pytest.mark.parametrize("names_clients", [False, True])
def test_staff_can_share_a_proxy_with_strangers(clients: Clients, names_clients: bool) -> None:
    if names_clients:
        restart(clients.node, "members", "--api-proxy")
    with clients:
        assert clients.ask(clients.connect(PROXY), RECORD) == 200
        clients.add_strangers(CROWD, SLOW_BODY, PROXY)
        staff = [clients.connect(PROXY) for _ in range(12)]
        clients.add_strangers(30, SLOW_BODY, PROXY)
        assert {clients.ask(one, RECORD) for one in staff} == {200}
