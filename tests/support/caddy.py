"""Runs the Caddy of the archive on a free port of loopback.  Debian's own is too old to change an ETag."""
import contextlib
import pathlib
import shutil
import socket
import subprocess
from collections.abc import Iterator

from harness import TESTS, wait_for


@contextlib.contextmanager
def run_caddy(directives: str, folder: pathlib.Path, scheme: str = "http") -> Iterator[str]:
    """Yields the address of a site with these directives.  For HTTPS, they must name a certificate."""
    cached = subprocess.check_output([TESTS.parent / "packaging/archive/fetch_companion", "caddy"], text=True).strip()
    shutil.copy(f"{cached}/caddy", folder)
    (folder / "caddy").chmod(0o755)
    with socket.socket() as reservation:  # It does not listen, so Caddy can use the port too.
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reservation.bind(("127.0.0.1", 0))
        address = f"{scheme}://127.0.0.1:{reservation.getsockname()[1]}"
        (folder / "Caddyfile").write_text(
            f"{{\nadmin off\nauto_https off\n}}\n{address} {{\nbind 127.0.0.1\n{directives}\n}}\n")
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
