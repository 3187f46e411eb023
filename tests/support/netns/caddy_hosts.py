"""Nodes that others reach only through Caddy, as https://NAME.test.  Import netns.nodes first."""
import subprocess

from certificates import Certificate
from harness import ENV, FOLDER
from netns.namespaces import Host, Switch, run, skip_without
from netns.nodes import PORT, HostedNode

INTERNET = Switch("203.0.113.0/24")
AUTHORITY = Certificate("authority")
HOSTS_FILE = FOLDER / "hosts"

ENV["SSL_CERT_FILE"] = str(AUTHORITY.path)
HOSTS_FILE.write_text("")
with skip_without("another /etc/hosts"):
    run(f"mount --bind {HOSTS_FILE} /etc/hosts")  # only in the mount namespace of the test


def add_host_name(host: Host, name: str) -> None:
    HOSTS_FILE.write_text(f"{HOSTS_FILE.read_text()}{host.line.address} {name}\n")


def start_behind_caddy(node: HostedNode, *options: object, directives: str = "", mine: bool = False) -> HostedNode:
    """Closes the port for peers."""
    name = f"{node.name}.test"
    site = Certificate(node.name, name, AUTHORITY)
    add_host_name(node.host, name)
    node.host.run("nft -f -", f"""
        add table ip firewall
        add chain ip firewall incoming {{ type filter hook input priority 0; }}
        add rule ip firewall incoming iif != lo tcp dport {PORT} drop\n""")
    (folder := FOLDER / f"caddy_{name}").mkdir()
    (folder / "Caddyfile").write_text(f"{{\nadmin off\nauto_https off\n}}\nhttps://{name} {{\n{directives}\n"
                                      f"tls {site.path} {site.key}\nreverse_proxy 127.0.0.1:8001\n}}\n")
    with node.host.entered():
        subprocess.Popen(["caddy", "run"], cwd=folder, env={"HOME": str(folder)}, stderr=subprocess.DEVNULL)
    node.start("--api-port", 8001, "--api-proxy", "--api-origin", f"https://{name}", "--api-origin",
               "http://127.0.0.1:8001", "--announce", f"{name}:{PORT}", *options, mine=mine)
    return node
