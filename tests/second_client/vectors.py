"""Checks the vectors that tests/vectors/README.md describes."""
import json
import sys

from authority import find_access
from base_file import write_base
from blocks import Lines, open_block_token, read_block
from chain import Chain
from contract_actions import check_contract
from disclosures import split_sd_jwt
from encoding import (RuleBroken, canonical, from_base64url, list_root, parse_json, peaks_root,
                      require, sha256_hex)
from forks import choose_head
from headers import validate_without_state
from image import image_of_text
from links import is_member
from logins import scopes_of
from params import factor_of, next_difficulty
from ports import call
from proofs import check_payload, check_proof_vector
from schema import check_schema, mismatch
from state import State
from tokens import (check_function, check_transaction, check_vote, open_token, open_wallet_token,
                    read_key)

VECTOR_VERSION = 3  # under which tokens and schemas are checked
SHAPES = {"transaction+jwt": lambda token, _: check_transaction(token.payload),
          "vote+jwt": lambda token, _: check_vote(token),
          "contract+jwt": lambda token, version: check_contract(token.payload, version),
          "function+jwt": lambda token, version: check_function(token.payload, set(), version)}
RECORD_BYTES_MAX = 16_384  # in calls.json


def check_encoding(vector, folder):
    if "json" in vector:
        return {"canonical": canonical(parse_json(bytes.fromhex(vector["json"])))}
    return {"bytes": from_base64url(vector["base64url"]).hex()}


def check_token(vector, folder):
    typ, text, bits = vector["typ"], vector["token"], vector.get("key_bits_max", 2_048)
    if typ == "wallet+jwt":
        token, _ = open_wallet_token(text, bits)
        return token_facts(token)
    if typ == "block+jwt":
        token = open_block_token(text)
    else:
        token = open_token(text, (typ,))
    key = read_key(vector["jwk"], bits) if "jwk" in vector else None
    if typ in ("function+jwt", "contract+jwt"):  # the signature comes before the members
        require(key is None or key.signed(token), "2.09")
    if typ in SHAPES:
        SHAPES[typ](token, VECTOR_VERSION)
    elif typ == "proof+jwt":
        check_payload(token)
    require(key is None or key.signed(token), "3.11" if typ == "block+jwt" else "2.09")
    return token_facts(token)


def token_facts(token):
    return {"id": token.id, "signing_hash": sha256_hex(token.signing_input)}


def check_link(vector, folder):
    key = read_key(vector["jwk"], 2_048)
    return {"member": is_member(vector["token"], vector["network"],
                                from_base64url(vector["tls_key"]), vector["now"], {key.kid: key})}


def check_disclosures(vector, folder):
    return dict(zip(("token", "values"), split_sd_jwt(vector["text"])))


def check_login(vector, folder):
    return {"scopes": scopes_of(vector["token"], vector["typ"], vector["origins"], vector["now"],
                                read_key(vector["jwk"], 2_048))}


def check_schema_vector(vector, folder):
    check_schema(vector["schema"], VECTOR_VERSION)
    return {"values": [{"value": one["value"], "pointer": mismatch(vector["schema"], one["value"])}
                       for one in vector["values"]]}


def check_image(vector, folder):
    image = image_of_text(vector["image"])
    return {"ports": image.ports, "entry": image.entry, "code": image.code, "cells": image.cells,
            "self_modifying": image.self_modifying, "constants": image.constants}


def check_call(vector, folder):
    records, function = State(), vector["function"]
    for place, value in vector["records"].items():
        records.set(*place.split("/", 1), value)
    before, roles = records.copy(), vector["roles"]
    require(not function["roles"] or set(function["roles"]) & set(roles), "5.02")
    arguments = {name: value for name, value in vector["action"].items() if name != "action"}
    require(mismatch(function["params"], arguments) is None, "5.03")
    context = {"caller": vector["caller"], "roles": roles, "height": vector["height"],
               "time": vector["time"], "record_bytes_max": RECORD_BYTES_MAX,
               "organisation": vector.get("organisation", ""), "held": False}
    result = call(function, image_of_text(function["image"]), vector["action"], context, records,
                   min(function["gas_max"], vector["gas"]), find_access(records, function))
    if result.status:
        records.restore(before)
    found = {"status": result.status, "gas": result.gas, "pc": result.pc,
             "message": result.message, "records": records.as_object(),
             "events": [{"action": 0, "data": data, "text": text}
                        for text, data in result.events]}
    return {"outcome": {name: value for name, value in found.items() if value is not None}}


def check_tree(vector, folder):
    if "leaves" in vector:
        return {"root": list_root(map(bytes.fromhex, vector["leaves"])).hex()}
    state = State()
    for record in vector["records"]:
        state.set(record["collection"], record["key"], record["value"])
    base = write_base(state, vector["height"], bytes.fromhex(vector["block"]))
    return dict(zip(("state_root", "ledger_root"), state.roots()), base=base.hex())


def read_chain(vector, folder, branches=False):
    """Validates the blocks of a vector. A RuleBroken contains the height of the block."""
    chain, height = Chain(branches), 0
    text = (folder / "chains" / vector["file"]).read_bytes().decode("latin-1")
    lines = Lines(text + vector.get("lines", ""))
    try:
        while lines.more():
            height = chain.last.height + 1 if chain.last else 0
            chain.add(read_block(lines), vector.get("now"))
            require(chain.last.network == vector["network"], "3.04")
    except RuleBroken as broken:
        broken.height = height
        raise
    return chain


def check_chain(vector, folder):
    tip = read_chain(vector, folder).last
    now, (state_root, ledger_root) = tip.finality(), tip.state.roots()
    return {"network": tip.network, "head": tip.id, "height": tip.height,
            "state_root": state_root, "ledger_root": ledger_root,
            "history_root": peaks_root(tip.peaks).hex(), "final": now["final"],
            "justified": now["justified"]}


def check_header(vector, folder):
    grandparent, parent, token = map(open_block_token, vector["tokens"])
    validate_without_state(token, parent, grandparent, vector)
    return {}


def check_fork(vector, folder):
    chain = read_chain(vector, folder, branches=True)
    head, final = choose_head(chain, vector.get("votes", ()))
    return {"network": head.network, "head": head.id, "final": final.height}


CHECKS = {
    "encodings.json": check_encoding, "tokens.json": check_token, "schemas.json": check_schema_vector,
    "images.json": check_image, "calls.json": check_call, "trees.json": check_tree,
    "chains.json": check_chain, "forks.json": check_fork, "proofs.json": check_proof_vector,
    "headers.json": check_header,
    "links.json": check_link, "disclosures.json": check_disclosures, "logins.json": check_login}
PLACES = ("height", "entry", "place")  # optional members that say where a rule was broken


def find_difference(check, vector, folder):
    """Describes how the result differs from the vector. Returns None if it does not."""
    try:
        found, rule = check(vector, folder), None
    except RuleBroken as broken:
        found, rule = {name: getattr(broken, name, None) for name in PLACES}, broken.rule
    if rule != vector["rule"]:
        return f"expected {vector['rule']}, found {rule}"
    for name in (PLACES if rule else found):
        if rule and name not in vector:
            continue
        if not are_equal(vector.get(name), found[name]):
            return f"{name}: expected {vector.get(name)!r}, found {found[name]!r}"[:400]
    return None


def are_equal(one, other):
    return canonical(one) == canonical(other)


def check_difficulty(path):
    """Returns the number of lines in difficulty.txt, and descriptions of those that differ."""
    count, wrong = 0, []
    for line in path.read_text().splitlines():
        if line.startswith("#") or not line:
            continue
        count += 1
        case, expected = line.split(" -> ")
        if case == "factors":
            found = sum(map(factor_of, range(65_536)))
        else:
            height, difficulty, gap, *rest = map(int, case.split())
            names = ("interval_seconds", "half_life_seconds", "gap_max", "difficulty_min")
            found = next_difficulty(height, difficulty, gap, dict(zip(names, rest)))
        if found != int(expected):
            wrong.append(f"{case}: expected {expected}, found {found}")
    return count, wrong


def check_folder(folder):
    """Prints the results for each file. Returns the exit code."""
    files = wrong_files = 0
    for name, check in [("difficulty.txt", None), *CHECKS.items()]:
        path = folder / name
        if not path.is_file():
            continue
        files += 1
        if check is None:
            count, wrong = check_difficulty(path)
        else:
            vectors = json.loads(path.read_text())
            found = [(v["name"], find_difference(check, v, folder)) for v in vectors]
            count, wrong = len(vectors), [f"{n}: {what}" for n, what in found if what]
        wrong_files += bool(wrong)
        print(f"{name}: {count - len(wrong)} of {count} agree")
        for what in wrong:
            print(f"    {what}")
    if not files:
        print(f"{folder} contains no vectors", file=sys.stderr)
        return 2
    unknown = sorted({path.name for path in folder.glob("*.json")} - set(CHECKS))
    for name in unknown:
        print(f"{name}: this client does not check such vectors yet")
    return 1 if wrong_files or unknown else 0
