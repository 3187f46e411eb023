"""Falsifies statements of real nodes.  The program, the offline page and the Python verifier refuse each one, or report
what it withholds.  They also notice a history that the owner of all nodes has rewritten.  SEED chooses other cases."""
# Threat: false-statement
import hashlib
import io
import json
import os
import random
import re
import shutil
import time
import zipfile
from collections.abc import Callable
from pathlib import Path

from cases import run_cases
from harness import FOLDER, wait_for, wait_until_idle
from jotchain.encoding import from_base64url, to_base64url
from auditing.verifiers import (Json, Parts, expect_refusal, expect_report, pack, read_trail, unpack,
                                  verify_in_program, verify_in_python, with_scope, with_trail, without)
from auditing.year import REPORT, Register, add_up
from verifypage import verify_in_page
from vouchers import Authority

SEED = int(os.environ.get("SEED", "50"))
ROUNDS = 20 if "JOT_LONG_TESTS" in os.environ else 2
Lines = list[list[bytes]]

authority = Authority(FOLDER / "authority")
register = Register()
alpha, network = register.alpha, register.alpha.network


def pass_second() -> str:
    """Returns a second that is not before any block so far, and before all later ones."""
    wait_until_idle(register.nodes)
    second = max(int(time.time()), alpha.get(f"/v1/blocks/{alpha.status()['height']}")["iat"])
    wait_for("the next second", lambda: time.time() > second + 1)
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(second))


def stop_nodes() -> None:
    wait_until_idle(register.nodes)
    for node in register.nodes:
        node.kill()


def start_nodes(*options_of_alpha: object) -> None:
    for node in register.nodes:
        node.launch("--api-rate", 0, *options_of_alpha if node is alpha else (), port=node.port)
    for node in register.nodes:
        node.wait_until_ready()
    register.wait_for_readers()


def wait_for_stamp() -> None:
    height = max(record["height"] for record in alpha.get("/v1/records/weights")["records"])
    wait_for("the time stamp", lambda: alpha.status()["outsiders"][0].get("height", 0) >= height)


rows = register.play_first_quarter()
changes, day = register.changes_of_alpha, pass_second()
register.play_rest_of_year()
BEFORE_BACKUP = register.make_statement("--owner", "alpha")
stop_nodes()
for one in register.nodes:
    shutil.copytree(one.home, FOLDER / "backup" / one.name, ignore=shutil.ignore_patterns("*.sock"))

start_nodes("--stamp-authority", authority.url, "--vouch-interval", 1)
register.create(alpha, {"id": "UNWANTED", "location": "Hall 9", "mass": "9.000"})
wait_for_stamp()
(unwanted,) = (one["transaction"] for one in alpha.get("/v1/history/weights/UNWANTED")["versions"])
VOUCHED_HEAD = alpha.cli("proof", "--transaction", unwanted, "--vouchers").encode()
register.create(register.beta, {"id": "RIVAL3", "location": "Rival hall", "mass": "1.000"})
OF_ALPHA = register.make_statement("--owner", "alpha", "--at", day)
OF_ALL = register.make_statement("--all-owners")
stop_nodes()

for one in register.nodes:
    shutil.rmtree(one.home)
    (FOLDER / "backup" / one.name).rename(one.home)
start_nodes()
register.create(alpha, {"id": "WANTED", "location": "Hall 9", "mass": "9.000"})
register.create(register.beta, {"id": "RIVAL4", "location": "Rival hall", "mass": "1.000"})
REWRITTEN = register.make_statement("--all-owners")
stop_nodes()


def choose(chance: random.Random, lines: Lines, condition: Callable[[list[bytes]], object]) -> list[bytes]:
    return chance.choice([line for line in lines if condition(line)])


def is_shown(line: list[bytes]) -> bool:
    return line[1].startswith(b"{")


def change_json(text: bytes, **members: object) -> bytes:
    return json.dumps(json.loads(text) | members, sort_keys=True, separators=(",", ":"), ensure_ascii=False).encode()


def leave_out_entry(chance: random.Random, lines: Lines) -> None:
    lines.remove(chance.choice(lines))


def leave_out_last_entries(chance: random.Random, lines: Lines) -> None:
    del lines[chance.randrange(len(lines)):]


def repeat_entry(chance: random.Random, lines: Lines) -> None:
    lines.insert(chance.randrange(len(lines) + 1), chance.choice(lines))


def swap_entries(chance: random.Random, lines: Lines) -> None:
    first, second = chance.sample(range(len(lines)), 2)
    lines[first], lines[second] = lines[second], lines[first]


def alter_label(chance: random.Random, lines: Lines) -> None:
    line = chance.choice(lines)
    line[0] = change_json(line[0], **chance.choice([{"iat": 2**33}, {"after": "delta", "before": "delta"}]))


def alter_body(chance: random.Random, lines: Lines) -> None:
    line = choose(chance, lines, is_shown)
    line[1] = change_json(line[1], **chance.choice([{"wallet": "A" * 43}, {"value": {}}, {"actions": []}]))


def withhold_body(chance: random.Random, lines: Lines) -> None:
    line = choose(chance, lines, is_shown)
    line[1:] = [hashlib.sha256(line[1]).hexdigest().encode()]


def list_row(chance: random.Random, lines: Lines) -> Lines:
    key = json.loads(choose(chance, lines, is_shown)[1])["key"]
    return [line for line in lines if is_shown(line) and json.loads(line[1])["key"] == key]


def leave_out_row(chance: random.Random, lines: Lines) -> None:
    for line in list_row(chance, lines):
        lines.remove(line)


def withhold_row(chance: random.Random, lines: Lines) -> None:
    for line in list_row(chance, lines):
        withhold_body(chance, [line])


def add_row(chance: random.Random, lines: Lines) -> None:
    label, body, *disclosures = list_row(chance, lines)[0]
    lines.insert(chance.randrange(len(lines) + 1), [label, change_json(body, key="NEW"), *disclosures])


def alter_disclosure(chance: random.Random, lines: Lines) -> None:
    line = choose(chance, lines, lambda one: one[2:])
    salt, _ = json.loads(from_base64url(line.pop().decode()))
    line.append(to_base64url(json.dumps([salt, "0.01"]).encode()).encode())


def move_disclosure(chance: random.Random, lines: Lines) -> None:
    source = choose(chance, lines, lambda one: one[2:])
    digest = to_base64url(hashlib.sha256(source[-1]).digest()).encode()
    choose(chance, lines, lambda one: digest not in one[1]).append(source.pop())


def repeat_disclosure(chance: random.Random, lines: Lines) -> None:
    line = choose(chance, lines, lambda one: one[2:])
    line.append(line[-1])


OF_EACH_TRAIL = [leave_out_entry, leave_out_last_entries, repeat_entry, swap_entries, alter_label, alter_body]
OF_COLLECTIONS = [withhold_body, leave_out_row, withhold_row, add_row, alter_disclosure, move_disclosure,
                  repeat_disclosure]


def read_bare(statement: Path) -> Parts:
    """Without the workbook, the program cannot refuse a statement merely because the cells differ."""
    return with_scope(without(unpack(statement), "statement.xlsx"), workbook=None)


def falsifying(trail: str, falsify: Callable[[random.Random, Lines], None]) -> Callable[[], None]:
    def case() -> None:
        chance = random.Random(f"{SEED} {trail} {falsify.__name__}")
        for statement in [OF_ALPHA, OF_ALL] * ROUNDS:
            parts = read_bare(statement)
            falsify(chance, lines := read_trail(parts, trail))
            expect_refusal(pack(with_trail(parts, trail, lines)), network)
    return case


def true_statements_give_equal_reports() -> None:
    table = expect_report(OF_ALPHA, network)["collections"]["weights"]
    assert list(table["rows"]) == list(rows) and table["changes"] == changes and table["signed"] == {"A1": ["checked"]}
    assert table["totals"] == {member: {"sum": add_up(rows, member)} for member in ("mass", "price")}
    assert expect_report(OF_ALL, network)["collections"]["weights"]["totals"]["price"] == {"missing": 1}
    for statement in OF_ALPHA, OF_ALL:
        assert expect_report(pack(read_bare(statement)), network) == expect_report(statement, network)
    expect_refusal(OF_ALL, "0" * 64, "another network")


def withholding_an_author() -> None:
    parts = read_bare(OF_ALPHA)
    for trail in "weights", "epochs":
        for author in {json.loads(line[1])["wallet"] for line in read_trail(parts, trail) if is_shown(line)}:
            for chosen in slice(None), slice(-1, None):
                lines = read_trail(parts, "wallets")
                for line in [one for one in lines if json.loads(one[0])["key"] == author][chosen]:
                    withhold_body(random.Random(), [line])
                expect_refusal(pack(with_trail(parts, "wallets", lines)), network, "withholds an entry of the wallet")


def claiming_more_than_is_shown() -> None:
    for members in {"owner": None}, {"owner": "beta"}, {"at": 2**33}:
        expect_refusal(pack(with_scope(read_bare(OF_ALPHA), **members)), network)


def leaving_out_disclosures() -> None:
    parts, chance = read_bare(OF_ALPHA), random.Random(SEED)
    true = expect_report(OF_ALPHA, network)["collections"]["weights"]
    for _ in range(3 * ROUNDS):
        lines = read_trail(parts, "weights")
        # The disclosure of a file stays, because the file would be refused without it.
        left_out = chance.choice([one for line in lines for one in line[2:]
                                  if b"sha256" not in from_base64url(one.decode())])
        lines = [[field for field in line if field != left_out] for line in lines]
        table = expect_report(pack(with_trail(parts, "weights", lines)), network)["collections"]["weights"]
        assert table["undisclosed_changes"] > true["undisclosed_changes"]
        assert table["totals"]["price"] in (true["totals"]["price"], {"missing": 1})
        assert (table["rows"] == true["rows"]) == (table["undisclosed"] == true["undisclosed"])


def falsifying_files() -> None:
    parts, other = read_bare(OF_ALPHA), REPORT.upper()
    (name,) = (one for one in parts if one.startswith("files/"))
    added = {f"files/{hashlib.sha256(other).hexdigest()}": other}
    expect_refusal(pack(parts | {name: other}), network, "stated hash")
    expect_refusal(pack(parts | added), network, "No record")
    expect_refusal(pack(without(parts, name) | added), network, "No record")
    assert [expect_report(pack(one), network)["missing_files"] for one in (parts, without(parts, name))] == [0, 1]


def falsify_sheet(chance: random.Random, text: str, kind: str) -> str:
    pattern = r"<c [^>]*[^/]>.*?</c>" if "cell" in kind else r"<row[ >].*?</row>"
    first, second = sorted(chance.sample(list(re.finditer(pattern, text, re.S)), 2), key=re.Match.start)
    if kind == "swap rows":
        contents = [re.sub(r' r="[A-Z]*\d+"', "", one[0]) for one in (second, first)]
        return text[:first.start()] + contents[0] + text[first.end():second.start()] + contents[1] + text[second.end():]
    replacement = {"leave out a cell": "", "alter a cell": re.sub(r"(?=</[vt]>)", "1", second[0]),
                   "leave out a row": "", "add a row": second[0] * 2,
                   "hide a row": second[0].replace("<row", '<row hidden="1"', 1)}[kind]
    return text[:second.start()] + replacement + text[second.end():]


def falsifying_the_workbook() -> None:
    """Nobody signs its hash.  So only the program can refuse it, and the others say that they have not compared it."""
    parts, chance = unpack(OF_ALPHA), random.Random(SEED)
    with zipfile.ZipFile(io.BytesIO(parts["statement.xlsx"])) as file:
        workbook = {name: file.read(name) for name in file.namelist()}

    def repair(changed: Parts) -> Path:
        content = pack(workbook | changed).read_bytes()
        return pack(with_scope(parts | {"statement.xlsx": content}, workbook=hashlib.sha256(content).hexdigest()))
    expect_report(repair({}), network)
    sheets = [name for name, text in workbook.items() if text.count(b"</row>") > 2]
    kinds = ["leave out a cell", "alter a cell", "leave out a row", "add a row", "hide a row", "swap rows"]
    for kind in kinds * ROUNDS:
        sheet = chance.choice(sheets)
        changed = {sheet: falsify_sheet(chance, workbook[sheet].decode(), kind).encode()}
        expect_refusal(pack(parts | {"statement.xlsx": pack(workbook | changed).read_bytes()}), network, "stated hash")
        repaired = repair(changed)
        assert isinstance(verify_in_program(repaired, network), str), (kind, sheet)
        for verify in verify_in_page, verify_in_python:
            assert verify(repaired, network)["workbook"] == "unchecked"


def continuing_an_earlier_statement() -> None:
    for statement in OF_ALL, REWRITTEN:
        expect_report(statement, network, BEFORE_BACKUP)
    for earlier in OF_ALPHA, OF_ALL:
        expect_refusal(REWRITTEN, network, "does not continue the earlier statement", earlier)
    expect_refusal(BEFORE_BACKUP, network, "does not continue the earlier statement", OF_ALL)


def rewriting_a_vouched_history() -> None:
    def outsiders(statement: Path) -> Json:
        tables = [verify(statement, network, authority=authority.root)["collections"]["weights"]
                  for verify in (verify_in_page, verify_in_program)]
        by_page, by_program = ({name: table[name] for name in ("seen", "sealed") if name in table} for table in tables)
        assert by_page == by_program, tables
        return by_page
    assert list(outsiders(OF_ALPHA)) == ["seen", "sealed"] and not outsiders(REWRITTEN)
    expect_report(pack(read_bare(OF_ALL) | {"heads/16.jwt": VOUCHED_HEAD}), network)
    expect_refusal(pack(read_bare(REWRITTEN) | {"heads/16.jwt": VOUCHED_HEAD}), network, "its older head")


run_cases({
    **{f"{one.__name__} in {trail}": falsifying(trail, one)
       for trail, kinds in (("weights", OF_EACH_TRAIL + OF_COLLECTIONS), ("wallets", OF_EACH_TRAIL),
                            ("epochs", [*OF_EACH_TRAIL, withhold_body])) for one in kinds},
    **{case.__name__: case for case in (
        true_statements_give_equal_reports, withholding_an_author, claiming_more_than_is_shown, leaving_out_disclosures,
        falsifying_files, falsifying_the_workbook, continuing_an_earlier_statement, rewriting_a_vouched_history)},
})
