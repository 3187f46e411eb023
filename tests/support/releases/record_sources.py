"""record_sources.py PROGRAM SOURCES RELEASE: adds the release's templates and the contracts in its documents to the
folder of record.py.  tests/modules/released_sources_test.cpp describes the lines."""
import hashlib
import json
import pathlib
import re
import subprocess
import sys

from archives import HERE
from harness import FOLDER, JOTCHAIN, jotchain

sources, release = pathlib.Path(sys.argv[2]).resolve(), sys.argv[3]
texts = {path.read_text(): path for path in sorted(sources.glob("contracts/**/*.jot"))}
for path in sorted(sources.glob("docs/*.md")):
    texts |= dict.fromkeys(re.findall(r"^```jot\n(.*?)^```", path.read_text(), re.MULTILINE | re.DOTALL), path)

file = FOLDER / "source.jot"
with open(HERE / release / "sources.jsonl", "w") as out:
    for source, path in texts.items():
        file.write_text(source)
        built = subprocess.run([JOTCHAIN, "contract", "build", file, "--json"], capture_output=True, check=False)
        if built.returncode or not (payloads := json.loads(built.stdout)):
            assert path.suffix == ".md", built  # a document can show a part of a source
            continue
        if passed := re.findall(r'^test (".*") \{', source, re.MULTILINE):
            jotchain("contract", "test", file)
        joined = "".join(json.dumps(payload, ensure_ascii=False, separators=(",", ":")) for payload in payloads)
        print(json.dumps({"file": str(path.relative_to(sources)), "passed": [*map(json.loads, passed)],
                          "sha256": hashlib.sha256(joined.encode()).hexdigest(), "source": source},
                         ensure_ascii=False, separators=(",", ":")), file=out)
