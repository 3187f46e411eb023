"""Each link in a document leads to a file and a heading, both in the sources and in the folder that the package
installs.  The manual page and the other packaged files name only documents that are in that folder."""
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests/support"))
from markdown_links import find_broken_links  # noqa: E402

with tempfile.TemporaryDirectory() as name:
    sample = pathlib.Path(name) / "a.md"
    sample.write_text('# A `b`, c\n[ok](a.md#a-b-c) [x](b.md) [x](#d) <img src="e.png"> `f[0](g)`\n```\n# d\n```\n')
    assert find_broken_links([sample]) == [f"{sample}: {link}" for link in ("b.md", "#d", "e.png")]

    share = pathlib.Path(name) / "share"
    packaged = share / "doc/jotchain"
    for folder in "clients", "contracts", "examples":
        shutil.copytree(ROOT / folder, share / "jotchain" / folder,
                        ignore=shutil.ignore_patterns("node_modules", "__pycache__"))
    subprocess.run(["node", ROOT / "packaging/documents.mjs", share], check=True)
    assert "](OPERATIONS.md)" in (packaged / "README.md").read_text(), "links between packaged files stay links"
    sources = [path for pattern in ("*.md", "docs/**/*.md", "clients/*/*.md", "web/*.md", "tests/**/README.md")
               for path in ROOT.glob(pattern) if "node_modules" not in path.parts]
    broken = find_broken_links([*sources, *share.rglob("*.md")])
    for path in filter(pathlib.Path.is_file, (ROOT / "packaging").rglob("*")):
        broken += [f"{path}: {document}" for document in re.findall(r"\b[A-Z_]+\.md\b", path.read_text())
                   if not (packaged / document).exists()]
assert not broken, "\n".join(["These links are broken:", *broken])
