"""SPEC section 3: validates a block on its parent."""
from actions import Context
from blocks import work_hash
from encoding import RuleBroken, append_leaf, leaf_hash, list_root, peaks_root, require
from entries import apply_entry, receipt_line
from finality import find_wallet_by_key, update_witnesses
from genesis import validate_genesis
from headers import (check_leader_and_lease, check_position_and_work, check_time, difficulty_after,
                     is_in_window, work_of)
from params import HIGHEST_VERSION, rules_after
from segments import SegmentPosition, info_hash, segment_name
from tokens import key_of_modulus, open_entry
from usage import count_transaction

SPACING_SECONDS = 600  # after this time without a block, rule 3.10 does not apply
MINERS_LOST_SECONDS = 86_400  # after this time without a block, witnesses can mine


class ValidBlock:
    """A block that passed validation, the state after it, and what the next block depends on."""

    def __init__(self, content, parent, state):
        self.content, self.parent, self.state = content, parent, state
        self.id, self.height, self.iat = content.id, content.height, content.iat
        self.miner = state.get("keys", content.token.kid)["wallet"]
        self.work = work_of(content.token)
        self.work_hash = work_hash(content.token)
        self.peaks = append_leaf(parent.peaks if parent else (), leaf_hash(bytes.fromhex(self.id)))
        self.network = parent.network if parent else self.id
        self.segments = (parent.segments if parent else SegmentPosition()).after(
            content, state.get("params", "now")["params"])

    def ancestor(self, height):
        """The block at this height of the chain that ends here, or None."""
        block = self if 0 <= height <= self.height else None
        while block and block.height > height:
            block = block.parent
        return block

    def finality(self):
        return self.state.get("finality", "now")


def state_before_entries(parent, iat):
    """The state on which the entries of the next block are executed. `iat` is its time."""
    state = parent.state.copy()
    rules, is_new = rules_after(parent)
    if is_new:
        state.set("params", "now", rules)
        state.delete("params", "next")
    plan = dict(state.get("params", "next") or {})
    if "not_before" in plan and iat >= plan.pop("not_before"):
        state.set("params", "next", {**plan, "from": max(plan["from"], parent.height + 2)})
    return state


def last_tokens(parent):
    """The tokens of the parent and the grandparent of the next block."""
    return parent.content.token, parent.parent and parent.parent.content.token


def expected_difficulty(parent, params):
    return difficulty_after(*last_tokens(parent), params)


def validate_header(block, parent, rules, now):
    """Rules 3.05 to 3.14, 3.22 and 3.23."""
    follows_up = check_position_and_work(block.token, *last_tokens(parent), rules)
    validate_miner(block, parent, rules["params"])
    check_time(block.token, parent.content.token, rules, now)
    if follows_up:
        check_leader_and_lease(block.token, parent.content.token)
        require(is_in_window(block.height, parent.finality()), "3.23")
    require(block.token.payload["entries"]["count"] == len(block.entries)
            and block.token.payload["entries"]["root"] == list_root(
                entry.encode("latin-1") for entry in block.entries).hex(), "3.14")


def validate_miner(block, parent, params):
    """Rules 3.09 to 3.11."""
    wallet_id, wallet = find_wallet_by_key(parent.state, block.token.kid)
    gap = block.iat - parent.iat
    require(wallet and ("miner" in wallet["roles"]
                        or gap > MINERS_LOST_SECONDS and "witness" in wallet["roles"]), "3.09")
    if gap <= SPACING_SECONDS:
        miners = len(parent.state.get("roles", "miner")["wallets"])
        earlier = parent
        for _ in range(min(params["miner_spacing"], (miners + 1) // 2) - 1):
            if earlier.height <= 2:
                break
            require(earlier.miner != wallet_id, "3.10")
            earlier = earlier.parent
    require(key_of_modulus(wallet["jwk"]["n"]).signed(block.token), "3.11")


def execute(entries, parent, state, iat):
    """Executes the entries of the next block on `state`. Returns the lines of their receipts."""
    params, gas, receipts = rules_after(parent)[0]["params"], 0, []
    height = parent.height + 1
    context = Context(parent.state, state, parent.network, params, height, iat,
                      expected_difficulty(parent, params))
    if context.trails:
        context.trails.add_seeds(parent)
    for index, entry in enumerate(entries):
        try:
            token = open_entry(entry)
            receipt = apply_entry(token, parent, context)
            gas += receipt["gas"]
            require(gas <= params["block_gas_max"], "3.15")
            if context.version >= 2 and token.typ == "transaction+jwt":
                count_transaction(state, iat, entry, receipt["gas"], params)
        except RuleBroken as broken:
            broken.entry = index
            raise
        receipts.append(receipt)
    if context.trails:
        context.trails.finish()
    update_witnesses(state, height, params["finality_timeout_blocks"])
    return list(map(receipt_line, receipts))


def validate_block(block, parent, now):
    """Validates a block above height 0 in the order of section 3."""
    rules, _ = rules_after(parent)
    require(rules["protocol_version"] <= HIGHEST_VERSION, "3.20")
    params = rules["params"]
    require(block.size <= params["block_bytes_max"]
            and len(block.entries) <= params["block_entries_max"], "3.01")
    validate_header(block, parent, rules, now)
    state = state_before_entries(parent, block.iat)
    receipts = execute(block.entries, parent, state, block.iat)
    payload = block.token.payload
    require(payload["receipts_root"] == list_root(receipts).hex(), "3.16")
    state_root, ledger_root = state.roots()
    require(payload["state_root"] == state_root, "3.17")
    require(payload["ledger_root"] == ledger_root, "3.18")
    require(payload["history_root"] == peaks_root(parent.peaks).hex(), "3.19")
    require(block.named_segment == due_segment_hash(parent), "3.21")
    return ValidBlock(block, parent, state)


def due_segment_hash(parent):
    """The info-hash that the next block must name, or None."""
    due = parent.segments.due(parent.finality()["final"])
    if due is None:
        return None
    number, first, last = due
    texts, block = [], parent.ancestor(last)
    while block and block.height >= first:
        texts.append(block.content.text)
        block = block.parent
    return info_hash(segment_name(number), b"".join(reversed(texts)))


class Chain:
    """Valid blocks by id. If `branches` is false, each block must continue the last one."""

    def __init__(self, branches=False):
        self.blocks, self.last, self.branches = {}, None, branches

    def add(self, content, now=None):
        if self.last is None:
            block = ValidBlock(content, None, validate_genesis(content))
        else:
            parent = self.blocks.get(content.prev_hash) if self.branches else self.last
            require(parent is not None, "3.05")
            block = validate_block(content, parent, now)
        self.blocks[block.id] = self.last = block
        return block
