"""Only the owner can read a new data directory, with any umask.  A process that has a private key writes
no core dump, even if the user has enabled core dumps."""
# Threat: key-file
import os
import resource
import stat

from harness import FOLDER, Node, jotchain

os.umask(0)
resource.setrlimit(resource.RLIMIT_CORE, (resource.getrlimit(resource.RLIMIT_CORE)[1],) * 2)


def mode(home):
    return stat.S_IMODE((FOLDER / home).stat().st_mode)


def core_limits(process):
    with open(f"/proc/{process}/limits") as limits:
        return next(line.split()[4:6] for line in limits if line.startswith("Max core file size"))


jotchain("wallet", "new", "--home", FOLDER / "created")
assert mode("created") == 0o700, oct(mode("created"))
jotchain("wallet", "new", "--home", f"{FOLDER}/parent/created/")  # with a slash, as shells complete directories
assert mode("parent/created") == 0o700, oct(mode("parent/created"))
founder = Node("created").create_network("private").start("--alone")
assert core_limits(founder.process.pid) == ["0", "0"]

reader = Node("joined").start(link=founder.magnet, mine=False)
assert mode("joined") == 0o700, oct(mode("joined"))
if resource.getrlimit(resource.RLIMIT_CORE)[0] != 0:
    assert core_limits(reader.process.pid) != ["0", "0"], "a node without a key may write core dumps"
