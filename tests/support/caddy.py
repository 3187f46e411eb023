"""Runs the Caddy of the archive on a free port of loopback.  Debian's own is too old to change an ETag."""
import contextlib
import pathlib
import shutil
import socket
import subprocess
from collections.abc import Callable, Iterator

from harness import TESTS, Node, wait_for

PACKAGING = TESTS.parent / "packaging"


@contextlib.contextmanager
def run_with_caddyfile(write: Callable[[str], str], folder: pathlib.Path, origin: str) -> Iterator[str]:
    """Adds a port to `origin`, and yields that address.  `write` returns the Caddyfile for it."""
    cached = subprocess.check_output([PACKAGING / "archive/fetch_companion", "caddy"], text=True).strip()
    shutil.copy(f"{cached}/caddy", folder)
    (folder / "caddy").chmod(0o755)
    with socket.socket() as reservation:  # It does not listen, so Caddy can use the port too.
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reservation.bind(("127.0.0.1", 0))
        address = f"{origin}:{reservation.getsockname()[1]}"
        (folder / "Caddyfile").write_text(write(address))
        with subprocess.Popen([folder / "caddy", "run"], cwd=folder, env={"HOME": str(folder)}) as process:
            def listens() -> bool:
                assert process.poll() is None
                with socket.socket() as probe:
                    return probe.connect_ex(reservation.getsockname()) == 0
            try:
                wait_for("Caddy", listens)
                yield address
            finally:
                process.kill()


def run_caddy(directives: str, folder: pathlib.Path, scheme: str = "http") -> contextlib.AbstractContextManager[str]:
    """Yields the address of a site with these directives.  For HTTPS, they must name a certificate."""
    def write(address: str) -> str:
        return f"{{\nadmin off\nauto_https off\n}}\n{address} {{\nbind 127.0.0.1\n{directives}\n}}\n"
    return run_with_caddyfile(write, folder, f"{scheme}://127.0.0.1")


def run_shipped_caddy(node: Node, folder: pathlib.Path) -> contextlib.AbstractContextManager[str]:
    """The Caddyfile of the archive gets only what keeps it on one port of loopback.  Caddy is its own authority."""
    def write(address: str) -> str:
        return ((PACKAGING / "Caddyfile").read_text()
                .replace("admin off", "admin off\ndefault_bind 127.0.0.1\nauto_https disable_redirects")
                .replace("{$JOTCHAIN_DOMAIN}", address).replace("{$JOTCHAIN_ISSUER:acme}", "internal")
                .replace("{$JOTCHAIN_API_PORT:8001}", node.api.rpartition(":")[2]))
    return run_with_caddyfile(write, folder, "https://localhost")
