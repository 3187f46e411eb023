#!/usr/bin/python3
"""Verifies files of blocks and tokens. It was written from docs/SPEC.md only, without the C++ code.

verify.py FILE...        prints a line for each file: the state after its last block, or the broken
                         rule. A file can continue the blocks of the file before it. A proof can
                         have disclosures after it: PROOF~DISCLOSURE~
verify.py --vectors DIR  checks the test vectors in DIR

Exit code: 0 if everything is valid, 1 if a rule is broken or a vector differs, 2 for wrong
usage."""
import json
import pathlib
import re
import sys
import time

from blocks import Lines, read_block
from chain import Chain
from encoding import RuleBroken, require, sha256_hex
from forks import choose_head
from params import HIGHEST_VERSION
from proofs import PROOF_TOKEN_MAX, proof_facts
from tokens import TYPS, check_function, open_entry, open_token, open_wallet_token, split_token
from vectors import check_folder

KEY_BITS_MAX = 4_096
RECORD = re.compile(r"# ([0-9]{1,9}) ([0-9]{1,9}) ([0-9a-f]{64})\n")
LOG = "# "  # the beginning of a record of blocks.log


def read_text(name):
    # Latin-1 never fails. Characters that are not ASCII break rule 1.02 later.
    return pathlib.Path(name).read_bytes().decode("latin-1")


def records_of_log(text):
    """The blocks in a blocks.log (docs/SPEC.md), up to the first damaged record."""
    at, records = text.find("\n") + 1 if text.startswith("# offset ") else 0, []
    while found := RECORD.match(text, at):
        at = found.end() + int(found[2])
        record = text[found.end():at]
        if record.count("\n") != int(found[1]) or sha256_hex(record) != found[3]:
            break
        records.append(record)
    return "".join(records)


def add_blocks(chain, text, now):
    """Adds the blocks of a file. A blocks.log can contain branches; then the preferred one is
    chosen."""
    chain.branches = text.startswith(LOG)
    lines = Lines(records_of_log(text) if chain.branches else text)
    while lines.more():
        height = chain.last.height + 1 if chain.last else 0
        try:
            content = read_block(lines)
            # A shortened log can keep the end of an abandoned branch without its beginning.
            if not text.startswith("# offset ") or content.prev_hash in chain.blocks or content.height > height:
                chain.add(content, now)
        except RuleBroken as broken:
            broken.height = height
            raise
    if chain.branches:
        chain.last, _ = choose_head(chain)


def describe_block(block_):
    state_root, ledger_root = block_.state.roots()
    now = block_.finality()
    return {"height": block_.height, "head": block_.id, "state_root": state_root,
            "ledger_root": ledger_root, "final": now["final"], "justified": now["justified"]}


def token_facts(text, typ):
    """Checks a token other than a block as far as this is possible without a state."""
    if typ == "proof+jwt":
        return proof_facts(text)
    if typ == "wallet+jwt":
        token, key = open_wallet_token(text, KEY_BITS_MAX)
        return {"id": token.id, "kid": key.kid}
    if typ in ("transaction+jwt", "vote+jwt"):
        return {"id": open_entry(text).id}
    token = open_token(text, ("function+jwt",))
    check_function(token.payload, set(), HIGHEST_VERSION)
    return {"id": token.id}


def typ_of(line):
    """Returns None if the line is not a token."""
    try:
        return split_token(line.partition("~")[0], TYPS, PROOF_TOKEN_MAX).typ
    except RuleBroken:
        return None


def continues_chain(text):
    """Returns whether the first block of a file is above height 0."""
    try:
        return text.startswith(LOG) or read_block(Lines(text)).height > 0
    except RuleBroken:
        return False


def verify_file(chain, text, now):
    """Returns the result for a file, and the chain that the next file can continue."""
    typ = typ_of(text.split("\n", 1)[0])
    if typ not in ("block+jwt", None):
        text = text.removesuffix("\n")
        require("\n" not in text, "2.02")
        return token_facts(text, typ), chain
    if chain is None or chain.last is None or not continues_chain(text):
        chain = Chain()
    require(text, "3.02")
    add_blocks(chain, text, now)
    return describe_block(chain.last), chain


def describe(broken):
    places = [f"{name} {getattr(broken, name)}" for name in ("height", "entry")
              if hasattr(broken, name)]
    return ", ".join([f"rule {broken.rule}", *places, *filter(None, [broken.place])])


def main(arguments):
    if len(arguments) == 2 and arguments[0] == "--vectors":
        return check_folder(pathlib.Path(arguments[1]))
    if not arguments or arguments[0].startswith("-"):
        print(__doc__, file=sys.stderr)
        return 2
    chain, code = None, 0
    for name in arguments:
        try:
            found, chain = verify_file(chain, read_text(name), int(time.time()))
            print(name, json.dumps(found))
        except OSError as error:
            print(f"{name}: {error.strerror}", file=sys.stderr)
            return 2
        except RuleBroken as broken:
            print(f"{name}: refused: {describe(broken)}")
            chain, code = None, 1
    return code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
