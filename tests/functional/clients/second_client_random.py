"""The program and the second client agree about random chains of all protocol versions. The second
client builds chains with valid and invalid votes and follow-up blocks, changes of roles, approvals,
and random programs. Both clients must find the same roots, and refuse invalid blocks by the same
rules."""
import json
import random
import re
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, TESTS
from blocks import Lines, read_block
from chain import Chain
from compose import ChainBuilder, Signer
from encoding import RuleBroken
from finality import voters_of
from headers import is_follow_up
from image import Image, image_text
from verify import add_blocks

NAMES = ("founder", "alice", "bob", "carol", "dave", "erin", "frank", "grace")
KEYS = {name: Signer.read(TESTS / f"keys/{name}.pem") for name in NAMES}
FOUNDER = KEYS["founder"]
MEMBERS = [name for name in KEYS if name != "founder"]
ROLES = ([], ["witness"], ["miner", "witness"], ["admin", "witness"], ["miner"])


def rule_of_program(text):
    """The rule that the blocks break according to the program, or None."""
    file = FOLDER / "random.txt"
    file.write_bytes(text.encode("latin-1"))
    result = subprocess.run([JOTCHAIN, "verify", file], env=ENV, capture_output=True, text=True)
    assert result.returncode == 1, result  # also for valid blocks, because there is no trust file
    rule = re.search(r"\(rule (\d\.\d\d)", result.stdout)
    assert rule or "blocks are valid" in result.stdout, result
    return rule and rule[1]


def rule_of_client(text, parent):
    chain = Chain()
    chain.last = parent
    try:
        add_blocks(chain, text, None)
    except RuleBroken as broken:
        return broken.rule
    return None


def agree_on_changed_bit(chain, rng):
    """Both clients find the same broken rule, or none. Returns it."""
    text = chain.text()
    at = rng.randrange(len(text))
    text = text[:at] + chr(ord(text[at]) ^ 1 << rng.randrange(8)) + text[at + 1:]
    parent, start = chain.tip, len(text)  # the second client knows the blocks before the change
    while start > at:
        parent, start = parent.parent, start - parent.content.size
    found, ours = rule_of_program(text), rule_of_client(text[start:], parent)
    assert found == ours, (chain.tip.network, at, found, ours)
    return found


class RandomNetwork:
    """A chain of random blocks. `refused` contains the rules that invalid blocks have broken."""

    def __init__(self, seed, version):
        self.seed, self.rng, self.refused = seed, random.Random(seed), set()
        pick = self.rng.choice
        self.interval = pick([1, 2, 3, 4])
        self.chain = ChainBuilder(
            FOUNDER, checkpoint_interval=self.interval, finality_timeout_blocks=pick([100, 17_280]),
            segment_blocks_max=pick([1, 3, 7]), segment_bytes_max=pick([1_024, 5_000, 10**6]),
            protocol_version=version, difficulty_min=1 if version == 1 else pick([2, 2, 300]))
        self.vote_probability = pick([0.1, 0.5, 0.9])
        self.chain.add()
        # In block 2 the founder needs no approval, although other wallets become admins.
        self.chain.add(self.chain.transaction(FOUNDER, *(
            {"action": "register_wallet", "roles": pick(ROLES),
             "token": self.chain.wallet_token(KEYS[name])} for name in MEMBERS)))

    def votes(self):
        tip, rng = self.chain.tip, self.rng
        newest = tip.ancestor(tip.height // self.interval * self.interval)
        found = []
        if rng.random() < self.vote_probability and newest.height > tip.finality()["final"]:
            found = [self.chain.vote(key, newest.height) for key in KEYS.values()
                     if key.kid in voters_of(newest)]
        for _ in range(rng.choice([0, 0, 1, 2])):
            back = rng.choice([0, 0, 0, 1, self.interval])
            change = {"aud": "0" * 64} if rng.random() < 0.1 else {}
            found.append(self.chain.vote(KEYS[rng.choice(list(KEYS))],
                                         max(newest.height - back, 1), **change))
        return found

    def action(self):
        wallet, kind = KEYS[self.rng.choice(MEMBERS)], self.rng.random()
        if kind < 0.7:
            give = self.rng.choice(ROLES)
            return {"action": "set_roles", "wallet": wallet.kid, "give": give,
                    "take": [role for role in ("admin", "miner", "witness") if role not in give]}
        if kind < 0.75:
            return {"action": "revoke_wallet", "wallet": wallet.kid}
        ends = {"aud": self.chain.tip.network, "source": {"height": 0, "id": "a" * 64}}
        target = {"finality": "c" * 64, "height": 4}
        votes = [wallet.sign("vote+jwt", {**ends, "target": {**target, "id": end * 64}})
                 for end in "ab"]
        return {"action": "evidence", "votes": votes}

    def transactions(self):
        if self.rng.random() > 0.2:
            return []
        signer = self.rng.choice([FOUNDER, FOUNDER, KEYS[self.rng.choice(MEMBERS)]])
        return [self.chain.transaction(signer, self.action())]

    def options(self):
        """The kind and the time of the next block."""
        return {"gap": self.rng.randrange(1, 12)}

    def propose(self, entries, miner, **options):
        """Adds a block. Returns False if it is invalid; then the program must refuse it, too."""
        block = self.chain.block(entries, miner=miner, **options or self.options())
        try:
            self.chain.chain.add(parse_block(block))
        except RuleBroken as broken:
            self.refused.add(broken.rule)
            found = rule_of_program(self.chain.text(block))
            assert found == broken.rule, (self.seed, self.chain.tip.height, found, broken)
            return False
        self.chain.lines.append(block)
        return True

    def grow(self, blocks):
        for _ in range(blocks):
            seqs = dict(self.chain.seqs)
            entries = [*self.votes(), *self.transactions()]
            miner = self.rng.choice([FOUNDER, FOUNDER, KEYS[self.rng.choice(MEMBERS)]])
            if not self.propose(entries, miner):
                self.chain.seqs = seqs
                if not any(self.propose([entry], FOUNDER) for entry in entries):
                    self.propose([], FOUNDER)
                self.chain.seqs = self.last_seqs()

    def last_seqs(self):
        found = {key.kid: self.chain.tip.state.get("seqs", key.kid) for key in KEYS.values()}
        return {kid: record["seq"] for kid, record in found.items() if record}


class LedNetwork(RandomNetwork):
    """Most blocks try to be follow-up blocks, or to have the time of their parent."""

    def options(self):
        return {"gap": self.rng.choice([0, 0, 0, 1, 7]), "follows_up": self.rng.random() < 0.7}


class RandomAdmins(RandomNetwork):
    """Four admins propose and approve changes, replace their keys, and pause for 90 days."""

    def __init__(self, seed, version):
        self.seed, self.rng, self.refused = seed, random.Random(seed), set()
        self.chain = ChainBuilder(FOUNDER, protocol_version=version)
        self.keys = {KEYS[name].kid: KEYS[name] for name in NAMES[:4]}
        self.spare, self.members = [KEYS[name] for name in NAMES[4:]], set()
        self.chain.add(self.chain.transaction(FOUNDER, *(
            {"action": "register_wallet", "roles": ["admin"], "token": self.chain.wallet_token(key)}
            for key in list(self.keys.values())[1:])))
        self.chain.add()

    def action(self):
        if self.rng.random() < 0.3:
            return {"action": "set_params", "after": 64,
                    "changes": {"interval_seconds": self.rng.randrange(1, 9)}}
        roles = self.rng.choice([(["admin"], []), (["admin"], []), ([], ["admin"])])
        return {"action": "set_roles", "wallet": self.rng.choice(list(self.keys)[1:]),
                **dict(zip(("give", "take"), roles))}

    def step(self):
        changes = {place.removeprefix("changes/"): change for place, change
                   in self.chain.tip.state.as_object().items() if place.startswith("changes/")}
        self.members.update(*changes.values())
        wallet, kind, new_key = self.rng.choice(list(self.keys)), self.rng.random(), None
        if kind < 0.2 and self.spare and wallet != FOUNDER.kid:  # the founder's key mines
            new_key = self.spare.pop()
            action = {"action": "set_key", "wallet": wallet,
                      "token": self.chain.wallet_token(new_key, sub=wallet)}
        elif kind < 0.4 or not changes:
            action = {"action": "propose_change", "actions": [self.action()]}
        else:
            change = max(changes, key=lambda one: changes[one]["height"])
            action = {"action": "approve_change", "change": change}
            if kind > 0.9:
                self.chain.add(gap=90 * 86_400)
                wallet = changes[change]["proposer"]
        seq = (self.chain.tip.state.get("seqs", wallet) or {"seq": 0})["seq"] + 1
        entry = self.chain.transaction(self.keys[wallet], action, wallet=wallet, seq=seq)
        if self.propose([entry], FOUNDER) and new_key:
            self.keys[wallet] = new_key


def parse_block(lines):
    return read_block(Lines("".join(line + "\n" for line in lines)))


refused, final, segments, follow_ups = set(), 0, 0, 0
for seed in range(1, 9):
    network = RandomNetwork(seed, 1) if seed <= 4 else LedNetwork(seed, 2 + seed % 2)
    network.grow(45)
    assert rule_of_program(network.chain.text()) is None, seed
    refused |= network.refused
    final = max(final, network.chain.tip.finality()["final"])
    blocks = network.chain.chain.blocks.values()
    segments += sum(block.content.named_segment is not None for block in blocks)
    follow_ups += sum(is_follow_up(block.content.token.payload, block.parent.work)
                      for block in blocks if block.parent)
    refused |= {agree_on_changed_bit(network.chain, network.rng) for _ in range(30)}
assert final > 10 and segments > 10 and follow_ups > 40, (final, segments, follow_ups)
assert refused >= {"1.02", "2.03", "3.02", "3.09", "3.11", "3.12", "3.14", "3.23", "4.02", "6.01",
                   "6.03", "6.04"}, refused

for version, seeds in (1, [1]), (2, [1, 2]), (3, [3, 4]):
    members = set()
    for seed in seeds:
        network = RandomAdmins(seed, version)
        for _ in range(40):
            network.step()
        assert rule_of_program(network.chain.text()) is None and "5.21" in network.refused, seed
        members |= network.members
    assert members & {"admins", "keys"} == ({"admins", "keys"} if version >= 2 else set()), members

# A chain switches to version 2, and reaches the end of the first lease. No vector has one that long.
chain = ChainBuilder(FOUNDER, checkpoint_interval=2, difficulty_min=2)
chain.add(chain.transaction(FOUNDER, {"action": "set_params", "after": 64,
                                      "changes": {"protocol_version": 2}}))
while chain.tip.height < 1_022:
    chain.add()
chain.add(chain.vote(FOUNDER, 1_022))
last = chain.block(follows_up=True)
assert rule_of_program(chain.text(last)) == rule_of_client("\n".join([*last, ""]), chain.tip) == "3.23"
chain.add()
chain.add(follows_up=True)
assert rule_of_program(chain.text()) is None

# Random programs. The gas and the pc in the receipts show whether the ports have the same prices,
# results and traps. The heads show whether their writes give the same trails.
KEYS_OF_RECORDS = ["k1", "k2", "", "x" * 128, "x" * 129, "a\x01", "a\x7f", "\U0001f600z"]
DEEP = [1]
for _ in range(23):
    DEEP = [DEEP]
CONSTANTS = ["items", "other", "undeclared", *KEYS_OF_RECORDS, "a", "b", " " * 300, "y" * 256,
             "y" * 257, 0, -5, 2**53 - 1, True, False, None, [], [1, 2, 3], {}, DEEP, [DEEP],
             {"a": 1, "b": "two"}, {"a": DEEP}, "\u00e9\U0001f600\n\"\\", "admin"]
NUMBERS = [0, 1, 2, 3, -1, 5, 63, 64, -2**63, 2**63 - 1, 2**53 - 1, 2**53, 2**32, 300]
R, X, Y, PTR, MEM, JUMP = -2, -4, -5, -6, -7, -13
NUMBER, RECORD, COLLECTION = "a number", "a record's key", "a collection"
# For each trigger, the kinds of X, Y and v. None means any handle.
OPERANDS = {
    -16: (dict, None, str), -17: (None, None, int), -18: (None, None, NUMBER),
    -19: (None, None, None), -20: (COLLECTION, None, RECORD), -21: (COLLECTION, RECORD, None),
    -22: (COLLECTION, None, RECORD), -23: (dict, str, None), -25: (str, None, str),
    -26: (str, None, None), -27: (None, None, str), -33: (None, None, str),
    -34: (COLLECTION, None, RECORD), -43: (list, None, NUMBER), -44: (None, None, str),
    -46: (list, None, None), -47: (None, None, None), -48: (None, None, str),
    -49: (None, None, bool), -50: (None, None, NUMBER), -51: (str, NUMBER, NUMBER)}
OPERANDS |= {port: (NUMBER, None, NUMBER) for port in (*range(-32, -28), *range(-42, -34))}
HANDLES = {kind: [i for i, value in enumerate(CONSTANTS, 1) if type(value) is kind]
           for kind in (str, int, bool, list, dict)}
HANDLES |= {COLLECTION: [1, 1, 1, 2, 3], RECORD: [4, 4, 5, 5, 6, 7, 8, 9, 10, 11],
            NUMBER: [], None: range(1, len(CONSTANTS) + 3)}
GIVING = [-8, -9, -10, -11, -12, -14, -45, -4, -6, -7, -1, -52]
SCRATCH, SCRATCH_CELLS = 400, 40


def random_program(rng):
    """A program that sets operands from constants or earlier results, and calls random triggers."""
    numbers, code = [], []

    def cell(value):
        numbers.append(value)
        return len(numbers) - 1 + 300

    def operand(kind):
        if kind is NUMBER:
            return cell(rng.choice(NUMBERS))
        if rng.random() < 0.1:
            return SCRATCH + rng.randrange(SCRATCH_CELLS)
        return cell(rng.choice(HANDLES[kind if rng.random() < 0.98 else None]))

    def emit(a, b):
        code.extend((a, b, len(code) + 3))

    for _ in range(rng.randrange(2, 12)):
        port = rng.choice(list(OPERANDS))
        for target, kind in zip((X, Y, port), OPERANDS[port]):
            emit(operand(kind), target)
        if rng.random() < 0.6:
            emit(rng.choice([*[R] * 20, *GIVING]), SCRATCH + rng.randrange(SCRATCH_CELLS))
        if rng.random() < 0.05:
            emit(operand(NUMBER), PTR)
            emit(operand(NUMBER), MEM)
    emit(cell(-1), JUMP)
    cells = code + [0] * (300 - len(code)) + numbers
    return Image(0, len(cells), False, cells, CONSTANTS)


def register_function(name, image, gas_max):
    params = {"type": "object", "additionalProperties": False,
              "properties": {"a": {"type": "array", "items": {"type": "integer"}}}}
    token = FOUNDER.sign("function+jwt", {
        "name": name, "version": 1, "params": params, "image": image_text(image), "cells": 450,
        "gas_max": gas_max, "collections": ["items", "other"], "roles": [], "iat": 0})
    return {"action": "register_function", "token": token}


rng, chain = random.Random(11), ChainBuilder(FOUNDER, protocol_version=3)
chain.add()
for number in range(120):
    gas_max = rng.choice([100_000, 100_000, rng.randrange(60, 600),
                          rng.randrange(600, 9_000)])
    action = register_function(f"f{number}", random_program(rng), gas_max)
    chain.add(chain.transaction(FOUNDER, action))
statuses = []
for number in range(120):
    before = len(chain.lines)
    chain.add(chain.transaction(FOUNDER, {"action": f"f{number}", "a": [1, number]}))
    statuses.append(json.loads(chain.receipts[0])["status"])
    if number % 10 == 9:
        assert rule_of_program(chain.text()) is None, number
assert {0, 1, 2, 3} <= set(statuses), statuses
print(f"broken rules {sorted(filter(None, refused))}, statuses {statuses}")
