"""Runs the script of web/verify.html with Node.js, as a browser does when somebody drops a proof on the page."""
import functools
import json
import re
import subprocess

from harness import ENV, FOLDER, TESTS

# Answers each line of its input with one line.  Any exception but a VerificationError ends the process.
RUN = """
require("readline").createInterface({input: process.stdin}).on("line", (line) => {
  const [file, known, {earlier, authority}] = JSON.parse(line);
  const read = (path) => path ? require("fs").readFileSync(path) : undefined;
  (file.endsWith(".zip")
    ? verifyStatement(new Blob([read(file)]), readKnownBlock(known),
      {earlier: earlier && new Blob([read(earlier)]), authorities: read(authority)}).then(({report}) => report)
    : verifyProof(read(file).toString(), readKnownBlock(known)))
    .then((proven) => console.log(JSON.stringify(proven)), (error) => {
      if (!(error instanceof VerificationError)) throw error;
      console.log(JSON.stringify(error.message));
    });
});
"""


@functools.cache
def start_page(sources=TESTS.parent):
    page = (sources / "web/verify.html").read_text()
    file = FOLDER / f"verify_page_{sources.name}.cjs"
    (script,) = re.findall(r"<script>(.*?)</script>", page, re.S)
    file.write_text(script + RUN)
    return subprocess.Popen(["node", file], env=ENV, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)


def verify_in_page(file, known, sources=TESTS.parent, **options):
    """`known` is the network id or HEIGHT.ID.  Returns what the proof shows, or the reason as a text if the page
    refuses it.  For a statement, it returns the report, and the options are the files `earlier` and `authority`."""
    process = start_page(sources)
    files = {name: str(path) for name, path in options.items() if path}
    print(json.dumps([str(file), known, files]), file=process.stdin, flush=True)
    answer = process.stdout.readline()
    assert answer, "the script of the page has failed"
    return json.loads(answer)
