"""Each link in a document leads to a file and a heading, both in the sources and in the folder that the package
installs.  The manual page and the other packaged files name only documents that are in that folder.
Each source file or folder that a document names in backticks exists."""
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path += [str(ROOT / "tests/support"), str(ROOT / "scripts")]
from lint_tool.files import GENERATED, find_files  # noqa: E402
from markdown_links import find_broken_links, find_missing_headings, read_without_code_blocks  # noqa: E402

SOURCE_SUFFIX = re.compile(r"[.](c|[ch]pp|def|cmake|py|sh|[cm]?js|tsx?|css|pml|md)$")
PLACEHOLDER = re.compile(r"[A-Z]{2}(?![A-Z_]*[.]md$|akeLists)")
# The reader saves these files, and the media type begins like a file of the module `text`.
NOT_SOURCES = {"example.mjs", "example.py", "register.ts", "verify.sh", "text/csv"}


def list_source_names(files: list[str]) -> set[str]:
    """Returns each way to name a file or a folder.  A name can lack its first folders and its suffix."""
    names = set()
    for path in files:
        parts = path.split("/")
        names |= {"/".join(parts[start:end]) for end in range(len(parts) + 1) for start in range(end)}
    return names | {re.sub(r"[.]\w+$", "", name) for name in names}


def find_missing_sources(pages: dict[str, str], files: list[str]) -> list[str]:
    """Returns a line for each name of a source that matches none of the files.

    Keys of records, media types and the files of a node have slashes too.  So a name counts only if it has the suffix
    of a source, or begins with a folder of the root, a layer or a module.
    """
    known = list_source_names(files) | NOT_SOURCES
    paths = [path.split("/") for path in files]
    starts = tuple({f"{folder}/" for parts in paths for folder in parts[:-1][:3 if parts[0] == "src" else 1]})
    missing = []
    for page, text in pages.items():
        for word in dict.fromkeys(" ".join(re.findall(r"`([^`\n]*)`", text)).split()):
            is_path = re.fullmatch(r"\w[\w./-]*", word) and not PLACEHOLDER.search(word)
            if is_path and (SOURCE_SUFFIX.search(word) or word.startswith(starts)) and word.rstrip("/") not in known:
                missing.append(f"{page}: {word}")
    return missing


GONE = ["b.cpp", "core/pool.cpp", "engine/gone", "src/gone/", "scripts/gone", "GONE.md"]
FINE = ["pool.cpp", "engine/pool", "src/core/", "scripts/test --all", "src/NAME.cpp", "text/plain", "state/"]
assert find_missing_sources({"a.md": " ".join(f"`{span}`" for span in GONE + FINE)},
                            ["src/core/engine/pool.cpp", "scripts/test"]) == [f"a.md: {word}" for word in GONE]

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

# npm and pip install a library alone, so its README names the manual without links.
for library in ROOT / "clients/js", ROOT / "clients/python":
    with tempfile.TemporaryDirectory() as name:
        alone = pathlib.Path(shutil.copytree(library, f"{name}/library", ignore=shutil.ignore_patterns("node_modules")))
        broken += find_broken_links([alone / "README.md"]) + find_missing_headings([alone / "README.md"], ROOT / "docs")
assert not broken, "\n".join(["These links are broken:", *broken])

checkout = find_files() + [str(path.relative_to(ROOT)) for path in ROOT.glob(f".{GENERATED}/*")]
stale = find_missing_sources({path: read_without_code_blocks(ROOT / path) for path in checkout if path.endswith(".md")},
                             checkout)
assert not stale, "\n".join(["These names match no file or folder:", *stale])
