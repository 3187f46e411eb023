"""The recovery sheet alone restores the usual register from the place to which a release has taken it with restic.
The data directory of the release goes on making backups there."""
import json
import shutil
import tempfile

from releases.recorded import TEN_YEARS, ask
from releases.register import check_register, open_registers, restore_with_sheet, set_clock

for node, facts in open_registers("small_register"):
    backups = node.start("--member", "--alone", mine=False).status()["backups"]
    assert backups["has_key"] and backups["has_place"] and backups["last"], backups
    # Release 0.4.0 had no increments, so they begin only with the next daily backup.
    assert backups.get("problem") == ("not_sending" if facts["release"] == "62f6275" else None), backups
    node.kill()

    set_clock(facts["time"] + TEN_YEARS)
    restored = restore_with_sheet(node, "place")
    check_register(restored, facts)
    restored.kill()

    with tempfile.TemporaryDirectory(dir="/dev/shm") as other_disk:
        setting, location = node.home / "backup.place", shutil.copytree("place", f"{other_disk}/place")
        setting.write_text(json.dumps(json.loads(setting.read_text()) | {"location": location}))
        node.cli("backups", "run", "--if-due")
        listed = ask(node, ("backups", "list"))["backups"]
        assert [(one["damaged"], one["earlier_sheet"]) for one in listed] == [(False, False)] * 2, listed
