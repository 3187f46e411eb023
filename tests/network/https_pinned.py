"""Other machines can use the API only with TLS 1.3.  Commands pin a self-signed certificate at the first use, and
accept one of an authority without a pin.  The node takes renewed files without a restart."""
# Threat: api-eavesdropping, api-impersonation, api-handshake-flood
import http.client
import shutil
import socket
import ssl

from netns.nodes import HostedNode, build_chain
from certificates import Certificate, connect, fingerprint_of, request
from harness import ENV, FOLDER, jotchain, wait_for
from netns.namespaces import Host, Switch

API_PORT = 8001
internet = Switch("203.0.113.0/24")
server, laptop = Host(internet), Host(internet)
address = server.line.address
url = f"https://{address}:{API_PORT}"
authority = Certificate("authority")
ENV["SSL_CERT_FILE"] = str(authority.path)
node = HostedNode("node", server).store(build_chain())


def restart(*arguments):
    node.kill()
    node.start("--api-port", API_PORT, *arguments)
    assert node.network in node.cli("network", "show")  # a local command


def remote(code=0, at=url, user="clerk", command=("network", "show", "--node")):
    with laptop.entered():
        return jotchain(*command, at, code=code, env={**ENV, "XDG_CONFIG_HOME": str(FOLDER / user)})


def trust(fingerprint, code=0, user="clerk"):
    return remote(code, fingerprint, user, ("tls", "trust", url))


def failure_of(connection):
    try:
        request(connection, "/healthz")
    except OSError as error:
        return str(error)
    return ""


restart()
assert "tls" not in node.status() and not (node.home / "tls.key").exists()

restart("--api", "0.0.0.0")
own = node.home / "tls.crt"
first = fingerprint_of(own.read_text())
assert first in node.event("certificate")["text"] and first == node.status()["tls"]["fingerprint"]
assert (node.home / "tls.key").stat().st_mode & 0o777 == 0o600
with laptop.entered():
    secure = connect(address, API_PORT, own)
    assert request(secure, "/v1/status").status == 200 and secure.sock.version() == "TLSv1.3"
    assert b"token_too_large" in request(secure, "/v1/tokens", "POST", "x" * 120_000,
                                         Content_Type="application/jwt").body
    assert b"url-list" not in request(secure, "/v1/torrents/registration_blocks.torrent").body
    assert "PROTOCOL_VERSION" in failure_of(connect(address, API_PORT, own, ssl.TLSVersion.TLSv1_2))
    plain = http.client.HTTPConnection(address, API_PORT)
    for path in "/", "/v1/status", "/v1/files/registration_blocks.txt", "/announce/../v1/status":
        response = request(plain, path, Host="localhost")
        assert response.status == 403 and b"https://" in response.body, path
    assert request(plain, "/announce").status == 200
    with socket.create_connection((address, API_PORT)) as broken:
        broken.sendall(b"\x16\x03\x01\x00\x20" + b"\xff" * 32)
        assert broken.makefile("rb").read()[0] == 21  # an alert
for host in address, "127.0.0.1.example.org", f"127.0.0.1@{address}":
    assert "http:// is allowed only for localhost" in remote(3, f"http://{host}:{API_PORT}")

# This command fails after the handshake, so that its stderr is returned.
assert first in remote(1, command=("block", "99", "--node"))
assert first not in remote(1, command=("block", "99", "--node"))
restart("--api", address)
assert node.network in remote()

own.unlink()
restart("--api", "::" if socket.has_dualstack_ipv6() else "0.0.0.0")
second = node.status()["tls"]["fingerprint"]
refusal = remote(3)
assert "has changed" in refusal and second in refusal and f"jotchain tls trust {url}" in refusal, refusal
assert "64 hex digits" in trust(second[3:], 2)
trust(second)
assert node.network in remote()
trust(first, user="careful")
assert "has changed" in remote(3, user="careful")
(FOLDER / f"careful/jotchain/pins/{address}:{API_PORT}").write_text("")
assert "has changed" in remote(3, user="careful")

live, renewed = Certificate("live", address, authority), Certificate("renewed", address, authority)
node.kill()
assert "Pass both" in node.cli("node", "--tls-cert", live.path, code=2)
assert "another certificate" in node.cli("node", "--tls-cert", live.path, "--tls-key", renewed.key, code=3)
assert "key cannot be read" in node.cli("node", "--tls-cert", live.path, "--tls-key", FOLDER / "none", code=3)
restart("--api", "0.0.0.0", "--tls-cert", live.path, "--tls-key", live.key)
assert node.network in remote()


def install(certificate):
    shutil.copy(certificate.path, live.path)
    shutil.copy(certificate.key, live.key)
    wait_for("the new certificate", lambda: node.status()["tls"]["fingerprint"] == certificate.fingerprint)


def served_fingerprint():
    with laptop.entered():
        return fingerprint_of(ssl.get_server_certificate((address, API_PORT)))


def advice():
    return " ".join(node.status()["advice"])


shutil.copy(renewed.path, live.path)
wait_for("the node to notice the wrong key", lambda: "another certificate" in advice())
assert served_fingerprint() == live.fingerprint and str(FOLDER) not in advice()
install(renewed)
assert served_fingerprint() == renewed.fingerprint and "certificate" not in advice()
assert node.network in remote()

install(Certificate("attacker", address))
assert "Earlier, an authority confirmed" in remote(3)
install(Certificate("other_host", "example.org", authority))
assert "mismatch" in remote(3, user="new")
install(Certificate("expired", address, authority, expired=True))
assert "expired" in remote(3, user="new") and "has expired" in advice()

restart("--api", "0.0.0.0", "--api-rate", 1)
with laptop.entered():
    wait_for("a refused handshake", lambda: any(failure_of(connect(address, API_PORT, own)) for _ in range(30)))
with server.entered():
    assert not failure_of(connect(address, API_PORT, own))
