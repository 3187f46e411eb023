"""`join` accepts a magnet link, a .torrent file, and the HTTP or HTTPS address of one.  It refuses an HTTPS
server without a valid certificate."""
import functools
import http.server
import ssl
import subprocess
import threading

import harness
from harness import FOLDER, create_network, jotchain

founder = create_network()[0].start("--alone")
torrent = founder.home / "registration_blocks.torrent"
subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2",
                "-subj", "/CN=registry", "-addext", "subjectAltName=IP:127.0.0.1",
                "-keyout", FOLDER / "tls.key", "-out", FOLDER / "tls.pem"],
               check=True, capture_output=True)


class Quiet(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


server = http.server.ThreadingHTTPServer(
    ("127.0.0.1", 0), functools.partial(Quiet, directory=founder.home))
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(FOLDER / "tls.pem", FOLDER / "tls.key")
server.socket = context.wrap_socket(server.socket, server_side=True)
threading.Thread(target=server.serve_forever, daemon=True).start()
secure = f"https://127.0.0.1:{server.server_port}/{torrent.name}"


def join(name, link, code=0):
    home = FOLDER / name
    return home, jotchain("join", link, "--only", "--home", home, "--port", "-1", "--api-port", "0",
                          "--peer", f"127.0.0.1:{founder.port}", code=code, timeout=60)


genesis = (founder.home / "registration_blocks.txt").read_bytes()
harness.ENV["SSL_CERT_FILE"] = str(FOLDER / "tls.pem")
for name, link in [("by_magnet", founder.magnet), ("by_file", torrent),
                   ("by_http", f"{founder.api}/v1/torrents/{torrent.name}"), ("by_https", secure)]:
    home, output = join(name, link)
    assert (home / "registration_blocks.txt").read_bytes() == genesis, output
    assert founder.network in output, output

harness.ENV["SSL_CERT_FILE"] = "/dev/null"
home, output = join("unknown_certificate", secure, code=3)
assert "The certificate of 127.0.0.1 is not valid" in output, output
assert not (home / "registration_blocks.txt").exists()
harness.ENV["SSL_CERT_FILE"] = str(FOLDER / "tls.pem")
_, output = join("other_host_name", secure.replace("127.0.0.1", "localhost"), code=3)
assert "The certificate of localhost is not valid" in output, output
