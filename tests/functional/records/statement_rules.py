"""The program, the offline page and the Python verifier agree on statements with entries that only a strange contract
writes.  They refuse damaged, cut and oversized files."""
import hashlib
import json
import os
import random
import struct
import subprocess
import sys
import zipfile

from cases import run_tests
from harness import TESTS
from auditing.invented import AMY, ANN, BEGINS, BEN, DELETED, InventedLedger, private_schema
from auditing.verifiers import (Json, common_part, expect_refusal, expect_report, new_path, pack, read_trail,
                                  verify_in_program, verify_in_python, verify_with_all, with_scope, with_trail, without)

MIB = 2**20
INTEGER, CENTS = {"type": "integer"}, {"type": "string", "format": "decimal:2"}
SIGNED = {"signs": [{"name": "checked", "meaning": "Checked"}], "initial": ["state"]}


def things(ledger: InventedLedger, **scope: object) -> Json:
    parts, pin = ledger.make_statement(**scope)
    return expect_report(pack(parts), pin)["collections"]["things"]


def plain_statement() -> tuple[dict[str, bytes], str]:
    ledger = InventedLedger({})
    # The texts end at each position in a block of SHA-256, and the lines in many pieces of a stream.
    for length in *range(130), 60_000, 60_001, 60_002:
        ledger.write(f"k{length}", {"text": random.Random(length).randbytes(length).hex()[:length]})
    return ledger.make_statement()


PLAIN, PIN = plain_statement()


def test_stored_and_deflated_parts_give_the_same_report() -> None:
    report = expect_report(pack(PLAIN), PIN)
    assert len(report["collections"]["things"]["rows"]) == 133
    assert expect_report(pack(PLAIN, zipfile.ZIP_STORED), PIN) == report
    command = [sys.executable, TESTS.parent / "verifiers/verify_statement.py", pack(PLAIN)]
    assert common_part(json.loads(subprocess.check_output([*command, PIN]))) == report
    refused = subprocess.run([*command, "0" * 64], capture_output=True, text=True)
    assert refused.returncode == 1 and refused.stderr.startswith("refused: ")


def test_totals_are_exact_or_absent() -> None:
    members = {"id": INTEGER, "revision": INTEGER, "big": INTEGER, "debt": CENTS, "none": CENTS, "odd": CENTS,
               "price": private_schema(CENTS), "secret": private_schema(INTEGER), "text": {"type": "string"}}
    ledger = InventedLedger({"schema": {"properties": members}, "key": ["id"], "defaults": {"debt": "-0.01"}})
    for number in range(1100):
        ledger.write(f"big{number}", {"id": number, "revision": 1, "big": 2**53 - 1, "debt": "0.00"})
    for index, odd in enumerate(["1.5", "-0.00", "01.00", 1, None, [{"disclosed": "1.00"}], "1.00"]):
        price = [ledger.seal("2.25"), ledger.seal(None)] if index == 0 else []
        ledger.write(f"odd{index}", {"odd": odd, "price": price and price[0], "none": price and price[1]})
    ledger.write("secret", {"secret": ledger.seal(5, is_disclosed=False)})
    ledger.write("no object", 7)
    assert things(ledger)["totals"] == {
        "big": {"sum": str(1100 * (2**53 - 1))}, "debt": {"sum": "-0.08"}, "none": {"sum": "0.00"},
        "odd": {"missing": 6}, "price": {"sum": "2.25"}, "secret": {"missing": 1}}


def test_rows_have_the_form_of_their_day() -> None:
    ledger = InventedLedger({"defaults": {"colour": "red"}})
    ledger.write("__proto__", {"maker": "Acme", "weight": 1, "__proto__": ledger.seal("private")})
    first_day = ledger.time
    ledger.describe({"was": {"brand": ["maker"]}, "removed": ["weight"], "defaults": {"colour": "blue"}})
    private = {"__proto__": [{"disclosed": "private"}]}
    assert things(ledger, at=first_day)["rows"] == \
        {"__proto__": {"maker": "Acme", "weight": 1, "colour": "red"} | private}
    assert things(ledger)["rows"] == {"__proto__": {"brand": "Acme", "colour": "blue"} | private}


def test_a_description_can_be_any_json() -> None:
    for odd in None, 7, "text", [None, 7, {"name": 7}], {"a": None, "b": 7, "properties": {"c": None, "d": 7}}:
        members = ["schema", "was", "removed", "key", "initial", "signs", "history", "members", "replaced",
                   "predecessors", "computed", "number"]
        ledger = InventedLedger(dict.fromkeys(members, odd), labels=odd)
        for number in 1, 2:
            ledger.write("k", {"n": number})
        assert things(ledger)["rows"] == {"k": {"n": 2}}, odd


def test_only_the_signer_gives_a_sign_off() -> None:
    ledger = InventedLedger(SIGNED)
    record, signed = {"n": 1}, {"n": 1, "checked": {"by": AMY}}
    histories = {
        "signed": [(record, ANN), (signed, AMY)],
        "issued": [(record, ANN), (signed, AMY), (signed | {"state": "issued", "revision": 3}, ANN)],
        "by another": [(record, ANN), (signed, ANN)],
        "at creation": [(signed, AMY)],
        "with a change": [(record, ANN), (signed | {"n": 2}, AMY)],
        "changed back": [(record, ANN), (signed, AMY), (signed | {"n": 2}, ANN), (signed, ANN)],
        "of another type": [(record, ANN), (signed, AMY), (signed | {"n": True}, ANN)],
        "restored": [(record, ANN), (signed, AMY), (DELETED, ANN), (signed, AMY)],
    }
    for key, steps in histories.items():
        for value, wallet in steps:
            ledger.write(key, value, wallet)
    ledger.erase("signed", "former")
    assert things(ledger)["signed"] == {"signed": ["checked"], "issued": ["checked"]}


def test_a_sign_off_holds_in_the_transaction_of_the_write_but_covers_no_later_default() -> None:
    ledger, signed = InventedLedger(SIGNED), {"n": 1, "checked": {"by": AMY}}
    for key in "a", "b":
        ledger.write(key, signed, AMY)
        ledger.add_action("sign_thing_checked")
    ledger.write("written by the signing action", signed, AMY, name="sign_thing_checked")
    ledger.describe(SIGNED | {"defaults": {"unit": "mmol/L"}})
    ledger.write("b", signed | {"unit": "mmol/L", "state": "issued"})
    ledger.describe(SIGNED | {"defaults": {"unit": "mg/dL"}})
    table = things(ledger)
    assert table["signed"] == {"a": ["checked"], "b": ["checked"]}
    assert table["uncovered"] == {"a": {"checked": ["unit"]}, "b": {"checked": ["state", "unit"]}}


def test_a_total_lacks_erased_cells_and_outdated_formulas() -> None:
    description = {"schema": {"properties": {"price": private_schema(CENTS), "tax": INTEGER}},
                   "signs": [{"name": "checked", "locks": True}]}
    ledger = InventedLedger(description | {"computed": {"tax": "1"}})
    ledger.write("erased", {"price": ledger.seal("9000.00", is_disclosed=False), "tax": 1})
    ledger.write("cleared", {"price": ledger.seal("5.00"), "tax": 1})
    ledger.write("locked", {"tax": 1})
    ledger.describe(description | {"computed": {"tax": "2"}})
    ledger.write("erased", {"price": [], "tax": 1}, name="erase_thing")
    ledger.write("cleared", {"price": [], "tax": 2})
    ledger.write("locked", {"tax": 1, "checked": {}})
    ledger.write("sold", {"price": ledger.seal("1000.00"), "tax": 2})
    for number in 1, 2:
        table = things(ledger, statement=number, **{"from": ledger.time})
        assert table["totals"] == {"price": {"missing": 1}, "tax": {"missing": 2}}
        assert (table["erased"], table["outdated"]) == ({"erased": ["price"]}, ["erased", "locked"])


def test_a_column_keeps_one_total_through_a_change_of_type() -> None:
    old, new = {"fee": private_schema(INTEGER)}, {"fee_2": private_schema(CENTS)}
    ledger = InventedLedger({"schema": {"properties": old | new}, "replaced": {"fee": "fee_2"}})
    for key in "a", "b":
        ledger.write(key, {"fee": ledger.seal(2)})
    ledger.write("a", {"fee": [], "fee_2": ledger.seal("2.50")})
    assert things(ledger)["totals"] == {"fee_2": {"sum": "4.50"}}
    ledger.write("b", {"fee": []})
    ledger.erase("b", "fee")
    ledger.describe({"schema": {"properties": new}, "removed": ["fee"]})
    assert things(ledger)["totals"] == {"fee_2": {"missing": 1}}


def test_an_erasure_that_drops_a_replaced_member_erases_it_only_by_name() -> None:
    old, new = {"fee": private_schema(INTEGER)}, {"fee_2": private_schema(CENTS)}
    ledger = InventedLedger({"schema": {"properties": old | new}, "replaced": {"fee": "fee_2"}})
    for key in "earlier", "named", "other":
        ledger.write(key, {"fee": ledger.seal(None), "phone": ledger.seal("1")})
    ledger.write("earlier", {"fee": []}, name="erase_thing")
    ledger.describe({"schema": {"properties": new}, "removed": ["fee"]})
    for key, members in ("named", ["fee", "phone"]), ("other", ["phone"]):
        ledger.write(key, {"phone": []}, name="erase_thing")
        ledger.erase(key, *members)
    assert things(ledger)["erased"] == {"earlier": ["fee_2", "phone"], "named": ["fee_2", "phone"], "other": ["phone"]}


def test_a_value_has_the_fate_of_the_place_that_had_it_last() -> None:
    ledger, fates = InventedLedger({}), {}

    def create(key: str, fate: str) -> list[Json]:
        ledger.write(key, {"phone": (value := ledger.seal(key, is_disclosed=False))})
        fates[key] = {value[0]["..."]: fate}
        return value
    create("before the history", "expired")
    ledger.write("before the history", {})
    ledger.describe({"history": {}})
    for member, fate in ("mobile", "erased"), ("phone", "withheld"):
        ledger.write(member, {"mobile": create(member, fate)})
        ledger.write(member, {})
        ledger.erase(member, member)
    ledger.write("target", {"phone": create("source", "erased")})
    ledger.height -= 1  # the same transaction
    for key in "source", "target":
        ledger.write(key, DELETED)
    ledger.erase("target", "phone")
    assert things(ledger)["fates"] == fates | {"target": fates["source"]}


def test_gaps_in_running_numbers_are_listed() -> None:
    ledger = InventedLedger({"owned": True, "number": {"pattern": "{00}.{year}"}})
    ledger.describe({"owned": True, "number": {"pattern": "TR-{year}{0000}"}})
    for key in "alpha-01.2026", "alpha-TR-20260004", "alpha-TR-20270002", "alpha-99x2026", "beta-TR-20260009":
        ledger.write(key, {"owner": "alpha"})
    ledger.write("alpha-01.2026", DELETED)
    assert things(ledger, owner="alpha")["gaps"] == [{"range": "alpha 2026", "first": 2, "last": 3},
                                                     {"range": "alpha 2027", "first": 1, "last": 1}]


def test_a_member_that_occurs_twice_is_refused() -> None:
    expect_refusal(pack(PLAIN | {"statement.json": b'{"at":0,' + PLAIN["statement.json"][1:]}), PIN, "not JSON")


def test_a_key_counts_as_held_up_to_the_block_of_the_take_over() -> None:
    ledger = InventedLedger(SIGNED)
    assert "held" not in things(ledger)
    ledger.write(AMY, {"name": "Amy", "held": True}, trail="wallets")
    ledger.write(BEN, {"name": "Ben", "held": True}, trail="wallets")
    for key, wallet in ("a", AMY), ("b", BEN):
        ledger.write(key, {})
        ledger.write(key, {"checked": {"by": wallet}}, wallet)
    ledger.write(BEN, {"name": "Ben", "held_until": ledger.height + 1}, BEN, trail="wallets")
    ledger.height -= 1  # the same block
    ledger.write("c", {}, BEN)
    ledger.write("c", {"checked": {"by": BEN}}, BEN)
    assert things(ledger)["held"] == {"changes": 3, "sign_offs": 2}


def test_a_record_that_comes_back_has_no_known_past() -> None:
    ledger = InventedLedger(SIGNED | {"owned": True})
    customer = ledger.seal("Example Ltd")
    ledger.write("k", {"owner": "alpha", "customer": customer})
    ledger.write("k", {"owner": "beta", "customer": customer})
    ledger.write("k", {"owner": "beta", "customer": customer, "checked": {"by": BEN}}, AMY)
    ledger.write("k", {"owner": "alpha", "customer": customer, "checked": {"by": BEN}}, BEN)
    ledger.write("of beta", {"owner": "beta"}, BEN)
    ledger.write("of nobody", {})
    table = things(ledger, owner="alpha")
    assert list(table["rows"]) == ["k", "of nobody"]
    assert (table["changes"], table["signed"], table["undisclosed"]) == (4, {}, 1)
    everything, pin = ledger.make_statement()
    expect_refusal(pack(with_scope(everything, owner="alpha", statement=1)), pin, "is shown, but")
    # The maker cannot choose the old value of a change, or make the new owner a signer.
    assert expect_report(pack(with_scope(everything, owner="alpha")), pin)["collections"]["things"] == table
    ledger.describe(SIGNED)
    assert "of beta" in things(ledger, owner="alpha")["rows"], "the owner is an ordinary member now"


def test_an_erasure_for_another_owner_may_be_shown() -> None:
    ledger = InventedLedger({"owned": True})
    ledger.write("k", {"owner": "alpha"})
    ledger.erase("k", "name", owner="beta")
    everything, pin = ledger.make_statement()
    table = expect_report(pack(with_scope(everything, owner="alpha")), pin)["collections"]["things"]
    assert table == things(ledger, owner="alpha") and table["changes"] == 1


def test_a_later_erasure_must_be_shown() -> None:
    ledger = InventedLedger({})
    ledger.write("k", {"name": ledger.seal("Ada", is_disclosed=False)})
    day = ledger.time
    ledger.write("k", {"name": []})
    ledger.erase("k", "name")
    table = things(ledger, at=day)
    assert (table["changes"], table["undisclosed"], table["undisclosed_changes"]) == (1, 1, 1)
    parts, pin = ledger.make_statement(at=day)
    *lines, (label, body) = read_trail(parts, "things")
    hidden = [*lines, [label, hashlib.sha256(body).hexdigest().encode()]]
    expect_refusal(pack(with_trail(parts, "things", hidden)), pin, "withheld, but it must be shown")


def test_a_statement_is_complete_only_before_its_block() -> None:
    report = expect_report(pack(with_scope(PLAIN, at=BEGINS + 10**6)), PIN)
    assert report["complete"] == report["block"]["iat"] - 1
    expect_refusal(pack(with_scope(PLAIN, at=BEGINS - 1)), PIN, "before trails began")


def test_wrong_members_and_parts_are_refused() -> None:
    for members in ({"at": 2**53 - 1}, {"at": "1"}, {"from": 2**40}, {"utc_offset": 841}, {"owner": "No name"},
                    {"language": "ä" * 9}, {"collections": []}, {"collections": ["things", "things"]},
                    {"collections": ["things", "wallets"]}, {"signed": True}, {"language": None}):
        expect_refusal(pack(with_scope(PLAIN, **members)), PIN, "members of statement.json")
    expect_refusal(pack(with_scope(PLAIN, statement=3)), PIN, "newer format")
    for name in PLAIN:
        expect_refusal(pack(without(PLAIN, name)), PIN, name)
    for name in "../proof.jwt", "readme.txt", "heads/01.jwt", "heads/17.jwt", "files/a":
        expect_refusal(pack(PLAIN | {name: b""}), PIN, "unknown part")
    expect_refusal(pack(PLAIN | {"trails/others.txt": b""}), PIN, "does not name")
    expect_refusal(pack(PLAIN | {"statement.xlsx": b""}), PIN, "stated hash")
    expect_refusal(pack(PLAIN | {"heads/1.jwt": PLAIN["proof.jwt"]}), PIN, "no receipt")
    expect_refusal(pack(with_scope(PLAIN, collections=["others", "things"]) | {"trails/others.txt": b""}), PIN,
                   "lacks the head")
    expect_refusal(pack(PLAIN, zipfile.ZIP_BZIP2), PIN, "unknown method")
    twice = pack(PLAIN | {"proof.jwx": PLAIN["proof.jwt"]})
    twice.write_bytes(twice.read_bytes().replace(b"proof.jwx", b"proof.jwt"))
    expect_refusal(twice, PIN, "twice")
    renamed = pack(PLAIN)
    renamed.write_bytes(renamed.read_bytes().replace(b"proof.jwt", b"proof.jwx", 1))
    expect_refusal(renamed, PIN, "does not match the ZIP directory")


def test_cut_and_damaged_files_are_refused() -> None:
    whole, damaged, chance = pack(PLAIN).read_bytes(), new_path(), random.Random(1)
    for length in 4, 21, 22, len(whole) // 2, len(whole) - 23, len(whole) - 1:
        damaged.write_bytes(whole[:length])
        expect_refusal(damaged, PIN, "The file is cut")
    expect_refusal(pack(PLAIN | {"trails/things.txt": PLAIN["trails/things.txt"][:-1]}), PIN, "is cut")
    # Some bytes of a ZIP file mean nothing, such as the time of a part.
    report = expect_report(pack(PLAIN), PIN)
    for at in [*chance.sample(range(4, len(whole)), 10), *chance.sample(range(len(whole) - 330, len(whole)), 30)]:
        damaged.write_bytes(whole[:at] + bytes([whole[at] ^ 1 << chance.randrange(8)]) + whole[at + 1:])
        for name, outcome in verify_with_all(damaged, PIN).items():
            assert isinstance(outcome, str) or common_part(outcome) == report, (name, at)


def test_oversized_files_are_refused() -> None:
    expect_refusal(pack(PLAIN | {"statement.json": PLAIN["statement.json"] + b" " * 65_536}), PIN, "64 KiB")
    expect_refusal(pack(PLAIN | {"proof.jwt": b"a" * (MIB + 1)}), PIN, "too large")
    expect_refusal(pack(PLAIN | {"trails/things.txt": b"a" * 64 * MIB}), PIN, "The limit is 4 MiB")
    endless = PLAIN | {"trails/things.txt": b"{}\t{}\n" * 4 * MIB}
    expect_refusal(pack(endless), PIN, "more entries")
    # The directory states less than the part has.
    bomb = pack(PLAIN | {"statement.json": b" " * 64 * MIB})
    bomb.write_bytes(bomb.read_bytes().replace(struct.pack("<I", 64 * MIB), struct.pack("<I", 100)))
    expect_refusal(bomb, PIN, "does not match the ZIP directory")
    # The test page_statement shows this file to the page.
    os.truncate(huge := pack(PLAIN), 2048 * MIB + 1)
    assert "2 GiB" in verify_in_program(huge, PIN) and "2 GiB" in verify_in_python(huge, PIN)


run_tests()
