"""A member keeps only so many deposits, and both nodes name the limit.  The status tells what a backup lacks."""
import json
import signal
import time

from harness import FOLDER, Node, student, wait_for, wait_for_peers

office, keeper = Node("office"), Node("keeper")
office.create_network("limits", *keeper.new_wallet("registrar"))
office.start("--alone", "--api-rate", 0).cli("submit", student(1))


def read_private():
    return office.status()["private"]


assert "backup" not in read_private() and read_private()["only_here"] > 0
last_block = office.status()["head_age"]
wait_for("a later second", lambda: office.status()["head_age"] > max(last_block, 0) + 1)
begun = int(time.time())
office.cli("backup", FOLDER / "backup")
wait_for("the backup", lambda: "backup" in read_private())
assert read_private()["backup"]["time"] >= begun and read_private()["backup"]["values_since"] == 0
office.cli("submit", student(2))
assert read_private()["backup"]["values_since"] == read_private()["only_here"] // 2 > 0
assert "newer values without another copy" in office.cli("status")

keeper.start("--member", "--deposit-limit", 1, link=office.magnet, mine=False)
wait_for_peers(office, keeper)
wait_for("the first deposits", lambda: read_private()["only_here"] == 0)
students = FOLDER / "students.csv"
students.write_text("id,name,department\n" + "".join(f"L{number},Name {number},CS\n" for number in range(2_200)))
office.cli("import", "--action", "register_student", students, "--yes")
wait_for("the advice", lambda: "The node of keeper takes no more encrypted copies" in str(office.status()["advice"]))
assert "--deposit-limit" in office.status()["advice"][-1] and "Start or connect" not in str(office.status()["advice"])
assert "keeps for office use 100 % of its --deposit-limit of 1 MiB" in str(keeper.status()["advice"])
assert json.loads(office.cli("submit", student(3), "--json", "--no-wait"))["private"] == "only_here"

keeper.kill(signal.SIGTERM)
keeper.start("--member", "--deposit-limit", 4, mine=False, port=keeper.port)
wait_for("the copies", lambda: read_private()["only_here"] == 0)
assert "deposit" not in str(office.status()["advice"] + keeper.status()["advice"])
