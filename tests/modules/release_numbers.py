"""The manual, the help and the sources describe the present.  So the number of an earlier release stands only in the
changelog, in UPGRADING.md, and beside the readers of old data and their tests."""
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "scripts"))
from lint_tool.files import find_files  # noqa: E402

ABOUT_THE_PAST = "CHANGELOG.md", "docs/UPGRADING.md"
READERS_OF_OLD_DATA = (
    "scripts/migrate_tool/", "src/platform/store/format_0.",
    "src/app/hosting/account.hpp", "src/core/private_data/old_lines.hpp", "src/language/lang/syntax.hpp",
    "src/platform/wallet/passphrase.hpp", "src/protocol/ledger/checked_bytes.hpp", "src/services/inbox/inbox.cpp",
    "src/services/published/renewals.cpp", "src/services/read_log/gaps.cpp", "src/services/sign_on/sessions.cpp",
    "src/tasks/backup/increment_restore.cpp", "src/tasks/backup/steps.hpp", "src/tasks/certificates/publication.cpp",
    "src/tasks/client/wallets/passphrases.hpp")
THEIR_TESTS = (
    "tests/released/", "tests/support/releases/", "src/core/private_data/store_fixture.hpp",
    "src/testing/test_node/inbox_test.cpp", "tests/browser/office_members.py",
    "tests/functional/records/published_views_test.py", "tests/functional/storage/backups_continuous.py",
    "tests/long/server_releases.py", "tests/modules/released_sources_test.cpp")
OF_OTHER_PROGRAMS = "package-lock.json", ".jsonl"


def find_numbers(text: str, releases: list[str]) -> list[int]:
    """Returns the lines that have one of these numbers, but not as a part of an address or a longer one."""
    number = re.compile(rf"(?<![\w.])({'|'.join(map(re.escape, releases))})(?![.]?\w)")
    return [at for at, line in enumerate(text.splitlines(), 1) if number.search(line)]


assert find_numbers("Up to 1.2.0.\n10.1.2.0\n1.2.0.1 and 1.2.01\n(1.2.0)", ["1.2.0"]) == [1, 4]
_, *earlier = re.findall(r"^## (\d+[.]\d+[.]\d+)$", (ROOT / "CHANGELOG.md").read_text(), re.MULTILINE)
found = {path: lines for path in find_files() if not path.endswith(OF_OTHER_PROGRAMS)
         if b"\0" not in (content := (ROOT / path).read_bytes())
         if (lines := find_numbers(content.decode(errors="replace"), earlier))}
allowed = ABOUT_THE_PAST + READERS_OF_OLD_DATA + THEIR_TESTS
refused = [f"{path}:{line}" for path, lines in found.items() if not path.startswith(allowed) for line in lines]
assert not refused, "\n".join(["These lines name an earlier release:", *refused])
unused = [start for start in allowed if not any(path.startswith(start) for path in found)]
assert not unused, f"Remove these exceptions: {unused}"
