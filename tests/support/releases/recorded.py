"""Runs nodes on the files that a release has written, and compares their answers with the recorded ones."""
import json
import time

from harness import FOLDER, Node, clock_ahead

WEBHOOK_ADDRESS = ("127.0.54.1", 18054)  # of the recorded webhook; no other test uses it
VOUCHED = "--authority-cert=root.pem", "--require-stamp", "--witness-policy=witnesses.policy", "--require-witnesses"
TEN_YEARS = 10 * 365 * 86_400


def contains(new, old):
    """An answer may gain members."""
    if isinstance(old, dict):
        return isinstance(new, dict) and all(name in new and contains(new[name], old[name]) for name in old)
    if isinstance(old, list):
        return isinstance(new, list) and len(new) == len(old) and all(map(contains, new, old))
    return new == old


def make_node(folder, facts, later=0):
    node = Node(str(folder.relative_to(FOLDER)))
    node.env = clock_ahead(facts["time"] + 60 + later - int(time.time()))
    return node


def ask(node, command):
    """Returns the answer to a command, or a list if it prints several objects."""
    answers = json.loads("[" + node.cli(*command, "--json").replace("}\n{", "},{") + "]")
    return answers[0] if len(answers) == 1 else answers


def check_answers(node, answers):
    for command, old in answers:
        new = ask(node, command)
        assert contains(new, old), (command, new, old)
