"""Tunnels pass a proxy that wants Digest, has TLS from an authority of the office, and listens on port 443."""
import hashlib
import http.server
import select
import socket
import ssl
import threading
import urllib.request

from netns.nodes import HostedNode

from certificates import Certificate
from harness import wait_for
from netns.caddy_hosts import AUTHORITY, INTERNET, add_host_name, start_behind_caddy
from netns.namespaces import Host, Router
from servers import QuietHandler

CHALLENGES = ['Digest realm="office", nonce="once"']


def md5(*parts):
    return hashlib.md5(":".join(parts).encode()).hexdigest()


class Proxy(QuietHandler):
    protocol_version = "HTTP/1.1"

    def do_CONNECT(self):
        scheme, _, fields = self.headers.get("Proxy-Authorization", "").partition(" ")
        given = urllib.request.parse_keqv_list(urllib.request.parse_http_list(fields)) if scheme == "Digest" else {}
        if given.get("response") != md5(md5("office", "office", "secret"), "once", md5("CONNECT", self.path)):
            self.reply(407, b"", {"Proxy-Authenticate": CHALLENGES[0], "Content-Length": "0"})
            return
        with socket.create_connection((self.path.rpartition(":")[0], 443)) as server:
            self.reply(200, b"")
            other = {server: self.connection, self.connection: server}
            while data := (ready := select.select(list(other), [], [])[0][0]).recv(1 << 16):
                other[ready].sendall(data)
        self.close_connection = True


def start_proxy(host):
    add_host_name(host, "proxy.test")
    site, context = Certificate("proxy", "proxy.test", AUTHORITY), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(site.path, site.key)
    with host.entered():  # Threads keep the namespace in which they were started.
        proxy = http.server.ThreadingHTTPServer(("", 443), Proxy)
        proxy.socket, proxy.handle_error = context.wrap_socket(proxy.socket, server_side=True), lambda *_: None
        threading.Thread(target=proxy.serve_forever, daemon=True).start()


def start_office(*options, password="secret", link=None):
    office.kill()
    with office.host.entered():
        return office.launch("--member", *options, link=link, mine=False,
                             environment={"https_proxy": f"https://office:{password}@proxy.test:443"})


def wait_for_failure(text):
    wait_for(text, lambda: any(text in event.get("text", "") for event in office.events(office.launch_offset)))


router = Router(INTERNET)
start_proxy(Host(router.lan))
office, partner = HostedNode("office", Host(router.lan)), HostedNode("partner", Host(INTERNET))
founder = HostedNode("founder", Host(INTERNET))
founder.create_network("club", *office.new_wallet("registrar"), *partner.new_wallet("registrar"), closed=True)
start_behind_caddy(founder, "--alone", mine=True)

start_office(password="wrong", link=founder.magnet)
wait_for_failure("Check the name and the password")
CHALLENGES.insert(0, "Negotiate")
start_office(link=founder.magnet)
wait_for_failure("It takes no password")
CHALLENGES.pop(0)
start_office(link=founder.magnet).wait_until_ready()
wait_for("the tunnel", lambda: office.peers() == {"https://founder.test"})

# The office did not choose this origin, so it must not lead to a private address.  The proxy has one.
partner.start("--member", link=founder.magnet).kill()
start_behind_caddy(partner, "--member")
wait_for("the tunnel to an announced origin", lambda: "https://partner.test" in office.peers())
