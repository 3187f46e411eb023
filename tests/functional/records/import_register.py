"""`import`, `submit` and `actions` with generated actions, on the sample data of the template calibration."""
import json
import os

from harness import FOLDER, TESTS, jotchain, start_dev
from sheets import Sheet, parse

HOME = FOLDER / "dev"
OWN = "--home", HOME, "--passphrase-file", HOME / "passphrase"
os.chdir(FOLDER)
assert "has no sample data" in jotchain("dev", "--template", "none", "--sample", code=2)
dev = start_dev("--template", "calibration", "--sample", "--home", HOME, "--wallet", "bob=clerk")


def read(collection: str, key: str) -> dict[str, str]:
    return next(row for row in parse(jotchain("export", collection, "--home", HOME)) if row["id"] == key)


def submit(*arguments: str, code: int = 0) -> str:
    return jotchain("submit", *arguments, *OWN, code=code)


# An export is unchanged, also where the contract would refuse an update.
calibrations, instruments = (Sheet(HOME, name, name, *OWN[2:]) for name in ("calibrations", "instruments"))
for sheet, count in (calibrations, 15), (instruments, 12):
    jotchain("export", sheet.file.stem, "-o", sheet.file, "--home", HOME)
    sheet.expect(unchanged=count)
old_export = instruments.file.read_text()
jotchain("export", "calibrations", "-o", "all.xlsx", "--home", HOME)
preview = jotchain("import", "all.xlsx", "--action", "calibrations", "--dry-run", *OWN)
assert "0 new, 0 corrected, 15 unchanged" in preview, preview
assert [read("calibrations", key)["state"] for key in ("C1012", "C1013")] == ["issued", "draft"]
# One person can try the second check, with the wallet that has signed the sample data.
assert "an author of this calibration" in submit("sign_calibration_checked", "id=C1014", "revision=1", code=1)
submit("sign_calibration_checked", "id=C1014", "revision=1", "--wallet", "checker")
submit("issue", "calibration=C1014")
submit("withdraw", "calibration=C1014", "reason=Drift")

faults = instruments.write("ID;Hersteller;Seriennummer;Standort;Kunde", "I101;Acme Scales;AS-20417;Hall 2;",
                           "I102;Acme Scales;AS-20988;;Example Pharma", "N1;Acme;1;;New Ltd",
                           "N2;Acme;TW 7731;;New Ltd", "N3;Acme;3;;",
                           "N1;Acme;4;;New Ltd").expect(new=1, corrected=1, unchanged=1, faulty=3)
assert "serial is already used" in faults[5] and "customer is missing" in faults[6], faults
assert "also in row 4" in faults[7], faults
assert [read("instruments", "I101")[name] for name in ("location", "customer", "revision")] == [
    "Hall 2", "Example Pharma", "2"]
assert read("instruments", "N1")["location"] == "unknown"
instruments.write(old_export).expect(unchanged=12)
edited_export = old_export.replace("AS-20417", "AS-20418")  # its location is still the old one
instruments.write(edited_export).expect(unchanged=11, corrected=1)
assert [read("instruments", "I101")[name] for name in ("serial", "location")] == ["AS-20418", "Hall 2"]
# A colleague has moved I101 since the export, so another location is a conflict.
moved = "\n".join(line.replace(parse(old_export)[0]["location"], "Roof") if line.startswith("I101,") else line
                  for line in old_export.splitlines())
assert "changed location of instruments/I101 since revision 1" in instruments.write(moved).expect(
    unchanged=11, faulty=1)[2]
instruments.expect("--allow-revert", unchanged=11, corrected=1)
assert [row["id"] for row in parse(jotchain("export", "instruments", "--where", "customer=New Ltd", "--home", HOME))
        ] == ["N1"]

# A fresh export whose private cell was emptied, and then one whose record was deleted.
fresh = jotchain("export", "instruments", "--where", "id=N1", "--home", HOME)
assert "customer" in instruments.write(fresh.replace("New Ltd", "")).expect(faulty=1)[2]
instruments.write(fresh.replace("N1", "N7").replace(",1,", ",7,", 1)).expect(new=1)
exported = jotchain("export", "instruments", "--where", "id=N7", "--home", HOME)
submit("delete_instrument", "id=N7")
assert "has deleted instruments/N7" in instruments.write(exported.replace("Acme", "Apex")).expect(faulty=1)[2]

READINGS = '"[{""nominal"":1,""measured"":""1.01""}]"'
faults = calibrations.write("id;Messgerät;Gültig bis;unit;readings", f"K1;N1;31.12.2099;g;{READINGS}",
                            f"K2;N9;31.12.2099;g;{READINGS}",
                            f"C1001;I101;31.12.2099;g;{READINGS}").expect(new=1, faulty=2)
assert "refers to no record" in faults[3] and "only a draft" in faults[4], faults
assert json.loads(read("calibrations", "K1")["readings"]) == [{"nominal": "1.000", "measured": "1.010"}]

# Corrections need only the key, also from a wallet that cannot read the private member.
moves = Sheet(HOME, "moves", "update_instrument", *OWN[2:], "--wallet", "bob")
moves.write("id,location", "I103,Cellar", "N9,Roof")
assert "no record instruments/N9" in moves.expect(corrected=1, faulty=1)[3]
submit("update_instrument", "id=I103", "serial=8", "--wallet", "bob")
assert [read("instruments", "I103")[name] for name in ("serial", "location", "customer")] == [
    "8", "Cellar", "Sample Dairy"]
submit("update_calibration", "id=K1", "remarks=Two\nlines")
assert read("calibrations", "K1")["remarks"] == "Two\nlines"
submit("update_calibration", "id=K1", "remarks=")
assert read("calibrations", "K1")["remarks"] == ""
for arguments, text in ((["id=K1", "unit=kg", "revision=1"], "refused"), (["id=K9"], 'no record "K9"'),
                        (["id=K1", "day="], "cannot be removed"), (["id=K1", "day=03/04/2027"], "YYYY-MM-DD")):
    assert text in submit("update_calibration", *arguments, code=1), arguments
shown = jotchain("actions", "create_calibration", "--home", HOME)
assert shown.index("  instrument ") < shown.index("  day ") and "the key of a record in instruments" in shown, shown
assert " id manufacturer serial [location] customer" in jotchain("actions", "--home", HOME)

submit("erase_instrument", "id=I102", 'erased=["customer"]')
header = "id,manufacturer,serial,customer"
instruments.write(header, "I102,Acme Scales,AS-20988,").expect(unchanged=1)
assert "was erased" in instruments.write(header, "I102,Acme Scales,AS-20988,Example Pharma").expect(faulty=1)[2]

# After a change of the contract, rows are compared with the current form of the old records.
source = (TESTS.parent / "contracts/calibration/calibration.jot").read_text().partition("\ntest ")[0]
source = source.replace("version 4", "version 5").replace("{manufacturer}", "{maker}")
(FOLDER / "second.jot").write_text(source.replace(
    "manufacturer: string(1..60);", "maker: string(1..60) was manufacturer; weight: decimal(1) default 0.0;").replace(
    ".manufacturer", ".maker"))
jotchain("contract", "register", "second.jot", *OWN)
instruments.write(header + ",weight", "I104,Testwerk,TW 7802,Sample Dairy,0",
                  "I106,Demo Gauges,0045260,Model Brewery,2.5")
instruments.expect(unchanged=1, corrected=1)
assert [read("instruments", "I106")[name] for name in ("maker", "weight")] == ["Demo Gauges", "2.5"]

# Children come before their parents, and a row that needs a faulty one is faulty too.
(FOLDER / "tree.jot").write_text(
    "contract tree version 1; collection units { key id: string(1..9); parent?: ref units; create by clerk; }")
jotchain("contract", "register", "tree.jot", *OWN)
units = Sheet(HOME, "units", "units", *OWN[2:])
faults = units.write("id,parent", "D,C", "C,B", "Y,X", "B,A", "A,", "X,nowhere", "P,Q", "Q,P").expect(new=4, faulty=4)
assert list(faults) == [4, 7, 8, 9] and read("units", "D")["parent"] == "C", faults
dev.terminate()
assert dev.wait() == 0
