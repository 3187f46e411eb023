"""Commands read chunked answers and follow redirects.  They send credentials and transactions only to the origin that
the user has named, limit the size of an answer, and ignore the proxies of the environment."""
import contextlib

from harness import ENV, FOLDER, Node, course, create_network, fetch, fetch_torrent, jotchain

from certificates import Certificate

from servers import QuietHandler, serve
TORRENT = "/v1/torrents/registration_blocks.torrent"


class Server:
    """Forwards requests to the node, and answers in chunks.  `redirects` has status and location by path."""

    def __init__(self, certificate=None):
        self.requests, self.redirects = [], {}
        server = self

        class Handler(QuietHandler):
            protocol_version = "HTTP/1.1"

            def do_GET(self):
                body = self.read_body()
                server.requests.append((self.command, self.path, self.headers["Authorization"]))
                status, location = server.redirects.get(self.path, (200, None))
                pieces = [b"x" * (1 << 20)] * 65 if self.path == "/huge" else []
                if not location and not pieces:
                    status, text = fetch(node.api + self.path.removeprefix("/moved"), body or None, dict(self.headers))
                    pieces = [text[:7], text[7:]]
                self.send_response(status)
                if location:
                    self.send_header("Location", location)
                self.send_header("Transfer-Encoding", "chunked")
                self.end_headers()
                with contextlib.suppress(ConnectionError):
                    for piece in *pieces, b"":
                        self.wfile.write(b"%x\r\n%s\r\n" % (len(piece), piece))

            do_POST = do_GET

        # A command that refuses the certificate just disconnects.
        self.api = serve(Handler, certificate and (certificate.path, certificate.key), clients_hang_up=True)


def show_network(server, code=0, **variables):
    return jotchain("network", "show", "--node", server.api, code=code, env=ENV | variables)


front, other = Server(), Server()
node, = create_network("http", 1, "--interval", 1)
node.start("--alone", "--api-origin", front.api)

proxies = dict.fromkeys(("http_proxy", "https_proxy", "all_proxy", "ALL_PROXY"), other.api)
assert node.network in show_network(front, no_proxy="", NO_PROXY="", **proxies) and not other.requests

# Anything follows a redirect within the origin, if the redirect keeps the body.
front.redirects = {path: (307, "/moved" + path) for path in ("/v1/tokens", "/v1/sessions")}
assert "in block" in node.cli("submit", course(1), "--node", front.api)
node.cli("sessions", "--node", front.api)
assert any(path == "/moved/v1/sessions" and bearer for _, path, bearer in front.requests)
front.redirects = {"/v1/tokens": (302, "/moved/v1/tokens")}
assert "does not keep the body" in node.cli("submit", course(2), "--node", front.api, code=4)

for path, command, code in (("/v1/sessions", ["sessions"], 3), ("/v1/login", ["login"], 3),
                            ("/v1/tokens", ["submit", course(2)], 4)):
    front.redirects = {path: (307, other.api + path)}
    assert "not sent to another origin" in node.cli(*command, "--node", front.api, code=code)
assert not other.requests

fetch_torrent(node.api + TORRENT)
front.redirects = {"/join": (302, other.api + TORRENT), "/loop": (301, "/loop"), "/file": (302, f"file://{FOLDER}/x")}
guest = Node("guest")
for path, code, message in (("/loop", 3, "more than 5 times"), ("/file", 3, "does not begin with http"),
                            ("/huge", 3, "larger than 64 MiB"), ("/v1/torrents/none.torrent", 1, "HTTP status 404")):
    assert message in guest.cli("join", front.api + path, code=code), path
assert guest.start("--peer", f"127.0.0.1:{node.port}", link=front.api + "/join", mine=False).network == node.network

# A redirect neither leaves HTTPS nor pins a certificate.
secure, unknown = Server(Certificate("secure", "127.0.0.1")), Server(Certificate("unknown", "127.0.0.1"))
assert node.network in show_network(secure, **proxies)
other.requests = []
for target, message in (other, "not HTTPS"), (unknown, "certificate of 127.0.0.1 is not valid"):
    secure.redirects = {"/v1/network": (302, target.api + "/v1/network")}
    assert message in show_network(secure, code=3) and not target.requests
