"""The program and the libraries still have everything that a release has offered."""
from archives import HERE, RELEASES, ROOT
from releases.interface import find_removed, list_interface

interface = list_interface(ROOT)
assert RELEASES
for release in RELEASES:
    removed = find_removed((HERE / release / "interface.txt").read_text(), interface)
    assert not removed, f"Programs for release {release} rely on:\n" + "\n".join(removed)

invented = "command jotchain status | --home= --gone\nroute GET /v1/gone |\n"
assert find_removed(invented, interface) == ["command jotchain status: --gone", "route GET /v1/gone"]
