"""TypeScript accepts the library for JavaScript in strict mode, and the committed declarations are those of its
sources.  libraries_install.py uses them."""
from harness import CLIENTS, FOLDER
from libraries import run

run(CLIENTS / "js/write_types", FOLDER / "types")
fresh, committed = ({(path.name, path.read_text()) for path in folder.glob("types/*")}
                    for folder in (FOLDER, CLIENTS / "js"))
assert fresh and fresh == committed, f"Run clients/js/write_types for {sorted(dict(fresh ^ committed))}."
