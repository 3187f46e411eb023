"""The faculty with two sites, which record_sites.py writes: what its recording and its tests share."""
from harness import Node, wait_for
from releases.register import wait_until_readable

ORIGIN = "https://faculty.example"
API_PORT = 18057  # a session belongs to its origin; no other test uses the port
API_OPTIONS = ("--api-port", API_PORT, "--api-proxy", "--api-origin", ORIGIN,
               "--api-origin", f"http://127.0.0.1:{API_PORT}")
BUTTON = "More seats"


def start_sites(first: Node, second: Node, is_mining: bool = True) -> None:
    """Both are witnesses, so nothing becomes final without either."""
    role = [] if is_mining else ["--member"]
    first.start(*role, *API_OPTIONS, "--api-rate", 0, mine=is_mining)
    second.start(*(role or ["--vote"]), "--peer", f"127.0.0.1:{first.port}", mine=False)
    for node in first, second:
        wait_until_readable(node, "results")


def wait_for_check_page(node: Node) -> None:
    def is_current() -> bool:
        page = node.get("/v1/check-page")
        return page["state"] == "on" and not page["late"] and all(kind["published"] for kind in page["kinds"])
    wait_for("the check page", is_current)
