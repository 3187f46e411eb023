"""The servers of https_sites.py join, write, pass a private file and take in a fifth, all through HTTPS.  They heal
after a restart of the proxy and of Caddy."""
from machines import HOME

from https_sites import (boot, found_with_papers, join_behind_nginx, join_through_proxy, let_read, pass_file,
                         start_proxy, wait_for_ways)
from sites import install_admin_wallet, join, wait_for_reserve

proxy = start_proxy()
alpha = found_with_papers()
beta, gamma = join_behind_nginx(alpha), join_through_proxy(alpha)
delta = join(boot("delta", "1-65535"), alpha)
wait_for_reserve((alpha, beta, gamma, delta), 1)
wait_for_ways(gamma, alpha="https", beta="https", delta="others")
wait_for_ways(beta, alpha="https", gamma="https", delta="https")
assert "connected through HTTPS" in gamma.try_to_run("jotchain", "status", "--home", HOME).stdout
assert "has not admitted" not in gamma.journal()
let_read(alpha, "gamma", "delta")
pass_file("first", gamma, delta, 10_000_000)

install_admin_wallet(beta)
epsilon = join(boot("epsilon"), beta)
wait_for_ways(gamma, epsilon="https")

proxy.kill()
proxy.wait()
wait_for_ways(alpha, gamma=None)
start_proxy()
for server in alpha, epsilon:
    server.run("systemctl", "restart", "jotchain-caddy")
wait_for_ways(gamma, alpha="https", beta="https", epsilon="https")
pass_file("second", delta, gamma, 100_000)
