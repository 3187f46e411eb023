"""The portable archive runs on Debian 11, whose C library 2.31 is older than the bundled one, and on Debian 13 with
2.41.  Both have their own settings for OpenSSL, and a module for names that is built for their C library.  Making the
archive again gives the same bytes.

The test needs root, debootstrap and a mirror of Debian.  Otherwise it is skipped (exit code 77)."""
import filecmp
import pathlib
from functools import partial

from harness import FOLDER, use_private_network
from releases.packages import ROOT, find_new_archive, find_new_package, run
from releases.systems import require_debootstrap, unpack_minimal_system

C_LIBRARIES = {"bullseye": "2.31", "trixie": "2.41"}
require_debootstrap()
for name in C_LIBRARIES:
    unpack_minimal_system(name, FOLDER / name, "ca-certificates", "libnss-myhostname")
again = pathlib.Path(run(ROOT / "packaging/archive/make_archive", find_new_package(), FOLDER).strip())
use_private_network()

from cases import run_cases  # noqa: E402
from portable import System, check_authorities, check_background_node, check_companions, check_demo  # noqa: E402


def check_release(release: str) -> None:
    system = System(FOLDER / release)
    assert system.run("/usr/bin/getconf", "GNU_LIBC_VERSION").split() == ["glibc", C_LIBRARIES[release]]
    system.write("/etc/nsswitch.conf", "passwd: compat\nhosts: myhostname files\n")
    check_demo(system)
    check_background_node(system)
    check_authorities(system, "/etc/ssl/certs/ca-certificates.crt")
    check_companions(system)


def check_same_bytes() -> None:
    assert filecmp.cmp(again, find_new_archive(), shallow=False)


run_cases({"same bytes": check_same_bytes} | {name: partial(check_release, name) for name in C_LIBRARIES})
