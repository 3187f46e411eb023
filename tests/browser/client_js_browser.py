"""The library for JavaScript runs in Chromium without a bundler.  It creates a wallet file that the command opens, and
no script can export the key with which it signs."""
# Threat: key-theft
import json
import re

from browser.devtools import Browser, Tab
from harness import CLIENTS, ENV, Node, cache_passphrase_keys, create_network, student

cache_passphrase_keys()

node = create_network("browser", 1, "--interval", 1)[0].start("--alone")
tab = Tab(Browser())
tab.call("Page.setBypassCSP", enabled=True)
tab.open(node.api + "/healthz")  # A node accepts requests only from its own origin.
tab.wait("the page", "location.pathname === '/healthz' && document.readyState === 'complete'")
addresses = {}


def load(name):
    """Gives a module to the browser, after those that it imports.  Returns its address."""
    if name not in addresses:
        source = re.sub(r'"\./(\w+\.js)";', lambda found: f'"{load(found[1])}";',
                        (CLIENTS / "js/src" / name).read_text())
        addresses[name] = tab.run(f"URL.createObjectURL(new Blob([{json.dumps(source)}], {{type: 'text/javascript'}}))")
    return addresses[name]


SCRIPT = """async (library, walletFile, passphrase, network, action) => {
  const jot = await import(library);
  const sign = crypto.subtle.sign.bind(crypto.subtle), keys = new Set();
  crypto.subtle.sign = (algorithm, key, data) => keys.add(key) && sign(algorithm, key, data);
  const client = new jot.Client(location.origin, {timeoutSeconds: 300});
  await client.signIn(await jot.openWallet(walletFile, passphrase));
  const onState = (state) => state === "open" && client.submit(action);
  for await (const {transaction} of jot.watchEvents(client, {collection: "students", onState})) {
    await client.follow(transaction);
    break;
  }
  const {wallet, file} = await jot.createWallet(passphrase);
  const proof = await jot.createProof(client, wallet, {records: ["students/S001"], disclose: ["name"]});
  const {records} = await jot.verifyProof(proof, {network});
  return {file, id: wallet.keyId, name: records[0].value.name, extractable: [...keys].map((key) => key.extractable)};
}"""
arguments = [load("index.js"), (node.home / "wallet.jwe").read_text(), ENV["JOTCHAIN_PASSPHRASE"], node.network,
             json.loads(student(1, "Zoë"))]
tab.run(f"void ({SCRIPT})(...{json.dumps(arguments)}).catch((error) => ({{error: error.stack}}))"
        ".then((result) => window.result = result)")
result = tab.wait("the script", "window.result")
assert (result.get("name"), result.get("extractable")) == ("Zoë", [False, False]), result

newcomer = Node("newcomer")
newcomer.home.mkdir(0o700)
(newcomer.home / "wallet.jwe").touch(0o600)
(newcomer.home / "wallet.jwe").write_text(result["file"])
assert result["id"] in newcomer.cli("wallet", "show")
