"""A receiver of webhooks on a free port of loopback."""
import contextlib
import http.server
import json
import socket
import threading

from harness import wait_for


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def handle(self):
        self.server.receiver.connections.append(self.connection)
        with contextlib.suppress(OSError):  # The node or the test has closed the connection.
            super().handle()

    def do_POST(self):
        size = int(self.headers["Content-Length"])
        body = self.rfile.read(size)
        if len(body) < size:
            raise ConnectionError
        receiver = self.server.receiver
        request = {"path": self.path, "headers": dict(self.headers), "body": body.decode(), "event": json.loads(body)}
        receiver.requests.append(request)
        status, headers, answer = receiver.answer(request)
        if status // 100 == 2:
            receiver.accepted.append(request["event"])
        lines = "".join(f"{name}: {value}\r\n" for name, value in (headers | {"Content-Length": len(answer)}).items())
        self.wfile.write(f"HTTP/1.1 {status} Status\r\n{lines}\r\n".encode() + answer)


class Receiver:
    """`answer(request)` returns the status, the headers and the body."""

    def __init__(self, address=("127.0.0.1", 0)):
        self.requests, self.accepted, self.connections = [], [], []
        self.answer_with(204)
        self.reservation = socket.socket()  # It does not listen, so connections are refused during an outage.
        self.reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.reservation.bind(address)
        self.url = f"http://{address[0]}:{self.reservation.getsockname()[1]}/hook"
        self.start()

    def answer_with(self, status, headers=None, body=b""):
        self.answer = lambda _: (status, headers or {}, body)

    def start(self):
        self.server = http.server.ThreadingHTTPServer(self.reservation.getsockname(), Handler)
        self.server.receiver = self
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def stop(self):
        self.server.shutdown()
        self.server.socket.close()
        for connection in self.connections:
            with contextlib.suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)

    def keys(self):
        return [event["data"].get("key") for event in self.accepted]

    def wait_for(self, key):
        wait_for(f"the change of {key}", lambda: key in self.keys())
