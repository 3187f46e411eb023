"""More students than fit on one page of a list, and corrections that move two of them to another page."""
import json

from harness import student, wait_for
from wallets import post

COUNT = 1_100
KEYS = [f"S{number:03}" for number in range(1, COUNT + 1)]


def register_all(node, wallet):
    """Names and departments have the order of the numbers."""
    actions = [json.loads(student(number, f"N{number:04}", f"D{number:04}")) for number in range(1, COUNT + 1)]
    for first in range(0, COUNT, 50):
        assert "id" in post(node, *wallet.sign(node, *actions[first:first + 50]))
    wait_for("the students", lambda: node.get("/v1/records/students?limit=0")["total"] == COUNT)


def correct(node, wallet, names):
    """`names` has the new name and department by the number of the student."""
    wallet.submit(node, *(json.loads(student(number, name, name)) | {"action": "update_student"}
                          for number, name in names.items()))
