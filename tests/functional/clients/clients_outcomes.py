"""Both libraries decide the outcome of a transaction as the command does."""
import json

from harness import CLIENTS, TESTS
from jotchain.outcome import decide_outcome
from libraries import run

CASES = TESTS / "contracts/outcomes.json"
cases = json.loads(CASES.read_text())
expected = [case["outcome"] for case in cases]
assert [decide_outcome(case["transaction"]) for case in cases] == expected
printed = run("node", "--input-type=module", "-e", f"""import {{readFileSync}} from "node:fs";
import {{decideOutcome}} from "{CLIENTS}/js/src/outcome.js";
for (const one of JSON.parse(readFileSync("{CASES}"))) console.log(decideOutcome(one.transaction));""")
assert printed.split() == expected
