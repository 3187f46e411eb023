"""Commands end as the first process of a container, take a new volume, and refuse a proof that fills the memory."""
import os
import pathlib
import signal
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, create_network, wait_for

# The command waits for its input.
os.mkfifo(FOLDER / "input")
with subprocess.Popen(["unshare", "--user", "--map-root-user", "--pid", "--fork", "--kill-child", JOTCHAIN, "contract",
                       "test", FOLDER / "input"], env=ENV) as outer, (FOLDER / "input").open("w"):
    children = pathlib.Path(f"/proc/{outer.pid}/task/{outer.pid}/children")
    os.kill(int(children.read_text()), signal.SIGTERM)
    wait_for("the command to end", lambda: outer.poll() is not None)
assert outer.returncode == 128 + signal.SIGTERM

node, = create_network("volume", 1)
node.start("--alone").cli("submit", "set_certificate_site", "url=https://university.example", "name=University")
(FOLDER / "volume/lost+found").mkdir(parents=True)
node.cli("site", FOLDER / "volume")
assert (FOLDER / "volume/site.json").exists()

proof = FOLDER / "large.proof"
proof.write_text('{"format":"jotchain-notary-1","proof":"a","files":[' + "[0]," * 15_000_000 + "[0]]}")
result = subprocess.run(["prlimit", f"--data={1 << 30}", JOTCHAIN, "verify", __file__, "--proof", proof,
                         "--network", node.network], env=ENV, capture_output=True, text=True, timeout=600)
assert result.returncode == 1 and "more values than a proof" in result.stdout + result.stderr, result
