"""An office's proxy for HTTPS, and a REST server for restic that only this proxy can reach."""
import contextlib
import http.server
import json
import select
import socket
import threading

from certificates import Certificate
from servers import QuietHandler, serve


def start_proxy(address: str, targets: dict[str, tuple[str, int]], asked: list[str]) -> str:
    """Connects only to `targets`, and appends each HOST:PORT that a client wants to `asked`.  Returns the URL."""
    class Tunnel(QuietHandler):
        def do_CONNECT(self) -> None:
            asked.append(self.path)
            if self.path not in targets:
                self.reply(403, b"")
                return
            with socket.create_connection(targets[self.path]) as server, contextlib.suppress(ConnectionError):
                self.reply(200, b"")
                other = {server: self.connection, self.connection: server}
                while data := (ready := select.select(list(other), [], [])[0][0]).recv(1 << 16):
                    other[ready].sendall(data)

    proxy = http.server.ThreadingHTTPServer((address, 0), Tunnel)
    threading.Thread(target=proxy.serve_forever, daemon=True).start()
    return f"http://{address}:{proxy.server_port}"


def start_rest_server(site: Certificate) -> tuple[str, int]:
    """Speaks version 2 of restic's REST protocol.  Debian 12 has no package of the real server."""
    files: dict[str, bytes] = {}

    class Store(QuietHandler):
        def do_POST(self) -> None:
            files[self.path] = self.read_body()
            self.reply_with_length(200, "text/plain", b"")

        def do_DELETE(self) -> None:
            self.reply_with_length(404 if files.pop(self.path, None) is None else 200, "text/plain", b"")

        def do_HEAD(self) -> None:
            self.reply(200 if self.path in files else 404, b"", {"Content-Length": str(len(files.get(self.path, b"")))})

        def do_GET(self) -> None:
            if self.path.endswith("/"):
                found = [{"name": path.removeprefix(self.path), "size": len(content)}
                         for path, content in list(files.items()) if path.startswith(self.path)]
                self.reply_with_length(200, "application/vnd.x.restic.rest.v2", json.dumps(found).encode())
                return
            first, last = self.headers.get("Range", "bytes=0-").removeprefix("bytes=").split("-")
            part = files.get(self.path, b"")[int(first):int(last) + 1 if last else None]
            self.reply_with_length(206 if self.path in files else 404, "application/octet-stream", part)

    return "127.0.0.1", int(serve(Store, (site.path, site.key), clients_hang_up=True).rpartition(":")[2])
