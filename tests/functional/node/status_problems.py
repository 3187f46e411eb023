"""`jotchain status` and /readyz report stopped finality, transactions that nobody mines, missing peers and a clock that
is ahead.  status_disk.py tests the forecast for the disk, and clock_wrong.py a clock among several miners."""
# Threat: false-height
import time

from harness import ENV, FOLDER, Node, preloading, course, create_network, wait_for, wait_for_peers, wait_until_idle
from homes import build_final_chain, write_blocks
from hostile import HostilePeer
from supervisor import check, wait_for_check
from wallets import Key

skipped = FOLDER / "skipped"
CLOCK = {**ENV, **preloading("skip_time"), "SKIPPED_SECONDS": str(skipped)}


def set_clock_ahead(seconds):
    skipped.touch()
    with open(skipped, "r+b") as file:
        file.truncate(seconds)


def wait_for_advice(node, text):
    """Returns what `jotchain status` then prints as errors."""
    def ask():
        # After a jump of its clock, a node can lose its peer between the two requests.
        printed = node.cli("status", code=1) if text in " ".join(node.status()["advice"]) else ""
        return text in printed and printed
    return wait_for(f"the advice: {text}", ask)


def utc(seconds):
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds))


# The only witness has voted for block 8, but for no later one.
chain = build_final_chain(10)
while chain.tip.height < 22:
    chain.add()
lonely = write_blocks(Node("lonely"), chain).start(mine=False)
advice = wait_for_advice(lonely, "No block after block 4 is final")
assert f"do not vote: founder (since block 12 at {utc(chain.tip.ancestor(12).iat)}, " in advice, advice
assert "No peer is connected" in advice, advice
assert check(lonely, "/readyz") == (503, "No peer is connected.")
wait_for_check(lonely, "/healthz", 200, "ok")

# This node has only the word of a stranger.
stranger = HostilePeer(lonely, hello={"height": 100})
wait_for_check(lonely, "/readyz", 503, "it has block 22 of 100")
stranger.close()
lonely.kill()

# Of three miners, the one that runs must wait for another.
founder, = create_network("spacing", 1, "--interval", 1, "--miner-spacing", 2,
                          *Key("alice").registration("miner"), *Key("bob").registration("miner"))
founder.env = CLOCK
founder.start("--alone")
wait_for("the first block", lambda: founder.status()["height"] == 3)
founder.cli("submit", course(1), "--no-wait")
set_clock_ahead(40)
advice = wait_for_advice(founder, "Transactions have waited")
until = utc(founder.get("/v1/blocks/3")["iat"] + 601)
assert f"founder has mined a recent block, so miner_spacing makes it wait for another miner, or until {until}" in advice
assert "The miner alice is not connected" in advice and "The miner bob is not connected" in advice, advice
founder.cli("stop")
set_clock_ahead(700)
founder.start("--alone", "--vote", mine=False)
set_clock_ahead(740)
wait_for_advice(founder, "The miner founder is this node, which runs without --mine.")
founder.kill()

# The clock of the only miner runs ahead, so no other block can show that.
set_clock_ahead(0)
miner, reader = Node("miner"), Node("reader")
miner.env = CLOCK
miner.create_network("clock", "--interval", 1).start()
reader.start(link=miner.magnet, mine=False)
wait_for_peers(miner, reader)
miner.cli("submit", course(1))
height = wait_until_idle([miner, reader])["height"]
wait_for("the reader to announce its block", lambda: miner.status()["best_peer_height"] == height)
wait_for_check(reader, "/readyz", 200, f"has block {height} ")

# A stranger that claims a longer chain takes neither node out of service.
for node in miner, reader:
    stranger = HostilePeer(node, hello={"height": height + 50})
    stranger.send("get_headers", locator=[stranger.network])
    stranger.receive("headers", 300)
    assert check(node, "/readyz")[0] == 200
    stranger.close()
wait_for("the claim to be forgotten", lambda: miner.status()["best_peer_height"] == height)

set_clock_ahead(800)  # a larger jump pauses the miner: see clock_jump.py
miner.cli("submit", course(2), "--no-wait")
wait_for("a block with a wrong time", lambda: miner.status()["height"] > height)
set_clock_ahead(870)
advice = wait_for_advice(miner, f"no peer has accepted block {height + 1}, which this node has mined")
assert "The clock of this machine may be ahead" in advice, advice
wait_for_advice(reader, "the clock of a miner is ahead")
set_clock_ahead(0)
wait_for_advice(miner, "in the future. Either the clock of this machine was ahead")
