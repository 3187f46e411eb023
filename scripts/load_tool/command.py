"""Creates a network on this machine, signs transactions in advance, and sends them at a fixed rate.  Prints the
throughput, the times until a block and until finality, and the CPU, memory and disk of each node.  Each transaction adds
a record through a contract.  docs/PERFORMANCE.md explains the figures."""
import argparse
import functools
import json
import os
import pathlib
import shutil
import signal
import statistics
import tempfile
import time

from . import ROOT, LoadError, show_progress
from .folder import Folder
from .monitor import Monitor, have_same_block, read_blocks
from .nodes import open_nodes, start_network
from .report import find_failures, print_report, summarize_transactions
from .sender import Sender
from .tokens import TokenFile
from .usage import Usage

EPILOG = """The exit status is 0 if the network has handled the load, 1 if it has not, 2 for wrong options, 3 if the
measurement was not possible, and 130 after Ctrl-C.  A run takes about a minute longer than --seconds.
Example: scripts/load --rate 500 --seconds 60 --read-model off"""
RATE_PER_WALLET_MAX = 100  # a wallet sends at most one request in each tick of the sender
TRANSACTIONS_MAX = 20_000_000
REPORTED_OPTIONS = "nodes", "miners", "wallets", "rate", "seconds", "size", "read_model"


def add_number(group, name, default, lowest, highest, text):
    def number(argument):
        if not argument.isdecimal() or not lowest <= int(argument) <= highest:
            raise argparse.ArgumentTypeError(f"must be a whole number from {lowest} to {highest}")
        return int(argument)

    group.add_argument(name, type=number, default=default, metavar="N", help=f"{text} (default: {default})")


class SetParameter(argparse.Action):
    def __call__(self, parser, options, argument, _=None):
        name, _, value = argument.partition("=")
        if not value.isdecimal():
            parser.error(f"--set needs NAME=NUMBER, not {argument}")
        options.set = options.set | {name: int(value)}


def make_parser():
    parser = argparse.ArgumentParser(prog="scripts/load", usage="%(prog)s [OPTIONS]", description=__doc__, epilog=EPILOG)
    parser.add_argument("--program", default=str(ROOT / "build/release/jotchain"), metavar="PATH",
                        help="program to measure (default: build/release/jotchain)")
    parser.add_argument("--folder", type=pathlib.Path, metavar="DIR", help="folder on the disk to measure; later runs "
                        "reuse its network and transactions for a day (default: a temporary folder)")
    parser.add_argument("--prepare", action="store_true", help="only prepare --folder")
    parser.add_argument("--json", action="store_true", help="print JSON")
    run = parser.add_argument_group("options of a run")
    add_number(run, "--rate", 200, 1, 100_000, "transactions per second")
    add_number(run, "--seconds", 30, 1, 43_200, "duration of the load")
    add_number(run, "--miners", 1, 1, 16, "number of nodes that mine")
    run.add_argument("--read-model", choices=("on", "off"), default="on", help="keep lists and search (default: on)")
    add_number(run, "--max-lag", 30, 1, 3_600, "seconds within which each transaction must be final")
    add_number(run, "--grace", 2, 1, 3_600, "seconds after the end in which late transactions are still sent")
    add_number(run, "--pending-max", 0, 0, 100_000, "pause while a node has more pending transactions; 0 means never")
    network = parser.add_argument_group("options of the network, which a prepared folder remembers")
    add_number(network, "--nodes", 4, 1, 16, "number of nodes, all of which are witnesses")
    add_number(network, "--wallets", 100, 1, 1_000, f"number of wallets; each sends at most {RATE_PER_WALLET_MAX} per second")
    add_number(network, "--size", 1_024, 768, 16_384, "bytes of a signed transaction")
    add_number(network, "--interval", 1, 1, 60, "intended seconds between two blocks")
    add_number(network, "--difficulty", 256, 0, 2**52, "lowest difficulty; 0 means that of `network create`")
    network.add_argument("--protocol-version", type=int, metavar="N", help="default: that of `network create`")
    network.add_argument("--closed", action="store_true", help="create a closed network")
    network.add_argument("--set", action=SetParameter, default={}, metavar="NAME=VALUE", help="change a parameter of the "
                         "network, such as block_entries_max; can be repeated")
    return parser


def check_options(parser, options):
    if not shutil.which(options.program):
        parser.error(f"{options.program} is not a program. Build it, or pass --program.")
    if options.prepare and not options.folder:
        parser.error("--prepare needs --folder.")
    if options.miners > options.nodes:
        parser.error("--miners must not be higher than --nodes.")
    if options.rate > RATE_PER_WALLET_MAX * options.wallets:
        parser.error(f"A wallet sends at most {RATE_PER_WALLET_MAX} transactions per second. Raise --wallets.")
    if options.rate * options.seconds > TRANSACTIONS_MAX:
        parser.error(f"A run has at most {TRANSACTIONS_MAX:,} transactions. Lower --rate or --seconds.")


def wait_for_read_models(nodes):
    """Returns the seconds of waiting.  Without this, the work of a read model that is behind would not be counted."""
    start = time.monotonic()
    for node in nodes:
        node.get("/v1/transactions?limit=1")  # a list is answered when the read model has the last block
    return round(time.monotonic() - start, 1)


def measure(nodes, tokens, options):
    settings = {name: getattr(options, name) for name in REPORTED_OPTIONS}
    settings |= {"cores": len(os.sched_getaffinity(0)), "params": nodes[0].get("/v1/network")["params"],
                 "protocol_version": nodes[0].get("/v1/network")["protocol_version"]}
    show_progress(f"Sending to the nodes with the process ids {','.join(str(node.pid) for node in nodes)}.")
    before, own_cpu_before = [Usage(node) for node in nodes], time.process_time()
    with Monitor(nodes) as monitor:
        sender = Sender(nodes, tokens, options)
        sender.run(functools.partial(monitor.report_progress, sender),
                   lambda: 0 < options.pending_max < monitor.most_pending())
    monitor.wait_until_idle(sender, 2 * options.max_lag)
    read_model_lag = wait_for_read_models(nodes) if options.read_model == "on" else None

    count = max(1, len(sender.accepted_at))
    usages = [Usage(node).describe_since(start, count) | {"peak_heap_mib": heap // 1_024}
              for node, start, heap in zip(nodes, before, monitor.peak_heap_kib)]
    result = {"settings": settings, "nodes": usages, "cpu_us": round(statistics.mean(node["cpu_us"] for node in usages)),
              "mining_us": round(statistics.mean(node["threads_us"].get("miner", 0) for node in usages)),
              "tool_cpu_us": round(1e6 * (time.process_time() - own_cpu_before) / count),
              "read_model_lag_seconds": read_model_lag, "same_final_chain": have_same_block(nodes, monitor.final_height())}
    result |= summarize_transactions(sender, monitor, read_blocks(nodes[0], monitor.first_height), options.seconds)
    return result | {"failures": list(find_failures(result, options.max_lag))}


def run(arguments, measurement=measure):
    """Returns the result of `measurement`, which --json prints, or None after --prepare."""
    parser = make_parser()
    path = parser.parse_args(arguments).folder
    with tempfile.TemporaryDirectory(prefix="jotchain_load_") as temporary, Folder(path or pathlib.Path(temporary)) as folder:
        parser.set_defaults(**folder.read_options())
        options = parser.parse_args(arguments)
        check_options(parser, options)
        folder.prepare(options)
        if options.prepare:
            show_progress(f"{path} is prepared.")
            return None
        show_progress("Starting the nodes.")
        with open_nodes(options.program, folder.copy_network(), options.nodes) as nodes, open(folder.tokens, "rb") as file:
            start_network(nodes, options.miners, options.read_model)
            return measurement(nodes, TokenFile(file), options)


def main():
    for number in signal.SIGTERM, signal.SIGHUP:
        if signal.getsignal(number) == signal.SIG_DFL:
            signal.signal(number, signal.default_int_handler)
    try:
        result = run(None)
    except (LoadError, OSError) as error:
        show_progress(str(error))
        return 3
    except KeyboardInterrupt:
        show_progress("The run was interrupted, and its nodes are stopped.")
        return 130
    if result is None:
        return 0
    if make_parser().parse_args().json:
        print(json.dumps(result))
    else:
        print_report(result)
    return 1 if result["failures"] else 0
