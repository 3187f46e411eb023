"""`jotchain dev --sample` begins with a small faculty, and the exports of docs/IMPORT.md work with it."""
import os
import re

from harness import ENV, FOLDER, TESTS, jotchain, start_dev
from sheets import Sheet, parse

HOME = FOLDER / "dev"
os.chdir(FOLDER)
# The sample data must not go to the node that the environment names.
dev = start_dev("--sample", "--home", HOME, "--wallet", "bob", env={**ENV, "JOTCHAIN_NODE": "http://127.0.0.1:1"})


def export(*arguments):
    return parse(jotchain("export", *arguments, "--home", HOME))


students = export("students")
assert len({student["name"] for student in students}) == 40 and all(student["born"] for student in students)
assert [len(export(name)) for name in ("courses", "results")] == [8, 127]
assert len(export("proposals")) == 1
for command in re.findall(r"\| `jotchain export (.*)` \|", (TESTS.parent / "docs/IMPORT.md").read_text()):
    assert export(*command.split()) or " -o " in command or " --at " in command, command

PASSPHRASE = "--passphrase-file", HOME / "passphrase"
tokens = Sheet(HOME, "tokens", "generate_nft", *PASSPHRASE)
export("nfts", "-o", tokens.file)
tokens.expect(unchanged=1)
# For a few rows, the import does not read the whole collection.
courses = Sheet(HOME, "courses", "create_course", *PASSPHRASE)
export("courses", "--where", "id=CS101", "-o", courses.file)
courses.expect(unchanged=1)
assert "needs the role registrar" in courses.run("--wallet", "bob", code=1).stderr
dev.terminate()
assert dev.wait() == 0
