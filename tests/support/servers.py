"""Small HTTP servers on loopback, which play a proxy, an outsider or a node that answers wrongly."""
import http.server
import ssl
import threading
from collections.abc import Callable
from pathlib import Path


class QuietHandler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass

    def read_body(self) -> bytes:
        return self.rfile.read(int(self.headers.get("Content-Length") or 0))

    def reply(self, status: int, body: bytes, headers: dict[str, str] | None = None) -> None:
        self.send_response(status)
        for name, value in (headers or {}).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def reply_with_length(self, status: int, content_type: str, body: bytes) -> None:
        self.reply(status, body, {"Content-Type": content_type, "Content-Length": str(len(body))})


def serve(handler: Callable[..., http.server.BaseHTTPRequestHandler], tls: tuple[Path, Path] | None = None,
          clients_hang_up: bool = False) -> str:
    """Serves on a free port until the test ends, and returns the URL.  `tls` is a certificate and its key."""
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
    if tls:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(*tls)
        server.socket = context.wrap_socket(server.socket, server_side=True)
    if clients_hang_up:
        server.handle_error = lambda *_: None
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}"
