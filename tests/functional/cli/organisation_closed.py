"""In a closed network, an organisation is invited without a login, and its manager works on the node of another
member.  The answer to a request does not say whether the organisation exists."""
import json

from harness import FOLDER, Node, create_network
from signin import Wallet, call

[admin] = create_network("test", 1, closed=True)
admin.start("--alone", "--api-rate", 0)
ann = Node("ann")
ann.cli("wallet", "new", "--name", "Ann")
request = json.loads(ann.cli("wallet", "token", "--send", "--organisation", "alpha", "--as", "first_manager",
                             "--node", admin.api, "--json"))
admin.cli("admit", request["code"], "--name", "Alpha", "--role", "registrar")

bob = Wallet("bob")
for post in "first_manager", "manager", "organisation":
    known, unknown = (call(admin, "/v1/join-requests", body=bob.wallet_token(aud=admin.network, sub=f"{post}.{name}"))
                      for name in ("alpha", "beta"))
    assert known[0] == unknown[0] == 202 and known[1].keys() == unknown[1].keys()
for path in "/v1/organisations/alpha", "/v1/organisations/beta", "/v1/contracts":
    assert call(admin, path)[0] == 401

ann.cli("admit", known[1]["code"], "--manager", "--node", admin.api)
assert '"bob"  -  manager' in ann.cli("organisation", "show", "alpha", "--node", admin.api)
ann.cli("roles", "Ann", "registrar", "--node", admin.api)
(FOLDER / "courses.csv").write_text("id,name,department\nC1,Optics,Physics\n")
ann.cli("import", FOLDER / "courses.csv", "--action", "add_course", "--yes", "--node", admin.api)
assert " of alpha with add_course" in admin.cli("history", "courses", "C1")
