"""Four organisations install their servers with the defaults.  Other sites cannot connect to three of them, as behind
routers that forward no port.  The network loses its founder, and goes on."""
import time

from machines import HOME, Machine

from harness import wait_for
from sites import administer, close_ports, found, install_admin_wallet, join, read, wait_for_reserve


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
