"""An import says that the register has changed since its check, and that it waits for the node's disk."""
import signal
import subprocess

from harness import ENV, FOLDER, create_network, wait_for
from sheets import Sheet

node, clerk = create_network("disturbed", 2)
node.start("--alone")


def register(version, members):
    (FOLDER / "shop.jot").write_text(
        f"contract shop version {version}; collection tools {{ key id: int; {members} create; }}")
    node.cli("contract", "register", FOLDER / "shop.jot")


def begin_import():
    """Returns the process when it has checked the rows, and asks whether to send them."""
    process = subprocess.Popen([*sheet.command, "--wait", "600"], env=ENV, text=True, stdin=subprocess.PIPE,
                               stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    said = ""
    while "[y/N]" not in said:
        assert (letter := process.stdout.read(1)), said
        said += letter
    return process


register(1, "maker: string(1..9);")
sheet = Sheet(clerk.home, "tools", "create_tool", "--node", node.api).write("id,maker", "1,Kern")
process = begin_import()
register(2, "brand: string(1..9) was maker;")
said = process.communicate("y\n")[0]
assert process.returncode == 1 and "The register has changed during the import" in said, said

node.kill(signal.SIGTERM)
node.start("--alone", "--disk-reserve", 1_000_000)
sheet = Sheet(node.home, "tools", "create_tool").write("id,brand", "1,Kern")
wait_for("the node to pause", lambda: node.status()["storage"]["low_disk"])
assert "The disk of the node is full" in sheet.run("--yes", "--wait", "2", code=1).stderr
