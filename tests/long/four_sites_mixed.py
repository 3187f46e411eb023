"""The servers of https_sites.py, of which Delta has release 0.7.0.  It connects directly to Alpha, and its votes,
private values and files reach the sites that have only tunnels."""
import shutil

import machines  # noqa: F401  # it must be first

from https_sites import (boot, found_with_papers, join_behind_nginx, join_through_proxy, let_read, pass_file,
                         start_proxy, wait_for_ways)
from releases.programs import unpack_program
from sites import join, start_joining

start_proxy()
alpha = found_with_papers()
# A new witness of 0.7.0 votes only after it has reached all others, so it must be the first to join.
delta = boot("delta", "1-65535")
alpha.host.run(f"nft insert rule inet router incoming ip saddr {delta.host.line.address} accept")
shutil.copy(unpack_program("80572ac"), delta.root / "root/old")
join(delta, alpha, start_joining(delta, alpha, program="/root/old"))
beta, gamma = join_behind_nginx(alpha), join_through_proxy(alpha)
wait_for_ways(alpha, beta="https", gamma="https", delta="direct")
let_read(alpha, "gamma", "delta")

beta.power_off()  # Each write now needs the votes of Gamma and Delta.
pass_file("first", gamma, delta, 10_000_000)
pass_file("second", delta, gamma, 100_000)
