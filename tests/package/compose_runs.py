"""Docker Compose accepts packaging/container/compose.yaml.  Its services of jotchain run in the image, with the
variables, volumes and commands of that file.  Debian's PostgreSQL and Prometheus take the place of their images."""
import atexit
import json
import os
import pathlib
import shutil
import subprocess
import urllib.request

import yaml

from containers import CONFIG, Container, create_host, create_volume
from harness import FOLDER, student, wait_for
from postgres import PASSWORD, Server
from releases.packages import ROOT, run

HERE = ROOT / "packaging/container"
(FOLDER / "empty").touch()
compose = [*(["docker-compose"] if shutil.which("docker-compose") else ["docker", "compose"]), "--env-file",
           FOLDER / "empty", "--file", HERE / "compose.yaml", "config"]
variables = {"PATH": os.environ["PATH"], "POSTGRES_PASSWORD": PASSWORD}
assert "Set a passphrase" in subprocess.run(compose, env=variables, capture_output=True, text=True, check=False).stderr
services = yaml.safe_load(run(*compose, env=variables | {"JOTCHAIN_PASSPHRASE": "a passphrase for tests"}))["services"]

# Debian's Caddy reads the Caddyfile with the variables of its service.  setup_server.py runs the same file.
with_https = yaml.safe_load(run(*compose[:-1], "--file", HERE / "compose.https.yaml", "config", env=variables | {
    "JOTCHAIN_PASSPHRASE": "a passphrase for tests", "JOTCHAIN_DOMAIN": "ledger.example.org"}))["services"]
assert with_https["one"]["environment"]["JOTCHAIN_API_ORIGIN"] == "https://ledger.example.org"
adapted = run("caddy", "adapt", "--config", HERE.parent / "Caddyfile",
              env=variables | with_https["caddy"]["environment"])
assert all(text in adapted for text in ('"host":["ledger.example.org"]', '"dial":"127.0.0.1:8001"', '"module":"acme"'))


def mounts_of(service):
    """Version 1 of Compose prints SOURCE:TARGET:MODE, and later ones print objects."""
    pairs = [volume.split(":")[:2] if isinstance(volume, str) else (volume["source"], volume["target"])
             for volume in service["volumes"]]
    return {target: pathlib.Path(source) if "/" in source else create_volume(source, target)
            for source, target in pairs}


containers = {
    name: Container(name, service["environment"], mounts_of(service), service.get("user", CONFIG["User"]))
    for name, service in services.items() if service["image"] == "jotchain:latest"}
for _ in range(2):  # Each `docker compose up` runs it.
    containers["setup"].run(*services["setup"]["entrypoint"])
del containers["setup"]

with create_host("postgres").entered():
    database = Server(listen_addresses="*")
user = services["postgres"]["environment"]["POSTGRES_USER"]
with (database.data / "pg_hba.conf").open("a") as file:
    print("host all all all scram-sha-256", file=file)
database.sql(f"CREATE USER {user} PASSWORD '{PASSWORD}'; CREATE DATABASE {user} OWNER {user}; SELECT pg_reload_conf()")

for name, container in containers.items():
    container.start(*services[name].get("command", ()))
for name, container in containers.items():
    container.wait_for("ready")
    container.run(*services[name]["healthcheck"]["test"][1:])
containers["two"].run("jotchain", "submit", student(1, "Zoë"), "--final")
wait_for("the private value", lambda: "Zoë" in containers["three"].run("jotchain", "state", "students", "S001"))
wait_for("the copy", lambda: database.sql("SELECT key FROM jotchain.records WHERE collection = 'students'",
                                          database.url_of(user)) == "S001")

# Two of the three witnesses suffice.
containers["one"].stop()
containers["two"].run("jotchain", "submit", student(2), "--final")
containers["one"].start()

(FOLDER / "prometheus").mkdir()
for target, source in mounts_of(services["prometheus"]).items():
    (FOLDER / "prometheus" / pathlib.Path(target).name).symlink_to(source)
with create_host("prometheus").entered(), open(FOLDER / "prometheus.log", "w") as log:
    prometheus = subprocess.Popen(["prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=prometheus",
                                   "--web.listen-address=127.0.0.1:9090"], cwd=FOLDER / "prometheus", stderr=log)
    atexit.register(prometheus.kill)

    def ask(path):
        assert prometheus.poll() is None
        try:
            return json.load(urllib.request.urlopen(f"http://127.0.0.1:9090/api/v1/{path}", timeout=120))["data"]
        except OSError:
            return {}
    wait_for("the scrapes", lambda: [one["health"] for one in ask("targets").get("activeTargets", ())] == ["up"] * 3)
    assert ask("rules")["groups"]
