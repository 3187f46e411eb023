"""The command and both libraries as programs that use one wallet."""
import json
import subprocess
import sys

from harness import CLIENTS, ENV, JOTCHAIN

PYTHON = """
import json, sys, jotchain
from cryptography.hazmat.primitives.serialization import load_pem_private_key
task = json.loads(sys.argv[1])
wallet = jotchain.Wallet(load_pem_private_key(open(task["pem"], "rb").read(), None))
client = jotchain.Client(task["url"], timeout_seconds=300)
if "action" in task:
    options = {"idempotency_key": task["key"]} if "key" in task else {}
    print(json.dumps(client.submit(task["action"], wallet=wallet, **options)))
else:
    client.sign_in(wallet)
    if "record" in task:
        print(json.dumps(client.record("students", task["record"], private=True)))
    else:
        for row in client.records("students", private=True, sort=task["sort"], limit=1000):
            print(json.dumps(row["key"]))
"""
JAVASCRIPT = f"""
import {{createPrivateKey}} from "node:crypto";
import {{readFileSync}} from "node:fs";
import {{Client, importWallet}} from "{(CLIENTS / 'js/src/node.js').as_uri()}";
const {{url, pem, action, key, record, sort}} = JSON.parse(process.argv[1]);
const {{now}} = Date;  // skip_time.c does not reach this clock.
Date.now = () => now() + 1000 * (process.env.CLOCK_AHEAD ?? 0);
const wallet = await importWallet(createPrivateKey(readFileSync(pem)).export({{format: "jwk"}}));
const client = new Client(url, {{timeoutSeconds: 300}});
const print = (value) => console.log(JSON.stringify(value ?? null));
if (action) print(await wallet.submit(client, [action], {{idempotencyKey: key}}));
else await client.signIn(wallet);
if (record) print(await client.record("students", record, {{private: true}}));
if (sort) for await (const row of client.records("students", {{private: true, sort, limit: 1000}})) print(row.key);
"""


class Caller:
    """`home` contains the key of `wallet`, for the command."""

    def __init__(self, name, wallet, home):
        self.name, self.wallet, self.home = name, wallet, home

    def start(self, url, env=ENV, **task):
        """The task is `action` with an optional `key`, or a `record` of students, or all students with `sort`."""
        text = json.dumps({"url": url, "pem": str(self.wallet.file), **task})
        command = {"python": [sys.executable, "-c", PYTHON, text],
                   "js": ["node", "--input-type=module", "-e", JAVASCRIPT, text],
                   "command": [JOTCHAIN, *self.arguments(**task), "--node", url, "--home", self.home]}[self.name]
        env = {name: value for name, value in env.items() if name != "XDG_STATE_HOME"}
        return subprocess.Popen(command, env=env | {"PYTHONPATH": str(CLIENTS / "python")}, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    @staticmethod
    def arguments(action=None, key=None, record=None, sort=None):
        if action:
            keys = [] if key is None else ["--idempotency-key", key]
            return ["submit", json.dumps(action), "--no-wait", "--json", *keys]
        return ["state", "students", *([record] if record else [f"--sort={sort}"])]

    def run(self, url, fails=False, **task):
        return finish(self.start(url, **task), fails)


def finish(process, fails=False):
    """Returns stdout, or stderr if the process must fail."""
    output, errors = process.communicate(timeout=600)
    assert bool(process.returncode) == fails, (process.args[0], process.returncode, output, errors)
    return errors if fails else output


def create_callers(wallet, home):
    """Imports the key into the data directory `home`, and returns the three callers."""
    home.cli("wallet", "import", wallet.file)
    return [Caller(name, wallet, home.home) for name in ("command", "python", "js")]
