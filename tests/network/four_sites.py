"""Four organisations install their servers with the defaults.  Other sites cannot connect to three of them, as behind
routers that forward no port.  The network loses its founder, and goes on.  Then it splits, and a clerk works on."""
import os
import time
from types import SimpleNamespace

from machines import CHROMIUM_FLAG, HOME, ROOT_CERTIFICATE, Machine

from browser.devtools import Browser
from browser.office import Page, Person
from harness import wait_for
from jotchain import Client
from market import MARKET, OPEN_OFFER, add_lot, close_offer
from netns.namespaces import partition
from sites import administer, close_ports, found, install_admin_wallet, join, read, wait_for_reserve

os.environ["SSL_CERT_FILE"] = str(ROOT_CERTIFICATE)


def join_behind_router(name):
    server = Machine(f"{name}.example.org")
    close_ports(server, "1-65535")
    return join(server, alpha)


alpha = found(Machine("alpha.example.org"))
beta, gamma, delta = map(join_behind_router, ["beta", "gamma", "delta"])
everyone = alpha, beta, gamma, delta

# While only the founder has an open port, all sites know each other, and say that they depend on it.
for one in everyone:
    survival = wait_for("the advice", lambda one=one: (
        (answer := read(one, "/v1/status")["survival"])["next"]["step"] == "connect" and answer))
    assert "finality" in survival["gaps"], survival
    sites = read(one, "/v1/sites")
    assert sites["may_fail"] == 0 and [site["votes"] for site in sites["sites"]] == [True] * 4, sites

beta.host.run("nft delete table inet router")
wait_for_reserve(everyone, 1)
assert "1 more node may fail" in gamma.try_to_run("jotchain", "status", "--home", HOME).stdout

alpha.power_off()
install_admin_wallet(beta)
administer(beta, "network", "params", "--set", "interval_seconds=3")
others = beta, gamma, delta
wait_for("the parameter", lambda: all(read(one, "/v1/network")["params"]["interval_seconds"] == 3 for one in others))
wait_for("an idle network", lambda: not any(read(one, "/v1/status")["finality"]["in_progress"] for one in others))
height = read(delta, "/v1/status")["height"]
time.sleep(60)
assert read(delta, "/v1/status")["height"] <= height + 2

wait_for_reserve(others, 0)
wait_for("the warning", lambda: "two minutes" in str(read(delta, "/v1/status").get("warnings")))
delta.cli("backups", "run")
output = delta.cli("status")
assert "warning: These witnesses have been absent for more than two minutes: Alpha node." in output, output
assert "absent for more than two minutes" in delta.journal()


def admit_clerk(person, server):
    request = person.registration_request(person.name, read(beta, "/v1/network")["id"])
    (beta.root / "root/clerk.token").write_text(request)
    administer(beta, "admit", "/root/clerk.token", "--role", "registrar")
    client = Client(f"https://{server.domain}", timeout_seconds=300, retry_seconds=300)
    wait_for("the wallet", lambda: person.id in str(read(server, "/v1/records/wallets")))
    client.sign_in(person)
    return client


def list_woods():
    return [lot["value"]["wood"] for lot in read(delta, "/v1/records/lots")["records"]]


(beta.root / "root/market.jot").write_text(MARKET)
administer(beta, "contract", "register", "/root/market.jot")
grace = Person("grace", "Grace", "")
seller, buyer = admit_clerk(grace, gamma), admit_clerk(Person("frank", "Frank", ""), beta)
seller.submit_and_follow(OPEN_OFFER)
page = Page(Browser(CHROMIUM_FLAG), SimpleNamespace(api=f"https://{gamma.domain}"), "#records/lots")
page.sign_in(grace)
with partition([gamma.host], [beta.host, delta.host]):
    wait_for("the split", lambda: not read(gamma, "/v1/status")["ready_peers"])
    page.see("New changes can still be undone.")
    buyer.submit_and_follow(close_offer("accepted"), until="block")
    seller.submit(close_offer("withdrawn"))
    for action in map(add_lot, ("oak", "ash", "elm")):
        seller.submit(action)
wait_for("the later work", lambda: list_woods() == ["oak", "ash", "elm"])
page.see_no("New changes can still be undone.")
page.click("Look at your changes")
page.see("State: withdrawn")
page.see("This offer is not open.")
page.click("Discard")
page.see("All changes are saved")
