"""What stands between a client and the node: a second proxy before Caddy, a proxy with TLS 1.2, and a wrong clock."""
import http.client
from urllib.parse import urlsplit

import pytest

from caddy import PACKAGING, run_caddy
from certificates import Certificate
from harness import Node, clock_ahead, course
from jotchain import ApiError, Client
from servers import QuietHandler, serve
from wallets import Key


class Echo(QuietHandler):
    def do_GET(self):
        self.reply_with_length(200, "text/plain", self.headers["X-Forwarded-For"].encode())


@pytest.mark.parametrize(("front_proxy", "seen"), [("127.0.0.1/32", "192.0.2.1, 198.51.100.7"), (None, "127.0.0.1")])
def test_the_node_gets_the_address_that_a_named_front_proxy_has_seen(front_proxy, seen, tmp_path):
    shipped = (PACKAGING / "Caddyfile").read_text()
    block = shipped[shipped.index("reverse_proxy"):shipped.index("handle_errors")]
    block = block.replace("127.0.0.1:{$JOTCHAIN_API_PORT:8001}", serve(Echo))
    with run_caddy(block.replace("{$FRONT_PROXY:0.0.0.0/32}", front_proxy) if front_proxy else block, tmp_path) as url:
        connection = http.client.HTTPConnection(urlsplit(url).netloc)
        connection.request("GET", "/", headers={"X-Forwarded-For": "192.0.2.1, 198.51.100.7"})
        assert connection.getresponse().read().decode() == seen


def test_the_python_library_speaks_tls_1_2(node, tmp_path):
    site = Certificate("old", "127.0.0.1")
    directives = f"tls {site.path} {site.key} {{\nprotocols tls1.2 tls1.2\n}}\nreverse_proxy {node.api}"
    with run_caddy(directives, tmp_path, "https") as url:
        assert Client(url, fingerprint=site.fingerprint).network_id() == node.network


def test_a_refusal_names_the_clock_of_the_node():
    clerk = Key("bob")
    node = Node("ahead")
    node.env = clock_ahead(2 * 86_400)
    node.create_network("club", *clerk.registration("registrar"), key="founder").start("--alone")
    with pytest.raises(ApiError, match="the clock of the node shows"):
        Client(node.api).sign_in(clerk)
    node.env = clock_ahead(0)
    assert "the clock of the node shows" in node.cli("submit", course(1), code=1)
