"""A year of changes in a register of three laboratories, and a plain model of its rows."""
import copy
import decimal
from collections.abc import Callable
from pathlib import Path

from competitors import Laboratory, give, start_laboratories, wait_for_each_other
from harness import FOLDER, wait_for
from laboratories import register_contract, sign_in
from auditing.verifiers import Json, new_path

CONTRACT = """contract stock version 1;

collection weights owned, keep history 10 years {
    key id: string(1..32) label "ID";
    place: string(1..60);
    mass: decimal(3) label "Mass in g";
    price?: private(owner) decimal(2);
    customer?: private(owner) string(1..200);
    report?: private(owner) file;
    create, update, delete, erase by clerk;
    sign checked "Checked" by clerk, not author;
}

action transfer(weight: ref weights, to: string(1..64)) by clerk {
    weights[weight].owner = to;
}
"""
RENAMED = CONTRACT.replace("version 1", "version 2").replace("place: string(1..60)",
                                                             "location: string(1..60) was place")
REPORT = b"The weight was compared with the reference.\n"
ERASED_CUSTOMER = "Erika Mustermann"
# Texts of the competitors, which must be in no statement of alpha.
RIVALS = ["Rival", "RIVAL"]


class Register:
    """`rows` is the model.  `pass_time` is called with the MM-DD of each day on which something happens."""

    def __init__(self, pass_time: Callable[[str], None] = lambda _: None) -> None:
        self.alpha, self.beta, self.gamma = self.nodes = start_laboratories("Metrology Register")
        self.pass_time = pass_time
        self.rows: dict[str, Json] = {}
        self.revisions: dict[str, int] = {}
        self.changes_of_alpha = 0
        register_contract(self.alpha, CONTRACT)
        wait_for_each_other(self.nodes)
        for node in self.nodes:
            self.submit(node, give(node.wallet, "clerk", "reads_weights"), give(node.clerk, "reads_weights"),
                        as_manager=True)

    def submit(self, node: Laboratory, *actions: Json, as_manager: bool = False) -> None:
        sign_in(node, node.wallet if as_manager else node.clerk).submit_and_follow(*actions)

    def wait_for_readers(self) -> None:
        def reads(node: Laboratory) -> bool:
            private = node.status().get("private", {})
            return bool(private.get("is_current")) and "weights" in private["reads"]
        wait_for("the readers", lambda: all(map(reads, self.nodes)))

    def note(self, key: str, row: Json | None) -> None:
        self.changes_of_alpha += any(one and one["owner"] == "alpha" for one in (self.rows.pop(key, None), row))
        self.revisions[key] = self.revisions.get(key, 0) + 1
        if row:
            self.rows[key] = row

    def create(self, node: Laboratory, *records: Json) -> None:
        self.submit(node, *({"action": "create_weight", "record": record} for record in records))
        for record in records:
            self.note(record["id"], record | {"owner": node.name})

    def correct(self, node: Laboratory, key: str, reason: str, **members: object) -> None:
        record = {name: value for name, value in self.rows[key].items() if name != "owner"} | members
        self.submit(node, {"action": "update_weight", "record": record, "revision": self.revisions[key],
                           "reason": reason})
        self.note(key, record | {"owner": node.name})

    def delete(self, node: Laboratory, key: str, reason: str) -> None:
        self.submit(node, {"action": "delete_weight", "id": key, "reason": reason})
        self.note(key, None)

    def sign(self, node: Laboratory, key: str) -> None:
        self.submit(node, {"action": "sign_weight_checked", "id": key, "revision": self.revisions[key]},
                    as_manager=True)
        self.note(key, self.rows[key])

    def hand_over(self, node: Laboratory, key: str, to: Laboratory) -> None:
        self.submit(node, {"action": "transfer", "weight": key, "to": to.name})
        self.note(key, self.rows[key] | {"owner": to.name})
        wait_for_each_other(self.nodes)

    def erase_customer(self, key: str, reason: str) -> None:
        self.submit(self.alpha, {"action": "erase_weight", "id": key, "erased": ["customer"], "reason": reason})
        self.note(key, {name: value for name, value in self.rows[key].items() if name != "customer"})
        self.changes_of_alpha += 1  # The erasure is an entry of its own.

    def rename_place(self) -> None:
        register_contract(self.alpha, RENAMED)
        for row in self.rows.values():
            row["location"] = row.pop("place")
        wait_for_each_other(self.nodes)

    def play_first_quarter(self) -> dict[str, Json]:
        """Returns the rows of alpha."""
        alpha, beta, gamma = self.nodes
        self.wait_for_readers()
        (FOLDER / "report.txt").write_bytes(REPORT)
        report = sign_in(alpha, alpha.clerk).upload(FOLDER / "report.txt", action="create_weight",
                                                    argument="record.report")
        self.create(alpha, weight("A1", "100.002", price="19.90", customer="Example Ltd"),
                    weight("A2", "0.500", price="5.05", customer=ERASED_CUSTOMER),
                    weight("A3", "20.000", price="7.00", customer="=1+1"), weight("A4", "1.000"),
                    weight("A5", "2.000", price="0.10", report=report), weight("A6", "3.000", customer="Gone & Co"))
        self.create(beta, weight("RIVAL1", "7.777", "Rival hall", price="777.77", customer="Rival customer"),
                    weight("B2", "50.000"))
        self.create(gamma, weight("RIVAL2", "8.888", "Rival cellar"))
        self.pass_time("03-31")
        self.correct(alpha, "A1", "Typing error", mass="100.020", price="21.90")
        self.correct(beta, "RIVAL1", "Rival reason", mass="7.778")
        self.delete(alpha, "A6", "Scrapped")
        self.hand_over(alpha, "A4", gamma)
        self.hand_over(beta, "B2", alpha)
        self.correct(gamma, "A4", "Rival move", place="Rival shelf")
        self.erase_customer("A2", "Request 17")
        self.rename_place()
        self.sign(alpha, "A1")
        return copy.deepcopy({key: row for key, row in sorted(self.rows.items()) if row["owner"] == "alpha"})

    def play_rest_of_year(self) -> None:
        self.pass_time("04-01")
        self.correct(self.alpha, "A1", "Later reason", mass="99.999", customer="Later customer")
        self.delete(self.gamma, "RIVAL2", "Rival deletion")
        self.pass_time("12-30")
        self.create(self.alpha, {"id": "LATER", "location": "Later hall", "mass": "4.000"})
        self.delete(self.alpha, "A3", "Later deletion")

    def make_statement(self, *options: object) -> Path:
        self.alpha.cli("statement", "weights", "--disclose-all", "--files", *options, "-o", path := new_path())
        return path


def weight(key: str, mass: str, place: str = "Hall 1", **members: object) -> Json:
    return {"id": key, "place": place, "mass": mass} | members


def add_up(rows: dict[str, Json], member: str) -> str:
    return str(sum(decimal.Decimal(row.get(member, 0)) for row in rows.values()))
