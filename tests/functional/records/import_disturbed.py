"""An import says that the register has changed since its check, and that it waits for the node's disk."""
import signal
import subprocess

from full_disks import keep_full, move_to_small_disk
from harness import ENV, FOLDER, create_network, fetch, wait_for
from netns.namespaces import isolate_mounts
from servers import QuietHandler, serve
from sheets import Sheet

isolate_mounts()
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


class HoldingProxy(QuietHandler):
    """A node answers a request that waits for a block after 30 seconds.  This proxy never does."""

    def relay(self):
        if "wait=" in self.path:
            held.append(self.path)
            self.rfile.read()
            return
        body = self.read_body() or None
        status, answer = fetch(node.api + self.path, body, body and {"Content-Type": self.headers["Content-Type"]})
        self.reply_with_length(status, "application/json", answer)

    do_GET = do_POST = relay


held = []
node.kill(signal.SIGTERM)
with move_to_small_disk(node.home, 30):
    node.start("--alone", "--disk-reserve", 4, mine=False)
    sheet = Sheet(clerk.home, "tools", "create_tool", "--node", serve(HoldingProxy, clients_hang_up=True))
    process = begin_import()
    print("y", file=process.stdin, flush=True)
    wait_for("the import to wait", lambda: held)
    with keep_full(node.home):
        assert any("The disk of the node is full" in line for line in process.stdout)
    process.kill()
