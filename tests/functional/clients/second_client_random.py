"""The program and the second client agree about random chains of all protocol versions. The second
client builds chains with valid and invalid votes and follow-up blocks, changes of roles, approvals,
contracts, and random programs. Both clients must find the same roots, and refuse invalid blocks by
the same rules."""
import json
import random
import re
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, TESTS
from authority import Record
from blocks import Lines, read_block
from chain import Chain
from compose import ChainBuilder, Signer
from encoding import RuleBroken, sha256_hex
from finality import voters_of
from headers import is_follow_up
from image import Image, image_text
from part_uploads import id_of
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


class RandomContracts(RandomNetwork):
    """Three admins of a network of version 4 register and retire two contracts, whole and in parts.
    A contract consists of tables. A table has one function, one collection and a revision, and
    equal revisions give equal parts. Both contracts can claim the table `common`."""

    ADMINS = (FOUNDER, KEYS["alice"], KEYS["bob"])
    IMAGE = image_text(Image(0, 3, False, [3, -13, 0, -1], []))

    def __init__(self, seed: int) -> None:
        self.seed, self.rng, self.refused = seed, random.Random(seed), set()
        self.chain = ChainBuilder(FOUNDER, protocol_version=4, tx_gas_max=5_000_000)
        self.version = 0
        self.uploaded: list[str] = []
        self.revisions = dict.fromkeys(("common", "shop_a", "shop_b", "bank_a", "bank_b"), 0)
        self.chain.add(self.chain.transaction(FOUNDER, *(
            {"action": "register_wallet", "roles": ["admin"], "token": self.chain.wallet_token(key)}
            for key in self.ADMINS[1:])))
        self.chain.add()

    def send(self, *requests: tuple[Signer, list[Record]]) -> str | None:
        """Adds a block with a transaction for each request that has actions. Returns the id of the
        last transaction, or None if the block is invalid."""
        self.chain.seqs = self.last_seqs()
        entries = [self.chain.transaction(key, *actions) for key, actions in requests if actions]
        return sha256_hex(entries[-1]) if self.propose(entries, FOUNDER) else None

    def function_part(self, table: str) -> Record:
        return {"name": "add_" + table, "params": {"type": "object", "additionalProperties": False},
                "image": self.IMAGE, "cells": 4, "gas_max": 100 + self.revisions[table] // 2,
                "collections": [table], "roles": [f"role_{number:02}" for number in range(17)]}

    def description_part(self, contract: str, table: str) -> Record:
        """An odd revision changes the description and keeps the function."""
        flags = {"shared": True} if self.revisions[table] % 2 else {}
        return {"name": contract, "functions": {"add_" + table: id_of(self.function_part(table))},
                "collections": {table: flags}, "powerful_roles": ["edits_" + table]}

    def draw_whole(self, signer: Signer, contract: str, tables: list[str]) -> tuple[Record, list[Record]]:
        """The members of a contract token that depend on its form, and the arguments of its uploads."""
        source = "".join(f"table {table} \u00e9\n" for table in tables)
        tokens = [signer.sign("function+jwt", {**self.function_part(table), "iat": 0, "version": self.version})
                  for table in tables]
        members = {"source": sha256_hex(source), "functions": list(map(sha256_hex, tokens)),
                   "collections": {table: {} for table in tables}}
        return members, [{"source": source}, *({"token": token} for token in tokens)]

    def draw_parts(self, contract: str, tables: list[str]) -> tuple[Record, list[Record]]:
        """Like `draw_whole`, for a contract in parts. Some of these contracts have a defect."""
        sources = [{"source": f"table {table} \u00e9\n"} for table in tables]
        descriptions = [self.description_part(contract, table) for table in tables]
        source, defect = "".join(part["source"] for part in sources), self.rng.randrange(16)
        if defect == 0:
            descriptions[0]["name"] = "foreign"
        elif defect == 1:
            descriptions.append({**descriptions[0], "description": {"repeated": True}})
        elif defect == 2:
            source += "other"
        elif defect == 3:
            descriptions[0]["functions"] = {"renamed": id_of(self.function_part(tables[0]))}
        members = {"source": sha256_hex(source), "source_parts": list(map(id_of, sources)),
                   "parts": list(map(id_of, descriptions))}
        parts = [part for part in (*sources, *descriptions, *map(self.function_part, tables))
                 if self.rng.random() < (0.3 if self.is_registered(contract, part) else 0.97)]
        self.uploaded += map(id_of, parts)
        return members, [{"part": part} for part in parts]

    def is_registered(self, contract: str, part: Record) -> bool:
        """Whether the next version of the contract needs no upload of this part."""
        state, part_id = self.chain.tip.state, id_of(part)
        head = state.get("epochs", "contract." + contract) or {}
        kept = [] if "retired" in head else head.get("parts", [])
        return (state.has("epochs", "source_part." + part_id) or part_id in kept or any(
            part_id in state.get("epochs", "contract.part." + one)["functions"].values() for one in kept))

    def draw_action(self, signer: Signer) -> tuple[Record, list[Record]]:
        """An action that needs approval, and the uploads for it."""
        contract = self.rng.choice(["shop", "shop", "bank"])
        if self.rng.random() < 0.2:
            return {"action": "contract.retire", "name": contract}, []
        tables = self.rng.sample([contract + "_a", contract + "_b", "common"], self.rng.choice([1, 2, 2, 3]))
        self.revisions[self.rng.choice(tables)] += self.rng.randrange(2)
        self.version += self.rng.random() < 0.9 or self.version == 0
        members, uploads = (self.draw_whole(signer, contract, tables) if self.rng.random() < 0.25
                            else self.draw_parts(contract, tables))
        token = signer.sign("contract+jwt", {"name": contract, "iat": 0, "version": self.version, **members})
        return ({"action": "contract.register", "token": token},
                [{"action": "contract.upload", **arguments} for arguments in uploads])

    def draw_discard(self) -> Record:
        owner = {"wallet": self.rng.choice(self.ADMINS).kid} if self.rng.random() < 0.3 else {}
        return {"action": "contract.discard", "parts": self.rng.choices([*self.uploaded[-12:], "0" * 64], k=3), **owner}

    def apply(self, actions: list[Record], *before: tuple[Signer, list[Record]]) -> None:
        """Sends the requests in `before`, and proposes the actions. The next block approves them."""
        proposer, approver = self.rng.sample(self.ADMINS, 2)
        change = self.send(*before, (proposer, [{"action": "propose_change", "actions": actions}]))
        if change and not self.send((approver, [{"action": "approve_change", "change": change}])):
            self.send((proposer, [{"action": "withdraw_change", "change": change}]))

    def step(self) -> None:
        signer = self.rng.choice(self.ADMINS)
        drawn = [self.draw_action(signer) for _ in range(self.rng.choice([1, 1, 1, 2]))]
        uploads, kind = [upload for _, some in drawn for upload in some], self.rng.random()
        uploader = self.rng.choice(self.ADMINS) if kind < 0.1 else signer
        if kind > 0.8:
            uploads.append(self.draw_discard())
        elif kind > 0.72 and uploads:  # the uploads reach the end of their lifetime
            self.send((uploader, uploads))
            self.chain.add(gap=self.rng.choice([149, 150]) * 86_400)
            uploads = []
        self.apply([action for action, _ in drawn], (uploader, uploads))

    def free_former_admin(self) -> None:
        """An admin uploads a part and loses the role. The founder discards the parts of that wallet."""
        former, part = self.ADMINS[-1], {"source": "unused"}
        self.apply([{"action": "set_roles", "wallet": former.kid, "give": [], "take": ["admin"]}],
                   (former, [{"action": "contract.upload", "part": part}]))
        self.send((FOUNDER, [{"action": "contract.discard", "wallet": former.kid,
                              "parts": sorted({id_of(part), *self.uploaded})}]))
        assert not self.chain.tip.state.has("epochs", "uploaded." + former.kid), self.seed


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

network = RandomContracts(3)
for _ in range(30):
    network.step()
network.free_former_admin()
assert rule_of_program(network.chain.text()) is None
assert network.refused >= {"5.02", "5.10", "5.24", "5.25", "5.26"}, network.refused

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
