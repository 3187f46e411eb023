"""TypeScript accepts the library for JavaScript in strict mode, and its declarations reveal mistakes of a caller."""
import shutil

from harness import CLIENTS, FOLDER
from libraries import run
from foreign import npm

npm.install()
package = shutil.copytree(CLIENTS / "js", FOLDER / "js", ignore=shutil.ignore_patterns("types", "node_modules"))
(FOLDER / "node_modules").symlink_to(npm.TREE / "node_modules")
tsc = FOLDER / "node_modules/.bin/tsc"
run(tsc, "--project", package)
run(tsc, "--noEmit", "--strict", "--skipDefaultLibCheck", "--target", "es2022", "--module", "preserve",
    package / "test/usage.ts")
