"""The witness has made an invalid block final, before or after the snapshot.  A newcomer names the block and the rule,
even after a restart without peers, and neither mines nor votes."""
# Threat: invalid-history
import shutil

from histories import (complete_source, events_named, make_founder, make_source, submit_note,
                       wait_for_status, wait_until_stuck)

for fault, height, rule in ("receipts", 21, "wrong_receipts_root"), ("segment", 45, "wrong_segment"):
    source = make_source(f"source_{fault}", fault)
    node = make_founder(f"newcomer_{fault}").start("--vote-without-history", link=source.magnet)
    wait_until_stuck(node)
    complete_source(source)
    block_id = source.get(f"/v1/blocks/{height}")["id"]
    history = wait_for_status(node, "the failure", lambda status: status["history"]["state"] == "failed")["history"]
    assert 21 < history["snapshot"] < 45 and history["validated"] == height - 1, history
    assert (history["invalid_block"]["height"], history["invalid_block"]["id"]) == (height, block_id), history

    source.kill()
    node.kill()
    node.start("--vote-without-history", "--alone")
    submit_note(node)
    status = node.status()
    assert status["history"] == history and not status["may_mine"] and status["finality"]["witness"] == "none", status
    first, second = events_named(node, "history_failed")
    for text in first["text"], second["text"], node.cli("status", code=1):
        assert f"Block {height} with the id {block_id}" in text and rule in text, text
    assert not events_named(node, "mined") and not events_named(node, "voted")

    # This is what the advice says.
    node.kill()
    shutil.rmtree(node.home / "snapshot")
    (node.home / "pinned.json").unlink()
    status = node.start(mine=False).status()
    assert status["height"] == height - 1 and "history" not in status, status
    node.kill()
