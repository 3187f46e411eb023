"""A second site gets the usual register through a proxy without a password, beside the open tabs of its office.
`setup --join` does not begin if a filter lets HTTPS pass, but no WebSockets."""
import json
import shutil

from netns.nodes import PORT, HostedNode

from certificates import connect
from archives import LAST_RELEASE
from harness import FOLDER, cache_passphrase_keys, wait_for
from netns.caddy_hosts import AUTHORITY, INTERNET, start_behind_caddy
from netns.namespaces import Host
from office_proxy import start_proxy
from releases.register import open_register, wait_until_readable

cache_passphrase_keys()
filtered, applicant = HostedNode("filtered", Host(INTERNET)), HostedNode("applicant", Host(INTERNET))
start_behind_caddy(filtered.create_network(closed=True), "--alone", mine=True,
                   directives="@upgrade header Upgrade websocket\nrespond @upgrade 403")
link = json.loads(filtered.cli("organisation", "invite", "--json"))["link"]
refusal = applicant.cli("setup", "--join", link, "--no-open", code=1)
for words in "HTTPS to https://filtered.test, including WebSockets", "403", f"TCP to filtered.test:{PORT}":
    assert words in refusal, refusal
assert not (applicant.home / "wallet.jwe").exists()
filtered.kill()

club, office, gateway = HostedNode("club", Host(INTERNET)), HostedNode("office", Host(INTERNET)), Host(INTERNET)
shutil.move(open_register(LAST_RELEASE, "register", FOLDER / "register")[0].home, club.home)
wait_until_readable(start_behind_caddy(club, "--alone", mine=True))


def open_stream():
    stream = connect("club.test", 443, AUTHORITY.path)
    stream.request("GET", "/v1/events", headers={"Authorization": f"Bearer {club.api_key()}"})
    assert (answer := stream.getresponse()).status == 200
    return stream, answer


asked = []
with gateway.entered():
    proxy = start_proxy(gateway.line.address, {"club.test:443": (club.host.line.address, 443)}, asked)
    tabs = [open_stream() for _ in range(300)]  # more than the API has connections

office.cli("wallet", "new", "--name", "office")
with office.host.entered():
    office.launch("--member", link=club.magnet, mine=False, environment={"https_proxy": proxy})
club.cli("admit", wait_for("the refusal", lambda: office.event("not_admitted"))["code"], "--role", "reads_members")
wait_until_readable(office.wait_until_ready())
assert set(asked) == {"club.test:443"} and club.peers() == {f"{gateway.line.address}:443"}, (asked, club.peers())
exported = club.cli("export", "members")
assert len(exported.splitlines()) > 150
wait_for("all private values", lambda: office.cli("export", "members") == exported)
