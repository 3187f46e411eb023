# SPDX-License-Identifier: Apache-2.0
"""Creates the new network.  Its data directory gets its name only when all records are final and compared."""
import dataclasses
import json
import os
import tempfile
from pathlib import Path
from typing import Any

from . import MigrationError, canonical_json, library
from .import_functions import TEMPLATES
from .members import Member
from .new_node import Node, Program, run_node
from .plan import Plan

BLOCKS_FILE = "format_0/blocks.txt"
MEMBERS_FILE = "format_0/members.json"


def _write_file(path: Path, content: bytes) -> None:
    path.parent.mkdir(exist_ok=True)
    with open(path, "xb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    _sync_folder(path.parent)


def _sync_folder(path: Path) -> None:
    folder = os.open(path, os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def _write_genesis(plan: Plan, program: Program, founder: Member, home: Path, limits: dict[str, int]) -> Any:
    """Returns the payload of block 0."""
    genesis = home / "registration_blocks.txt"
    genesis.unlink(missing_ok=True)
    program.run(
        "network", "create", "--home", home, "--single-admin", f"--name={plan.old.definition['name']}",
        "--earlier", "--open", "--template=university",  # each network of format 0 was that
        f"--founder={founder.name}", "--interval", plan.params["interval_seconds"],
        "--difficulty", plan.params["difficulty_min"], "--miner-spacing", plan.params["miner_spacing"],
        "--segment-blocks", plan.params["segment_blocks_max"],
        *(f"--set={name}={value}" for name, value in limits.items()))
    return library.tokens.read_token(genesis.read_text().partition("\n")[0], "block+jwt")[1]


def _import_records(node: Node, plan: Plan, templates: dict[str, Any]) -> None:
    functions = {f"format_0_import_{number}": function for number, function in enumerate(plan.imports)}
    for name, function in functions.items():
        node.register_function(function.payload(templates) | {"name": name})
    node.confirm()
    for name, function in functions.items():
        for arguments in function.calls():
            node.submit({"action": name} | arguments)
    for name in functions:
        node.submit({"action": "retire_function", "name": name})


def _replace_functions(node: Node, plan: Plan, built_in: list[dict[str, Any]]) -> None:
    for payload in plan.function_payloads(built_in, node.client.request("/v1/network")["params"]["tx_gas_max"]):
        node.register_function(payload)
        print(f"Registered the old function {payload['name']} as version {payload['version']}.")
    for name in plan.find_unwanted(built_in):
        node.submit({"action": "retire_function", "name": name})
        print(f"Retired the built-in function {name}.")


def _compare_records(node: Node, plan: Plan) -> None:
    for collection, expected in sorted(plan.records.items()):
        records = node.client.records(collection, private=collection in plan.private_members)
        if canonical_json({record["key"]: record["value"] for record in records}) != canonical_json(expected):
            raise MigrationError(f"The new records of {collection} differ from the old ones. Report this as a bug.")
        print(f"{collection}: {len(expected)} carried over and compared")


def create_network(plan: Plan, program: Program, founder: Member, wallet: Any, wallet_file: Path, target: Path) -> str:
    """Returns the id of the network."""
    with tempfile.TemporaryDirectory(prefix=f"{target.name}.incomplete.", dir=target.parent) as name:
        folder, home = Path(name), Path(name) / "home"
        _write_file(home / "wallet.jwe", wallet_file.read_bytes())
        _write_file(home / BLOCKS_FILE, plan.old.text())
        _write_file(home / MEMBERS_FILE, json.dumps([*map(dataclasses.asdict, plan.members)], indent=1).encode())
        (folder / "import.jot").write_text(TEMPLATES)
        templates = json.loads(program.run("contract", "build", folder / "import.jot", "--json"))
        defaults = _write_genesis(plan, program, founder, home, {})["network"]["params"]
        if raised := plan.find_raised_limits(defaults):  # in a running network, they would need a notice
            print(f"Raising {', '.join(raised)}.", flush=True)
            _write_genesis(plan, program, founder, home, raised)
        with run_node(program, home, folder / "node.log", wallet) as node:
            network, built_in = node.client.network_id(), node.client.functions()
            node.submit({"action": "set_roles", "wallet": founder.id, "give": founder.roles, "take": []})
            _import_records(node, plan, {template["name"]: template for template in templates})
            _replace_functions(node, plan, built_in)
            node.wait_until_final()
            _compare_records(node, plan)
        home.rename(target)
    _sync_folder(target.parent)
    return str(network)
