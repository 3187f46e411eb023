"""A node without a saved state whose blocks.log is damaged in the middle loses only the damaged block, and downloads
it from a peer.  It keeps a copy of the damaged file."""
import shutil

from harness import create_network, student, wait_for_same_head, wait_until_idle

founder, second = create_network("damaged", 2)
founder.start("--alone")
second.start("--member", link=founder.magnet, mine=False)  # with one miner, every block is in the best chain
for number in range(1, 6):
    founder.cli("submit", student(number))
before = wait_until_idle([founder, second])

second.kill()
shutil.rmtree(second.home / "state", ignore_errors=True)  # it has copies of the final blocks
log = second.home / "blocks.log"
records = log.read_bytes().split(b"\n# ")
assert len(records) > 5, len(records)
middle = len(records) // 2
lost = records[middle]
records[middle] = lost[:-50] + b"#" + lost[-49:]
damaged = b"\n# ".join(records)
log.write_bytes(damaged)

founder.kill()  # so that no peer can send the missing block
second.start("--vote", mine=False)
warning = second.event("damaged")
assert warning["level"] == "warning" and "blocks.log.damaged-1" in warning["text"], warning
saved_copy = second.home / "blocks.log.damaged-1"
assert warning["file"] == str(saved_copy) and saved_copy.read_bytes() == damaged, warning
assert second.status()["storage"]["repairs"] >= 1
kept = log.read_bytes().split(b"\n# ")
# At any time, the background check can add an offset and the blocks of the genesis file to the log.
genesis = (second.home / "registration_blocks.txt").read_bytes()
mined, remaining = (sum(record.partition(b"\n")[2] not in genesis for record in part) for part in (records, kept))
assert remaining == mined - 1, (remaining, mined)
assert second.status()["height"] < before["height"], second.status()

founder.start("--alone")
second.kill()
second.start(link=founder.magnet, mine=False)
assert wait_for_same_head([founder, second])["height"] >= before["height"]
again = log.read_bytes().split(b"\n# ")
assert lost.rstrip(b"\n") in [record.rstrip(b"\n") for record in again]
assert len(set(again)) == len(again), "a block was written twice"
