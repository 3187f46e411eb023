"""`jotchain setup --domain` on machines with the real systemd, Caddy and restic, and with Pebble as the authority: from
a failed first run to the restore on another machine.  Each step needs those before it."""
import json
import os
import re
import shutil
import urllib.request

from machines import GATEWAY, HOME, ROOT_CERTIFICATE, Machine, fetch_https, open_https

from harness import jotchain, read_files, wait_for
from jotchain import Client
from key_limits import count_bits
from wallets import Key

DOMAIN = "ledger.example.org"
ORIGIN = f"https://{DOMAIN}"
OPTIONS = "--backup-to", "/mnt/backups", "--difficulty", "256", "--template", "membership"
os.environ["SSL_CERT_FILE"] = str(ROOT_CERTIFICATE)
admin = Key("alice")
server = Machine(DOMAIN, is_in_dns=False)
home = server.root / "var/lib/private/jotchain"


def call_setup(link: str, body: object = None) -> int:
    headers = {"Authorization": f"Bearer {link.rpartition('/')[2]}", "Content-Type": "application/json"}
    return fetch_https(f"{ORIGIN}/setup", None if body is None else json.dumps(body).encode(), headers)[0]


def sign_in() -> Client:
    client = Client(ORIGIN, timeout_seconds=300, retry_seconds=300)
    client.sign_in(admin)
    return client


def add_member(key: str) -> None:
    sign_in().submit_and_follow({"action": "create_member", "record": {"number": key, "name": "Zoë"}})


def check_refusals() -> None:
    command = "/root/jotchain", "setup", "--domain", DOMAIN
    before = read_files(server.root / "etc")
    assert "--domain takes a host name" in server.run(*command[:3], "a.org {", code=2)
    assert "Write api_port there" in server.run(*command, "--api-port", 9000, code=2)
    assert "Run it with sudo" in server.run("setpriv", "--reuid=65534", *command, code=2)
    assert "needs a running systemd" in jotchain(*command[1:], "--dry-run", code=2)  # the test has an empty /run
    assert "Write /etc/jotchain/Caddyfile" in server.run(*command, "--dry-run")
    assert "Pass --recovery-sheet" in server.run(*command, "--yes", code=2)
    answer = server.run(*command, "--recovery-sheet", "/root/unused", stdin="/var/backups\n/srv/backups\n\nn\n", code=1)
    assert "only below /mnt" in answer and "on the disk of the data" in answer and "Make no backups" in answer, answer
    assert read_files(server.root / "etc") == before and not list((server.root / "opt").iterdir())


def start_caddy_of_debian() -> None:
    shutil.copytree("/etc/caddy", server.root / "etc/caddy")
    server.run("systemd-sysusers", "--inline", "u caddy - - /tmp")
    server.run("systemctl", "enable", "--now", "caddy")


def check_link_endings() -> tuple[str, list[str]]:
    """Creates the network.  Returns the code of the sheet, and the secrets of all links."""
    assert not server.set_up(*OPTIONS, "--acme-seconds", 1, code=3)
    assert "Disable caddy.service" in server.output and "the DNS has it" in server.output
    assert "--acme internal" in server.output, server.output
    server.add_to_dns()
    first = server.set_up(*OPTIONS)
    (code,) = re.findall(r"Code +(\S+)", server.output)
    assert server.run("stat", "--format=%U", f"{HOME}/wallet.jwe", "/mnt/backups").split() == ["jotchain"] * 2
    assert call_setup(first) == 200 and call_setup(first + "x") == 401
    assert "The setup of this server is not finished." in server.cli("status", code=1)

    pending = json.loads((home / "setup.json").read_text())
    assert 3000 < pending["expires"] - (home / "setup.json").stat().st_mtime <= 3601
    (home / "setup.json").write_text(json.dumps(pending | {"expires": pending["expires"] - 3600}))
    server.run("systemctl", "restart", "jotchain")
    assert call_setup(first) == 401, "an hour later"
    (home / "setup.json").write_text(json.dumps(pending))
    server.run("systemctl", "restart", "jotchain")
    assert call_setup(first) == 200

    second = server.set_up(*OPTIONS)
    assert "Your recovery sheet stays valid" in server.output and "Code  " not in server.output
    assert call_setup(first) == 401, "after a rerun"
    request = {"name": "Club", "closed": True, "organisation": {"id": "club", "name": "The Club"},
               "token": admin.registration_request("Alice", organisation="club")}
    assert call_setup(second, request) == 200
    wait_for("the node", lambda: fetch_https(f"{ORIGIN}/readyz")[0] == 200)
    assert call_setup(second, request) in (401, 404) and not (home / "setup.json").exists(), "with a network"
    wallets = json.loads(server.cli("wallet", "list", "--json")).values()
    assert [count_bits(wallet["jwk"]) for wallet in wallets if "witness" in wallet["roles"]] == [3072]
    return code, [link.rpartition("/")[2] for link in (first, second)]


def check_proxy() -> None:
    """It names the client, and passes events at once and large uploads.  It logs no query."""
    bearer = {"Authorization": f"Bearer {sign_in().sign_in(admin)['access_token']}"}
    events = urllib.request.Request(f"{ORIGIN}/v1/events", headers=bearer)
    with open_https(ROOT_CERTIFICATE).open(events, timeout=300) as stream:
        add_member("M1")
        assert any(line.startswith(b"event:") for line in stream)
    content = os.urandom(20 << 20)
    status, answer = fetch_https(f"{ORIGIN}/v1/files", content, bearer | {"Content-Type": "application/octet-stream"})
    assert status == 201 and json.loads(answer)["size"] == len(content), answer
    fetch_https(f"{ORIGIN}/v1/logout", b"{}", bearer | {"Content-Type": "application/json",
                                                        "X-Forwarded-For": "192.0.2.99"})
    wait_for("the log", lambda: f"at {GATEWAY} has logged out" in server.journal())
    assert ":2019" not in server.run("ss", "-ltn"), "the admin endpoint of Caddy"
    server.run("systemctl", "stop", "jotchain")
    assert fetch_https(f"{ORIGIN}/v1/lists?search=a_search_term", headers={"File-Key": "a_file_key"})[0] == 502


def check_repair_and_timer() -> None:
    (server.root / "etc/jotchain/Caddyfile").unlink()
    assert not server.set_up() and "Sign in at" in server.output
    assert server.count_backups() == 1
    (home / "backup.run").unlink()  # makes the next one due
    server.set_timer("1s")
    server.power_off()
    server.boot()
    wait_for("the timer's backup", lambda: server.count_backups() == 2)
    assert len(json.loads(server.cli("backups", "list", "--json"))["backups"]) == 2
    wait_for("the status", lambda: "none has left" not in server.cli("status"))


def check_nothing_keeps(*secrets: str) -> None:
    texts = [server.journal().encode(), *read_files(server.root / "etc").values(), *read_files(home).values()]
    assert not [secret for secret in secrets if any(secret.encode() in text for text in texts)]


def check_restore(code: str) -> None:
    settings = (server.root / "etc/jotchain/jotchain.toml").read_text()
    server.power_off()
    bare = Machine(DOMAIN)
    command = "/root/jotchain", "setup", "--domain", DOMAIN, "--restore", "/mnt/backups"  # as on the sheet
    (bare.root / "root/code").write_text(code)
    output = bare.run(*command, "--code-file", "/root/code", stdin="yes\nyes\nno answer\nyes\n")
    assert "The backup is from 2" in output and "Sign in at" in output and "Attach" not in output, output
    assert (restored := (bare.root / "etc/jotchain/jotchain.toml").read_text()) == settings, restored
    wait_for("the node to vote", lambda: fetch_https(f"{ORIGIN}/readyz")[0] == 200)
    add_member("M2")
    assert "Zoë" in bare.cli("state", "members", "M1")
    assert bare.count_backups() >= 1


check_refusals()
start_caddy_of_debian()
server.set_timer("1d")
CODE, SECRETS = check_link_endings()
check_proxy()
with (server.root / "etc/jotchain/jotchain.toml").open("a") as file:
    print("api_rate = 300", file=file)
check_repair_and_timer()
check_nothing_keeps(CODE, *SECRETS, "a_search_term", "a_file_key")
check_restore(CODE)
