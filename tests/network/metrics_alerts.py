"""A real Prometheus scrapes two nodes by host name, with the configuration of docs/OPERATIONS.md.  Each query of the
dashboard returns data.  Each alert is silent while the nodes are healthy, and fires when its cause is produced.
The test shortens only the durations in the rules."""
import atexit
import json
import os
import re
import shutil
import signal
import subprocess
import textwrap
import time
import urllib.parse
import urllib.request

from netns import nodes  # moves this test into its own namespaces
from harness import (FOLDER, TESTS, clock_ahead, preloading, course, create_network, jotchain, wait_for, wait_for_peers,
                     wait_until_idle)
from netns.namespaces import run

MIB = 1 << 20
RULES = TESTS.parent / "packaging/jotchain.rules.yml"
WITNESS, MINER = "witness.example.org:8001", "miner.example.org:8002"
fired = set()


def ask(path, **parameters):
    url = f"http://127.0.0.1:9090/api/v1/{path}?{urllib.parse.urlencode(parameters)}"
    with urllib.request.urlopen(url, timeout=120) as response:
        return json.load(response)["data"]


def is_scraping():
    assert prometheus.poll() is None, (FOLDER / "prometheus.log").read_text()
    try:
        return [target["health"] for target in ask("targets")["activeTargets"]] == ["up", "up"]
    except OSError:
        return False


def firing():
    time.sleep(0.3)
    return {(alert["labels"]["alertname"], alert["labels"]["instance"]): alert["annotations"]["summary"]
            for alert in ask("alerts")["alerts"] if alert["state"] == "firing"}


def expect_alert(name, instance, meanwhile=lambda: None):
    summary = wait_for(name, lambda: (meanwhile(), firing())[1].get((name, instance)))
    assert instance in summary and "error" not in summary, summary
    print(f"{name}: {summary}")
    fired.add(name)


def expect_no_alerts():
    wait_for("all alerts to end", lambda: not firing())


def make_certificate(name, days):
    run(f"openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days {days} -subj /CN={name} "
        f"-addext subjectAltName=DNS:miner.example.org -keyout {FOLDER}/{name}.key -out {FOLDER}/{name}.crt")
    return (FOLDER / f"{name}.crt").read_text()


def scrape_config(node, instance, certificates):
    """Returns the entry of the guide for this node."""
    (FOLDER / f"{node.name}.metrics").write_text(node.cli("metrics-token", "create", "prometheus") + "\n")
    (FOLDER / f"{node.name}.crt").write_text(certificates)
    return (entry.replace("ledger.example.org:8001", instance).replace("job_name: ledger", f"job_name: {node.name}")
            .replace("/etc/prometheus/ledger", f"{FOLDER}/{node.name}").replace(".token", ".metrics"))


def fill_disk(size):
    with open(witness.home / "ballast", "ab") as file:
        file.write(bytes(size))


def start_miner():
    miner.start(*OPTIONS, "--api-port", 8002, "--api-name", "miner.example.org", "--tls-cert", FOLDER / "valid.crt",
                "--tls-key", FOLDER / "valid.key", link=witness.magnet,
                environment={**preloading("skip_time"), "SKIPPED_SECONDS": str(skipped)})


assert "SUCCESS" in run(f"promtool check rules --lint-fatal {RULES}")
alerts = set(re.findall(r"- alert: (\w+)", RULES.read_text()))
assert alerts == set(re.findall(r"^\| `(Jotchain\w+)`", (TESTS.parent / "docs/OPERATIONS.md").read_text(), re.M))
(FOLDER / "rules.yml").write_text(re.sub(r"\[\d+[mh]\]", "[3s]", re.sub(r"for: \d+[mh]", "for: 1s", RULES.read_text())))

(FOLDER / "hosts").write_text("127.0.0.1 localhost witness.example.org miner.example.org\n")
run(f"mount --bind {FOLDER}/hosts /etc/hosts")
for disk in FOLDER / "peer1", FOLDER / "peer2":  # other programs must not change the free space
    disk.mkdir()
    run(f"mount -t tmpfs -o size=64m,mode=700 none {disk}")
    atexit.register(run, f"umount --lazy {disk}")
witness, miner = create_network("monitored", 2, "--interval", 1)
skipped = FOLDER / "skipped_seconds"
authorities = make_certificate("expiring", 2) + make_certificate("valid", 90)
OPTIONS = ("--api", "0.0.0.0", "--disk-reserve", 8)
witness.start(*OPTIONS, "--api-port", 8001, "--api-name", "witness.example.org")
start_miner()

guide = textwrap.dedent(re.search(r"```yaml\n(.*?) *```", (TESTS.parent / "docs/OPERATIONS.md").read_text(), re.S)[1])
head, heading, entry = guide.partition("scrape_configs:\n")
(FOLDER / "prometheus.yml").write_text(
    "global: {scrape_interval: 1s, evaluation_interval: 1s}\n"
    + head.replace("/usr/share/jotchain/jotchain.rules.yml", f"{FOLDER}/rules.yml") + heading
    + scrape_config(witness, WITNESS, (witness.home / "tls.crt").read_text()) + scrape_config(miner, MINER, authorities))
prometheus = subprocess.Popen(["prometheus", f"--config.file={FOLDER}/prometheus.yml", f"--storage.tsdb.path={FOLDER}/tsdb",
                               "--web.listen-address=127.0.0.1:9090"], stderr=open(FOLDER / "prometheus.log", "w"))
atexit.register(prometheus.kill)
wait_for_peers(witness, miner)
witness.cli("submit", course(1))
wait_until_idle([witness, miner])
wait_for("Prometheus to scrape both nodes", is_scraping)

dashboard = json.loads((TESTS.parent / "packaging/jotchain.dashboard.json").read_text())
selector, label = re.fullmatch(r"label_values\((.*), (\w+)\)", dashboard["templating"]["list"][1]["query"]).groups()
instances = wait_for("the instances", lambda: len(found := ask(f"label/{label}/values", **{"match[]": selector})) == 2 and found)
queries = [target["expr"] for panel in dashboard["panels"] if panel["type"] != "row" for target in panel["targets"]]
assert len(queries) > 20
for query in queries:
    query = query.replace("$instance", "|".join(instances)).replace("$__rate_interval", "1m")
    wait_for(query, lambda: any(series["value"][1] != "NaN" for series in ask("query", query=query)["result"]))
expect_no_alerts()

# The only witness runs out of disk space.  It neither votes nor takes blocks, while the other node mines.
expect_alert("JotchainDiskFillsUp", WITNESS, lambda: fill_disk(32 * 1024))
fill_disk(shutil.disk_usage(witness.home).free - 4 * MIB)
expect_alert("JotchainDiskLow", WITNESS)
miner.cli("submit", course(2), "--no-wait")
expect_alert("JotchainFinalityStalled", MINER)
expect_alert("JotchainBehind", WITNESS)
(witness.home / "ballast").unlink()
wait_until_idle([witness, miner])
expect_no_alerts()

witness.cli("webhook", "add", "erp", "http://127.0.0.1:9000/", "--after", "start")  # Nothing listens there.
expect_alert("JotchainWebhookFails", WITNESS)

jotchain("backup", FOLDER / "copied", "--home", witness.home, env=clock_ahead(-8 * 86_400))
witness.cli("backups", "confirm", FOLDER / "copied")
expect_alert("JotchainBackupFails", WITNESS)

for suffix in "key", "crt":
    os.replace(FOLDER / f"expiring.{suffix}", FOLDER / f"valid.{suffix}")
skipped.write_bytes(bytes(120))
expect_alert("JotchainCertificateExpires", MINER)
expect_alert("JotchainClockWrong", MINER)

# Without peers, the remaining node does not mine.
miner.kill(signal.SIGKILL)
expect_alert("JotchainDown", MINER)
expect_alert("JotchainNoPeers", WITNESS)
witness.cli("submit", course(3), "--no-wait")
expect_alert("JotchainTransactionsWaiting", WITNESS)
expect_alert("JotchainLeaderFails", WITNESS)

# The loop thread reads the certificate when its file changes.  A pipe blocks it, as a disk does that has stopped.
os.mkfifo(witness.home / "pipe")
os.replace(witness.home / "pipe", witness.home / "tls.crt")
expect_alert("JotchainLoopStuck", WITNESS)
witness.cli("metrics-token", "revoke", "prometheus")
expect_alert("JotchainDown", WITNESS)
wait_for("the reason", lambda: any("401" in target["lastError"] for target in ask("targets")["activeTargets"]))

witness.kill()
start_miner()
wait_for("the table of sites", lambda: miner.get("/v1/sites", signed_in=True)["sites"])
skipped.write_bytes(bytes(240))
expect_alert("JotchainWitnessAbsent", MINER)

assert fired == alerts, f"Produce the causes of these alerts: {alerts - fired}"
