"""skopeo reads the image.  It runs without root and with one volume, and creates or joins a network from its
environment, also from that of a pod in Kubernetes."""
import json
import re
import ssl
import urllib.error
import urllib.request

from containers import ARCHIVE, CONFIG, LAYOUT, ROOT_FOLDER, Container, create_volume
from harness import FOLDER, course, student, wait_for
from releases.packages import run

START = CONFIG["Entrypoint"]
assert CONFIG["User"] == "65532:65532" and list(CONFIG["Volumes"]) == ["/data"]
assert json.loads(run("skopeo", "inspect", "--config", f"docker-archive:{ARCHIVE}"))["config"] == CONFIG
assert json.loads(run("skopeo", "inspect", f"oci:{LAYOUT}:latest"))["Os"] == "linux"
assert not [path for path in ROOT_FOLDER.rglob("*") if path.lstat().st_mode & 0o6000]
assert "Package: libc6" in (ROOT_FOLDER / "var/lib/dpkg/status.d/libc6").read_text()
assert ssl.create_default_context(cafile=ROOT_FOLDER / "etc/ssl/certs/ca-certificates.crt").get_ca_certs()

PASSPHRASE = {"JOTCHAIN_PASSPHRASE": "a passphrase for tests"}
empty = Container("empty", {})
assert "Common commands" in empty.run(*START, "--help") and "Wallets" in empty.run(*START, "help", "--all")
assert "(built in)" in empty.run("jotchain", "--version") and not list(ROOT_FOLDER.rglob("libtorrent*"))
assert "JOTCHAIN_CREATE" in empty.run(*START, code=2)
for variables, words in [({"JOTCHAIN_CREATE": "x"} | PASSPHRASE, "JOTCHAIN_TEMPLATE"),
                         ({"JOTCHAIN_CREATE": "x"} | PASSPHRASE, "\n  membership "),
                         ({"JOTCHAIN_CREATE": "x", "JOTCHAIN_TEMPLATE": "none"}, "JOTCHAIN_PASSPHRASE"),
                         ({"JOTCHAIN_CREATE": "x", "JOTCHAIN_JOIN": "y"}, "only one"),
                         ({"JOTCHAIN_CREATE": "x", "JOTCHAIN_CLOSED": "yes please"} | PASSPHRASE, "true or false")]:
    assert words in empty.run("env", *map("=".join, variables.items()), *START, code=2)
assert not list(empty.mounts["/data"].iterdir())
assert '"America/Coyhaique"' in Container("zoned", {"TZ": "America/Coyhaique"}).run("sh", "-c", (  # a zone of 2025
    "cd /data && printf 'Name,Begins\\nAda,2025-07-01 09:30\\n' >visits.csv && "
    "jotchain contract new --from visits.csv --yes >/dev/null && cat visits.jot"))
assert "Give the volume" in Container("foreign", {}, {"/data": create_volume("foreign", "/none")}).run(*START, code=2)

# These are the variables for the services jotchain and jotchain-api.
POD = {"JOTCHAIN_API_PORT": "tcp://10.0.0.8:8001",
       "JOTCHAIN_PORT": "tcp://10.0.0.7:8001", "JOTCHAIN_PORT_8001_TCP": "tcp://10.0.0.7:8001",
       "JOTCHAIN_PORT_8001_TCP_PORT": "8001", "JOTCHAIN_SERVICE_HOST": "10.0.0.7", "JOTCHAIN_SERVICE_PORT": "8001"}
NAME = "$(reboot) & 'Co'"
(FOLDER / "secret").write_text("a passphrase in a file\n")
first = Container("jotchain", POD | {"JOTCHAIN_CREATE": NAME, "JOTCHAIN_PASSPHRASE_FILE": "/run/secret",
                                     "JOTCHAIN_TEMPLATE": "faculty", "JOTCHAIN_CLOSED": "false"},
                  {"/data": create_volume("first"), "/run/secret": FOLDER / "secret"})
first.start()
ready = first.wait_for("ready")
assert (ready["swarm"], ready["api"]) == (6881, 8001) and NAME in first.run("jotchain", "network", "show")
first.run("jotchain", "config", "check")
assert not re.search("recovery|a passphrase in", first.log.read_text(), re.I)
assert {path.stat().st_uid for path in first.mounts["/data"].rglob("*")
        if path.parent.name != "private_index"} == {65532}
first.run("jotchain", "submit", course(1), "--final", "--passphrase-file", "/run/secret")

reader = Container("reader", {"JOTCHAIN_JOIN": first.run("jotchain", "network", "link")})
reader.start()
assert reader.wait_for("ready")["network"] == ready["network"]
wait_for("the record", lambda: '"courses":1' in reader.run("jotchain", "state"))


def status_of(path):
    try:
        with reader.host.entered():
            unverified = ssl._create_unverified_context()  # as the probes of Kubernetes
            return urllib.request.urlopen(f"https://jotchain:8001{path}", context=unverified).status
    except urllib.error.HTTPError as error:
        return error.code


assert [status_of(path) for path in ("/healthz", "/readyz", "/v1/status")] == [200, 200, 403]
for container in first, reader:
    container.stop()
    container.start()
    assert container.wait_for("ready")["network"] == ready["network"]
first.run("jotchain", "submit", student(1), "--passphrase-file", "/run/secret")
wait_for("the record", lambda: '"students":1' in reader.run("jotchain", "state"))

# By default, a network is closed.  A node that waits for its admission survives a restart.
founder = Container("founder", PASSPHRASE | {"JOTCHAIN_CREATE": "labs", "JOTCHAIN_TEMPLATE": "calibration",
                                             "JOTCHAIN_OWNER": "alpha=Alpha Labs"})
founder.start()
link = founder.wait_for("ready")["magnet"]
assert "Alpha Labs" in founder.run("jotchain", "organisation", "list")
reader.stop()
assert "different network" in reader.run("env", f"JOTCHAIN_JOIN={link}", *START, code=3)
stranger = Container("stranger", {}, reader.mounts, "1000:1000")
assert "Give the volume" in stranger.run(*START, code=2)
member = Container("member", {"JOTCHAIN_JOIN": link, "JOTCHAIN_NAME": "Beta Labs"})
assert "need a wallet" in member.run(*START, code=2)
member.environment |= PASSPHRASE
member.start()
wait_for("the request", lambda: "Beta Labs" in founder.run("jotchain", "admit"))
member.stop()
member.start()
code = json.loads(founder.run("jotchain", "admit", "--json"))["join_requests"][0]["code"]
founder.run("jotchain", "admit", code)
member.wait_for("ready")
wait_for("the ledger", lambda: "Alpha Labs" in member.run("jotchain", "organisation", "list"))
