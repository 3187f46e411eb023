"""The records of a closed network leave the machine only with TLS, unless the operator says otherwise.  192.0.2.1 is an
address of the test's own namespace that is not loopback."""
from netns import nodes  # noqa: F401 (moves the test into its own namespaces)

# isort: split
import os
import shutil

from certificates import Certificate
from harness import Node, wait_for
from netns.namespaces import run, skip_without
from postgres import AS_OWNER, PASSWORD, Server, make_folder, start_replicate, wait_for_event
from receivers import Receiver

ADDRESS = "192.0.2.1"
URL = f"postgresql://owner:{PASSWORD}@{ADDRESS}/postgres"
run(f"ip address add {ADDRESS}/32 dev lo")
with skip_without("a second user"):
    database = Server(listen_addresses=f"{ADDRESS},127.0.0.1", fsync="off")
with (database.data / "pg_hba.conf").open("a") as file:
    print("host all all all scram-sha-256", file=file)
database.sql("SELECT pg_reload_conf()")
copy = Node("copy")
founder = Node("founder").create_network("club", *copy.new_wallet("secretary"), template="membership", closed=True)
founder.start("--alone")


def add_member(number):
    founder.cli("submit", "--final", "create_member", f"number={number}", "name=Ada", "joined=2020-01-01")


def count_members():
    return int(database.sql("SELECT count(*) FROM jotchain.records WHERE collection = 'members'"))


def check_copied(url, count):
    add_member(f"M{count}")
    start_replicate(copy, url, founder.magnet)
    wait_for("the copy", lambda: count_members() == count)
    wait_for_event(copy, "following")
    copy.kill()


add_member("M1")
assert "has no TLS" in copy.cli("replicate", "--to", URL, "--port", -1, founder.magnet, code=3)
assert database.sql("SELECT count(*) FROM jotchain.records") == "0"
check_copied(URL.replace(ADDRESS, "127.0.0.1"), 2)
check_copied(URL + "?sslmode=disable", 3)
assert "has no TLS" in founder.cli("replicate", "--to", URL, "--check", code=1)

certificate, folder = Certificate("database", "database.example"), make_folder()
for path in certificate.path, certificate.key:
    owned = shutil.copy(path, folder)
    os.chmod(owned, 0o600)
    if AS_OWNER:
        os.chown(owned, AS_OWNER["user"], AS_OWNER["group"])
database.kill()
database.settings |= {"ssl": "on", "ssl_cert_file": folder / "database.crt", "ssl_key_file": folder / "database.key"}
database.start()
check_copied(URL, 4)
founder.cli("replicate", "--to", URL, "--check")

# The file of a webhook does not say that its address was allowed, so this one is like that of any release.
receiver = Receiver((ADDRESS, 0))
assert "--allow-http" in founder.cli("webhook", "add", "erp", receiver.url, code=1)
founder.cli("webhook", "add", "erp", receiver.url, "--allow-http")
add_member("M5")
receiver.wait_for("M5")
