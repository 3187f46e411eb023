# SPDX-License-Identifier: Apache-2.0
"""The command line."""
import argparse
import getpass
import json
import os
import shlex
import signal
import sys
from pathlib import Path

from . import MigrationError, library
from .create import BLOCKS_FILE, MEMBERS_FILE, create_network
from .members import Member, list_members, plan_admissions
from .new_node import Program
from .old_chain import read_old_chain
from .plan import RENAMED_COLLECTIONS, Plan

MEMBERS_PER_CHANGE = 8  # more may exceed tx_gas_max


def _open_program(options: argparse.Namespace) -> Program:
    if options.passphrase_file:
        return Program(options.program, options.passphrase_file.read_text().partition("\n")[0])
    return Program(options.program, os.environ.get("JOTCHAIN_PASSPHRASE") or getpass.getpass("Passphrase: "))


def _create(options: argparse.Namespace) -> None:
    target = options.new.resolve()
    if target.exists() or target.is_relative_to(options.old.resolve()):
        raise MigrationError(f"Choose a directory that does not exist yet, outside {options.old}.")
    program, wallet_file = _open_program(options), options.wallet_file or options.old / "wallet.jwe"
    wallet = library.Wallet.open(wallet_file, program.passphrase)
    old = read_old_chain(options.old)
    print(f"Validated the blocks 0 to {old.summary['height']} of the network {old.network}.", flush=True)
    members = list_members(old.protocol, options.same_id, options.new_id)
    founder = next((member for member in members if member.id == wallet.key_id and "admin" in member.roles), None)
    if founder is None:
        raise MigrationError(f"{wallet_file} is not the wallet of an admin. Pass one with --wallet-file. An admin with "
                             "--same-id passes the file of the first key.")
    plan = Plan(old, members, options.names)
    network = create_network(plan, program, founder, wallet, wallet_file, target)

    for name in RENAMED_COLLECTIONS.keys() & old.records.keys():
        print(f"warning: The protocol uses the collection {name}, so yours is called {RENAMED_COLLECTIONS[name]}.")
    for name in plan.left_out:
        print(f"warning: The function {name} uses a name of the protocol. Change its source, and register it again.")
    if founder.key != founder.id:
        print("warning: Your wallet has its first key again. Replace it with `jotchain wallet set-key`.")
    print(f"Created the network {network}. {target / BLOCKS_FILE} contains the old blocks.")
    print(f"Start the node with: jotchain node --mine --alone --home {shlex.quote(str(target))}")
    for member in members:
        if member is not founder:
            print(f"Not admitted yet: {member.name}, {member.id}, roles: {', '.join(member.roles) or 'none'}")


def _admit(options: argparse.Namespace) -> None:
    if not (options.new / MEMBERS_FILE).exists():
        raise MigrationError(f"{options.new} is not a directory that `create` has made.")
    members = [Member(**member) for member in json.loads((options.new / MEMBERS_FILE).read_text())]
    admissions, program = plan_admissions(members, options.tokens), _open_program(options)
    client = library.Client((options.new / "api.url").read_text().strip())
    missing = [actions for member, actions in admissions if not client.record("wallets", member.id)]
    for first in range(0, len(missing), MEMBERS_PER_CHANGE):
        actions = [action for actions in missing[first:first + MEMBERS_PER_CHANGE] for action in actions]
        program.run("submit", "-", "--home", options.new,
                    text=json.dumps({"action": "propose_change", "actions": actions}))
    for member, _ in admissions:
        is_admitted = client.record("wallets", member.id)
        outcome = "admitted" if is_admitted else "other admins must approve; see `jotchain proposals`"
        print(f"{member.name}: {outcome}")


def _verify(options: argparse.Namespace) -> None:
    old = read_old_chain(options.blocks)
    facts = {str(path): old.check_proof(path) for path in options.proofs}
    print(json.dumps(old.summary | {"proofs": facts}, indent=2))


def _parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        description="Carries a network of format 0, which jotchain 0.1.0 wrote, into a new one. See OLDER_NETWORKS.md.")
    commands = parser.add_subparsers(required=True, metavar="COMMAND")
    create = commands.add_parser("create", help="create a network with the records and contracts of the old one")
    create.add_argument("old", type=Path, help="data directory of a stopped node; it is only read")
    create.add_argument("new", type=Path, help="data directory to create")
    create.add_argument("--wallet-file", type=Path, metavar="FILE", help="wallet of an admin (default: OLD/wallet.jwe)")
    create.add_argument("--names", choices=("private", "public"), help="whether names and grades become private")
    create.add_argument("--same-id", action="append", default=[], metavar="WALLET",
                        help="this wallet has replaced its key, and its owner still has the first one")
    create.add_argument("--new-id", action="append", default=[], metavar="WALLET",
                        help="this wallet has replaced its key, and gets a new id, also in all records")
    admit = commands.add_parser("admit", help="register members of the old network with their ids and roles")
    admit.add_argument("new", type=Path, help="data directory that `create` has made; its node must run")
    admit.add_argument("tokens", type=Path, nargs="+", help="files from `jotchain wallet token`")
    for command in create, admit:
        command.add_argument("--passphrase-file", type=Path, metavar="FILE",
                             help="passphrase of the wallet (default: $JOTCHAIN_PASSPHRASE, or a prompt)")
        command.add_argument("--program", default="jotchain", metavar="FILE", help="the program (default: jotchain)")
    verify = commands.add_parser("verify", help="validate old blocks, and check old proofs against them")
    verify.add_argument("blocks", type=Path, help="old data directory, or file of blocks that begins with block 0")
    verify.add_argument("proofs", type=Path, nargs="*", help="proofs of format 0")
    for command, run in (create, _create), (admit, _admit), (verify, _verify):
        command.set_defaults(run=run)
    return parser.parse_args()


def main() -> int:
    options = _parse_options()
    os.umask(0o077)
    for number in signal.SIGTERM, signal.SIGHUP:
        signal.signal(number, signal.default_int_handler)  # so that the node is stopped
    try:
        options.run(options)
        return 0
    except OSError as error:
        print(f"error: {f'{error.filename}: {error.strerror}' if error.filename else error}", file=sys.stderr)
    except (MigrationError, library.JotchainError) as error:
        print(f"error: {error}", file=sys.stderr)
    except (KeyboardInterrupt, EOFError):
        print("error: The command was interrupted. Run it again.", file=sys.stderr)
    return 1
