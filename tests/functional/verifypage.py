"""Runs the script of web/verify.html with Node.js, as a browser does when somebody drops a proof on the page."""
import json
import re
import subprocess

from harness import ENV, FOLDER, TESTS

RUN = """
const [file, known] = process.argv.slice(2);
verifyProof(require("fs").readFileSync(file, "utf8"), readKnownBlock(known))
  .then((proven) => console.log(JSON.stringify(proven)), (error) => {
    if (!(error instanceof ProofError)) throw error;
    console.log(JSON.stringify(error.message));
  });
"""
SCRIPT = FOLDER / "verify_page.cjs"


def verify_in_page(file, known):
    """`known` is the network id or HEIGHT.ID.  Returns what the proof shows, or the reason as a text if the page
    refuses it."""
    page = (TESTS.parent / "web/verify.html").read_text()
    (script,) = re.findall(r"<script>(.*?)</script>", page, re.S)
    # Node.js 18 has WebCrypto only in a module.
    SCRIPT.write_text('globalThis.crypto ??= require("crypto").webcrypto;\n' + script + RUN)
    result = subprocess.run(["node", SCRIPT, file, known], env=ENV, timeout=60, capture_output=True, text=True)
    assert result.returncode == 0, result
    return json.loads(result.stdout)
