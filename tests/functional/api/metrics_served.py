"""/metrics follows the conventions of Prometheus and its reference, and its values agree with the status.  A metrics
token opens nothing else, survives restarts, and ends when it is revoked."""
# Threat: stolen-metrics-token, metrics-flood
import json
import re
import signal
import stat
import subprocess

from harness import TESTS, api_description, course, fetch, jotchain, read_files, student, wait_for, wait_until_idle
from signin import Wallet, call, create_network_with

alice = Wallet("alice")
node = create_network_with(alice)


def get(token, path="/metrics"):
    return fetch(node.api + path, headers={"Authorization": f"Bearer {token}"})


def scrape(token):
    """Returns the values by name and labels."""
    status, text = get(token)
    assert status == 200, text
    return {name: float(value) for name, value in re.findall(r"^([^#].*) (\S+)$", text.decode(), re.M)}


reference = (TESTS.parent / "docs/METRICS.md").read_text()
assert jotchain("metrics", "--reference") + "\n" == reference, "Run scripts/reference_pages.py."

# The commands need no running node, and only the hash is saved.
assert node.cli("metrics-token", "list") == "There are no metrics tokens."
token = node.cli("metrics-token", "create", "prometheus")
assert "already" in node.cli("metrics-token", "create", "prometheus", code=1)
assert "lower-case" in node.cli("metrics-token", "create", "../wallet.jwe", code=2)
assert "no metrics token" in node.cli("metrics-token", "revoke", "../wallet.jwe", code=1)
assert re.fullmatch(r"prometheus +created \d{4}-\d\d-\d\d \d\d:\d\d UTC", node.cli("metrics-token", "list"))
node.start("--alone", "--api-rate", 0)
other = json.loads(node.cli("metrics-token", "create", "other", "--json"))["token"]
assert stat.S_IMODE(node.home.stat().st_mode) == 0o700

node.cli("submit", student(1))
node.cli("submit", course(1))
wait_until_idle([node])
values, status = scrape(token), node.status()
assert values["jotchain_block_height"] == status["height"] == values["jotchain_blocks_total"] + 2
assert values["jotchain_final_height"] == status["finality"]["final"]["height"] > 0
assert values['jotchain_transactions_total{result="applied"}'] == 2 and values["jotchain_gas_used_total"] > 0
assert values['jotchain_http_requests_total{code="202",route="/v1/tokens"}'] == 2
assert values[f'jotchain_network_info{{network="{node.network}"}}'] == values["jotchain_voting"] == 1
assert values["jotchain_private_values"] == status["private"]["values"] > 0
assert 0 < values["process_open_fds"] < values["process_max_fds"] and values["process_resident_memory_bytes"] > 1 << 20

text = node.cli("metrics") + "\n"
check = subprocess.run(["promtool", "check", "metrics"], input=text, capture_output=True, text=True)
assert (check.returncode, check.stdout + check.stderr) == (0, ""), check
documented = dict(re.findall(r"^\| `(\w+)` \| (\w+) \|", reference, re.M))
for absent in ("rebuild_progress_ratio", "history_validated_height", "tls_certificate_expiry_timestamp_seconds",
               "outsider_failing", "outsider_height",  # outsiders_vouch.py reads these, webhook_failures.py the next
               "webhook_failing", "webhook_height", "webhook_deliveries_total", "webhook_failures_total",
               "mail_failing", "mail_sent_total", "mail_failures_total",  # daily_mail.py reads these
               "backup_timestamp_seconds",  # backups_restic.py reads this one
               "replication_height"):  # replicate_exactly_once.py reads this one
    del documented["jotchain_" + absent]
assert dict(re.findall(r"^# TYPE (\w+) (\w+)$", text, re.M)) == documented

# A client cannot choose the value of a label.
for number in range(20):
    assert fetch(f"{node.api}/invented{number}")[0] == fetch(f"{node.api}/v1/state/students/invented{number}")[0] == 404
values = scrape(token)
assert not any("invented" in name for name in values)
for route in "other", "/v1/state/{collection}/{key}":
    assert values[f'jotchain_http_requests_total{{code="404",route="{route}"}}'] == 20

# Nothing else opens /metrics, and the token opens nothing else.
assert fetch(node.api + "/metrics")[0] == 401
assert get(alice.log_in(node))[0] == 403
secret = token.rpartition("_")[2]
(node.home / "planted").write_bytes((node.home / "metrics_tokens/prometheus").read_bytes())
for wrong in token[:-1], token + "0", f"jotm_other_{secret}", f"jotm_../planted_{secret}", "jotm_", "jotm_prometheus":
    assert get(wrong)[0] == 401, wrong
published = node.api + "/published/students/all"  # It ignores all credentials.
assert fetch(published, headers={"Authorization": f"Bearer {other}"}) == fetch(published)
assert call(node, "/published/students/all", other, {})[0] == call(node, "/published/students/all", None, {})[0]
for_strangers = {(method, "/published/{table}/{view}") for method in ("GET", "POST")}
for_strangers.add(("GET", "/published/{table}/{view}/{picture}"))
assert fetch(published + "/1", headers={"Authorization": f"Bearer {other}"}) == fetch(published + "/1")
for path in "/check", "/check/{file}", "/.well-known/jwt-vc-issuer/check":
    for_strangers.add(("GET", path))
    url = node.api + path.replace("{file}", "site.json")
    assert fetch(url, headers={"Authorization": f"Bearer {other}"}) == fetch(url)
for method, path in api_description().operations.keys() - {("GET", "/metrics")} - for_strangers:
    def answer():
        status = call(node, re.sub(r"\{\w+\}", "1", path), other, {} if method == "POST" else None)[0]
        return status != 429 and status
    assert wait_for("the budget of the token", answer) == 403, path
assert not [path for path, content in read_files(node.home).items() if secret.encode() in content]

# Each token has its own budget.  Strangers with the same address cannot use it up.
node.kill(signal.SIGKILL)
node.start("--alone", "--api-rate", 1)
wait_for("the limit of the address", lambda: get("jotm_guess_0")[0] == 429)
wait_for("the limit of a token", lambda: any(get(other, "/v1/chain")[0] == 429 for _ in range(100)))
assert scrape(token)["jotchain_block_height"] >= status["height"]

node.kill(signal.SIGKILL)
node.start("--alone")
assert node.cli("metrics-token", "revoke", "prometheus") == "Revoked the metrics token prometheus."
assert (get(token)[0], get(other)[0]) == (401, 200)
assert node.cli("metrics-token", "create", "prometheus") != token and get(token)[0] == 401
(node.home / "metrics_tokens/other").write_text("damaged")
assert get(other)[0] == 401 and "damaged" in node.cli("metrics-token", "list")
assert [entry["name"] for entry in json.loads(node.cli("metrics-token", "list", "--json"))["tokens"]] == [
    "other", "prometheus"]
