"""The operator of a suspended organisation exports its own values and files with --alone, and nothing else."""
# Threat: competitor-values
import subprocess
import zipfile

from competitors import Laboratory, give, wait_for_each_other
from harness import ENV, FOLDER, JOTCHAIN, jotchain, wait_for
from signin import call

(FOLDER / "trade.jot").write_text("""contract trade version 1;
collection offers owned {
    key id: string(1..9); price: private(owner) string(1..20); papers?: private(owner) file; create by clerk;
}
collection notes owned { key id: string(1..9); text: private(owner) string(1..20); create by clerk; }
collection contacts { key id: string(1..9); person: private string(1..20); create by clerk; }
""")
(FOLDER / "papers.txt").write_text("the papers of beta")
OWN = "own price", "shared price", "own contact", "own note"
ROLES = "clerk", "reads_contacts", "reads_offers"

# In an open network, the node is sure to get the block that suspends it.
alpha, beta = both = Laboratory("alpha", "alice"), Laboratory("beta", "bob")
alpha.create_network("trade", "--wallet", beta.registration[1].partition("=")[0] + "=clerk")
alpha.start("--alone", "--api-rate", 0)
beta.start("--member", "--api-rate", 0, link=alpha.magnet, mine=False)
alpha.cli("contract", "register", FOLDER / "trade.jot")
for one in both:
    alpha.apply(alpha.wallet, {"action": "organisation.create", "id": one.name, "name": one.name,
                               "roles": sorted(ROLES),
                               "token": alpha.consent(one.wallet, f"first_manager.{one.name}")})
    alpha.apply(one.wallet, give(one.wallet, *ROLES))
wait_for_each_other(both)
wait_for("the readers", lambda: all(one.status()["private"]["members"] for one in both))
beta.cli("submit", "create_offer", "id=B1", "price=own price", f"papers=@{FOLDER}/papers.txt")
beta.cli("submit", "create_note", "id=N", "text=own note")  # without the role that reads it
assert "--give reads_notes" in str(beta.status()["survival"]["own_steps"])
beta.cli("submit", "create_contact", "id=B", "person=own contact")
alpha.cli("submit", "create_offer", "id=A1", "price=shared price", "--readers", "beta")
alpha.cli("submit", "create_offer", "id=A2", "price=secret price")
alpha.cli("submit", "create_contact", "id=A", "person=their contact")
wait_for("the shared price", lambda: "shared price" in beta.cli("export", "offers"))
wait_for("the contact", lambda: "their contact" in beta.cli("export", "contacts"))
token = beta.cli("login").split()[-1]

alpha.cli("organisation", "suspend", "beta")
wait_for("the suspension", lambda: "suspended" in beta.get("/v1/organisations/beta"))
alpha.kill()
status, refusal = call(beta, "/v1/private/offers", beta.api_key())
assert status == 403 and "--alone" in refusal["detail"], refusal
beta.kill()
beta.start("--member", "--alone", "--api-rate", 0, mine=False)

exported = "".join(beta.cli("export", table) for table in ("offers", "contacts", "notes"))
assert all(text in exported for text in OWN), exported
assert "secret price" not in exported and "their contact" not in exported, exported
beta.cli("download", "offers/B1", "-o", FOLDER / "saved.txt")
assert (FOLDER / "saved.txt").read_text() == "the papers of beta"

archive = FOLDER / "archive.zip"
for command in (("statement", "offers", "contacts", "notes", "--all-owners", "--disclose-all", "--files", "-o",
                 archive),
                ("export", "offers")):
    done = subprocess.run([JOTCHAIN, *command, "--home", beta.home], env=ENV, capture_output=True, text=True)
    assert done.returncode == 0 and "Later changes and erasures are missing" in done.stderr, done.stderr
verdict = jotchain("verify", archive, "--network", beta.network, "--json")
assert all(text in verdict for text in OWN), verdict
assert "secret price" not in verdict and "their contact" not in verdict, verdict
with zipfile.ZipFile(archive) as opened:
    assert b"the papers of beta" in [opened.read(name) for name in opened.namelist()]

# A search would tell something about the values of others.  Logins stay closed.
assert not call(beta, "/v1/private/contacts?q=their", beta.api_key())[1].get("records")
assert call(beta, "/v1/private/contacts?person=their%20contact", beta.api_key())[0] in (400, 403)
assert call(beta, "/v1/private/offers", token)[0] == 401
beta.cli("login", code=1)
