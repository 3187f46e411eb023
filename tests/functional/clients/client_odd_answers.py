"""Commands and libraries stop if a malicious node repeats its pages.  The same server has the schemas of dates."""
# Threat: repeated-pages
import itertools
import json

from harness import CLIENTS, TESTS, Node
import jotchain
from libraries import fails, run

from servers import QuietHandler, serve
DATES = json.loads((TESTS / "csv_cases.json").read_text())["date_fields"]
RECORD = {"key": "A", "value": 1, "height": 1}
PAGES = {"cursors": lambda n: {"records": [RECORD | {"key": str(n)}], "next": str(n % 3)},
         "copies": lambda n: {"records": [RECORD | {"value": n}], "next": str(n)},
         "nothing": lambda n: {"records": [], "next": str(n)}}
OTHER_ANSWER = {
    "height": 1, "blocks": [], "version": 1,
    "collections": [{"name": name, "count": 1, "protocol": False, "members": []} for name in PAGES],
    "params": {"type": "object", "additionalProperties": False, "required": [],
               "properties": {case["field"]: case["schema"] for case in DATES}}}


class Handler(QuietHandler):
    requests = itertools.count()

    def do_GET(self):
        page = PAGES.get(self.path.partition("?")[0].removeprefix("/v1/records/"))
        body = json.dumps(page(next(self.requests)) if page else OTHER_ANSWER).encode()
        self.reply_with_length(200, "application/json", body)


url, user = serve(Handler), Node("user")

for name, count in ("cursors", 4), ("copies", 1), ("nothing", 0):
    assert "repeats its pages" in user.cli("export", name, "--node", url, code=1)
    records = []
    fails(jotchain.VerificationError, records.extend, jotchain.Client(url).records(name))
    assert len(records) == count, records
    printed = run("node", "--input-type=module", "-e", f"""
        import {{Client}} from "{(CLIENTS / 'js/src/index.js').as_uri()}";
        let count = 0;
        try {{
          for await (const _ of new Client("{url}").records("{name}")) count++;
        }} catch (error) {{
          console.log(count + " " + error.message);
        }}""")
    assert printed.startswith(f"{count} The node repeats its pages"), printed

for case in DATES:
    error = user.cli("submit", "plan", f"{case['field']}=2004-02-31", "unknown=1", "--node", url, code=1)
    assert ("day that does not exist" if case["is_date"] else "no field unknown") in error, (case, error)
