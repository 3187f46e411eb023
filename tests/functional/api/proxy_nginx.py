"""Behind a plain `proxy_pass` of nginx, pages, commands and libraries can sign in, also under a path.  A wrong path is
an error, and not an absent record.  Other pages and relayed logins are still refused."""
# Threat: relayed-login
import http.client
import json
from urllib.parse import urlsplit

from callers import create_callers
from harness import Node, create_network, student
from jotchain import ApiError, Client
from libraries import fails
from nginx import Nginx
from wallets import Wallet

alice, nginx, other = Wallet("alice"), Nginx(), Nginx()
node, = create_network("proxied", 1, "--interval", 1, *alice.registration("registrar,reads_students"))
node.start("--alone", "--api-origin", nginx.api)
alice.submit(node, json.loads(student(1, "Zoë")))
# `sub_filter` makes nginx send its answers in chunks.
nginx.start(f"""location /ledger/ {{ proxy_pass {node.api}/; sub_filter_types *; sub_filter nowhere nowhere; }}
                location /ledger/v1/private/students/S404 {{ return 404; }}""")
other.start(f"location / {{ proxy_pass {node.api}; }}")
ledger = nginx.api + "/ledger"


def status_of(url, **headers):
    """The answer is not compared with the OpenAPI document, which does not know the path."""
    connection = http.client.HTTPConnection(urlsplit(url).netloc)
    connection.request("GET", urlsplit(url).path + "/v1/login/challenge", headers=headers)
    return connection.getresponse().status


assert status_of(ledger, Origin=nginx.api) == 200
for origin in other.api, nginx.api + "0", nginx.api.replace("http", "https"), "http://rebound.example", "null":
    assert status_of(ledger, Origin=origin) == status_of(other.api, Origin=origin) == 403, origin
assert status_of(node.api, Origin=nginx.api, Host="rebound.example") == 403

command, *libraries = create_callers(alice, Node("alice"))
for number, caller in enumerate((command, *libraries), 2):
    assert json.loads(caller.run(ledger, record="S001"))["name"] == "Zoë"
    assert "id" in json.loads(caller.run(ledger + "/", action=json.loads(student(number))))
assert "relayed" in node.cli("login", "--node", other.api, code=1)
for caller in libraries:
    assert caller.run(ledger, record="S999") == "null\n"
    assert "404" in caller.run(ledger, fails=True, record="S404")
    assert "relayed" in caller.run(other.api, fails=True, record="S001")
assert "No such endpoint" in str(fails(ApiError, Client(node.api + "/ledger").record, "courses", "C001"))
assert "404" in node.cli("submit", "add_course", "--node", nginx.api + "/wrong", code=1)
