"""A network that has the built-in contracts of release eab3a6f."""
import time

from harness import FOLDER, TESTS
from homes import FOUNDER, ChainBuilder, write_blocks

ROLES = ["reads_certificates", "reads_grades", "reads_students"]


def start_old_network(node):
    """The node must have the wallet of the founder, who is the only admin and the only reader."""
    chain = ChainBuilder(FOUNDER, iat=int(time.time()) - 60, interval_seconds=1)
    chain.add()
    chain.add(chain.transaction(FOUNDER, {"action": "set_roles", "wallet": FOUNDER.kid, "give": ROLES, "take": []}))
    write_blocks(node, chain).start("--alone", "--vote-without-history", "--api-rate", 0)
    certificates = FOLDER / "certificates.jot"
    certificates.write_text((TESTS.parent / "contracts/certificates.jot").read_text().partition("\ntest ")[0]
                            .replace("version 2;", "version 1;").replace(", publisher", ""))
    for source in TESTS / "contracts/campus_version_1.jot", certificates:
        node.cli("contract", "register", source)
    return node


def add_pairs(*pairs):
    """Returns the actions that add the courses and the students, without an enrolment."""
    return [action for course, student in pairs for action in (
        {"action": "add_course", "course": {"id": course, "name": f"Course {course}", "department": "CS"}},
        {"action": "register_student", "student": {"id": student, "name": f"Name {student}", "department": "CS"}})]


def call(action, pair, **more):
    return {"action": action, "course": pair[0], "student": pair[1], **more}
