"""Servers of sites.py whose port for peers is closed.  Alpha has the defaults, Beta the nginx of the manual, and Gamma
only a proxy that wants a password and inspects TLS.  Nobody can connect to Gamma and Delta."""
import atexit
import os
import re
import socket
import subprocess

from machines import NETWORK, ROOT_CERTIFICATE, Machine

from attached import CONTRACT
from certificates import Certificate
from harness import FOLDER, TESTS, wait_for
from jotchain import Client
from netns.namespaces import Host
from sites import administer, close_ports, found, invite, join, read, start_joining
from wallets import Key

AUTHORITY = Certificate("authority")
PROXY_HOST = Host(NETWORK)
PROXY_FOLDER, PROXY_ADDRESS, PROXY_PORT = FOLDER / "mitmproxy", PROXY_HOST.line.address, 3128
os.environ["SSL_CERT_FILE"] = str(ROOT_CERTIFICATE)


def trust(certificate: str) -> None:
    ROOT_CERTIFICATE.write_text(ROOT_CERTIFICATE.read_text() + certificate)


trust(AUTHORITY.path.read_text())


def boot(name: str, closed_ports: str = "6881") -> Machine:
    server = Machine(f"{name}.example.org")
    (server.root / "etc/ssl/certs/ca-certificates.crt").write_text(ROOT_CERTIFICATE.read_text())
    close_ports(server, closed_ports)
    return server


def start_proxy() -> subprocess.Popen[bytes]:
    with PROXY_HOST.entered(), open(FOLDER / "mitmproxy.log", "a") as log:
        proxy = subprocess.Popen(
            ["mitmdump", f"--listen-port={PROXY_PORT}", "--proxyauth=gamma:p@ss",
             f"--set=confdir={PROXY_FOLDER}", "--set=block_global=false", "--set=flow_detail=0",
             f"--set=ssl_verify_upstream_trusted_ca={ROOT_CERTIFICATE}"], stdout=log, stderr=log)
    atexit.register(proxy.kill)

    def listens() -> bool:
        assert proxy.poll() is None
        with socket.socket() as probe:
            return probe.connect_ex((PROXY_ADDRESS, PROXY_PORT)) == 0
    wait_for("the proxy", listens)
    return proxy


def join_behind_nginx(inviter: Machine) -> Machine:
    server = boot("beta")
    site = Certificate("beta", server.domain, AUTHORITY)
    (server.root / "root/fullchain.pem").write_text(site.path.read_text())
    (server.root / "root/privkey.pem").write_text(site.key.read_text())
    block = re.findall(r"```nginx\n(server .*?)```", (TESTS.parent / "docs/INSTALLING.md").read_text(), re.S)[0]
    block = re.sub(r"/etc/letsencrypt/live/[^/]+", "/root", block).replace("ledger.example.org", server.domain)
    (server.root / "root/nginx.conf").write_text(f"user root; events {{}} http {{ {block} }}")
    server.run("mkdir", "-p", "/var/lib/nginx", "/var/log/nginx")
    server.run("systemd-run", "--service-type=forking", "nginx", "-c", "/root/nginx.conf")
    return join(server, inviter, start_joining(server, inviter, https=("--no-caddy",)))


def join_through_proxy(inviter: Machine) -> Machine:
    server = boot("gamma", "1-65535")
    server.host.run("nft -f -", f"""
        add chain inet router outgoing {{ type filter hook output priority 0; }}
        add rule inet router outgoing ct state established,related accept
        add rule inet router outgoing ip daddr {PROXY_ADDRESS} tcp dport {PROXY_PORT} accept
        add rule inet router outgoing oif != lo reject\n""")
    (server.root / "etc/ssl/office.pem").write_text((PROXY_FOLDER / "mitmproxy-ca-cert.pem").read_text())

    def name_proxy(password: str) -> None:
        (server.root / "etc/default/jotchain").write_text(
            f"https_proxy=http://gamma:{password}@{PROXY_ADDRESS}:{PROXY_PORT}\nSSL_CERT_FILE=/etc/ssl/office.pem\n")

    server.set_up("--join", invite(inviter), https=("--acme", "internal"), code=3)
    assert f"must allow outgoing HTTPS to https://{inviter.domain}" in server.output, server.output
    assert not (server.root / "etc/jotchain").exists()
    name_proxy("wrong")
    server.set_up("--join", invite(inviter), https=("--acme", "internal"), code=3)
    assert "407" in server.output and "wrong" not in server.output, server.output
    name_proxy("p%40ss")
    link = start_joining(server, inviter, https=("--acme", "internal"))
    trust(server.run("cat", re.findall(r"this root certificate:\s+(\S+)", server.output)[0]))
    return join(server, inviter, link)


def found_with_papers() -> Machine:
    alpha = found(boot("alpha"))
    (alpha.root / "root/papers.jot").write_text(CONTRACT)
    administer(alpha, "contract", "register", "/root/papers.jot")
    return alpha


def wait_for_ways(server: Machine, **ways: str | None) -> None:
    wanted = {(f"{name.title()} node", way) for name, way in ways.items()}
    wait_for(f"{server.domain} to have {ways}",
             lambda: {(site["name"], site.get("way")) for site in read(server, "/v1/sites")["sites"]} >= wanted)


def let_read(admins_server: Machine, *names: str) -> None:
    """Lets Alice and these nodes read the private values."""
    administer(admins_server, "organisation", "grant", "alpha", "--give", "reads_papers")
    administer(admins_server, "roles", "Alice", "--give", "reads_papers")
    for name in names:
        administer(admins_server, "roles", f"{name.title()} node", "--give", "reads_papers")


def sign_in(server: Machine) -> Client:
    client = Client(f"https://{server.domain}", timeout_seconds=300, retry_seconds=300)
    client.sign_in(Key("alice"))
    return client


def pass_file(key: str, sender: Machine, receiver: Machine, size: int) -> None:
    """Writes a record with a private file on one server, and reads both on the other."""
    (FOLDER / "sent").write_bytes(content := os.urandom(size))
    writer, reader = sign_in(sender), sign_in(receiver)
    record = {"id": key, "report": writer.upload(FOLDER / "sent", private=True)}
    writer.submit_and_follow({"action": "create_paper", "record": record}, accept_new_readers=True)
    value = wait_for("the private value", lambda: (found := reader.record("papers", key, private=True)) and
                     "'key'" in str(found) and found["report"])
    reader.download(value, FOLDER / "received", replace=True)
    assert (FOLDER / "received").read_bytes() == content
