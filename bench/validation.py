#!/usr/bin/python3
"""Measures `jotchain verify` against the RSA speed of all cores, and the times of a rebuild and of `join --full`.

All measurements use the beginning of one chain.  A block has 1,000 transactions, and each of them calls a built-in
contract that adds a record.  The rate of `verify` is for the transactions after the first RECORDS: the time for a file
with only those is subtracted.  All times are wall times.  The nodes run without the read model.

jotchain-bench-long-chain must be next to PROGRAM.  The chain stays on the disk for the next run, because 1,000,000
transactions take several minutes and 5 GB of memory to make."""
import argparse
import base64
import fcntl
import json
import math
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness

PER_BLOCK = 1_000
WALLETS = 4
TARGET = 0.3
NODE_OPTIONS = ("--read-model", "off", "--api-rate", 0)


def encode_der(value):
    """Encodes an integer, or a list as a sequence."""
    is_list = isinstance(value, list)
    body = b"".join(map(encode_der, value)) if is_list else value.to_bytes(value.bit_length() // 8 + 1, "big")
    size = len(body).to_bytes(1 if len(body) < 256 else 2, "big")
    return bytes([0x30 if is_list else 2]) + (bytes([0x80 + len(size)]) if len(body) > 127 else b"") + size + body


def make_key():
    """Returns an RSA-2048 key with four primes (RFC 8017).  It signs faster, and verifying takes the usual time."""
    e, primes = 65537, []
    while math.prod(primes).bit_length() != 2048 or any(prime % e == 1 for prime in primes):
        primes = [*primes[-3:], int(subprocess.check_output(["openssl", "prime", "-generate", "-bits", "512"]))]
    p, q = primes[:2]
    d = pow(e, -1, math.lcm(*(prime - 1 for prime in primes)))
    others = [[r, d % (r - 1), pow(math.prod(primes[:i]), -1, r)] for i, r in enumerate(primes[2:], 2)]
    der = encode_der([1, math.prod(primes), e, d, p, q, d % (p - 1), d % (q - 1), pow(q, -1, p), others])
    return base64.urlsafe_b64encode(der).rstrip(b"=")


def height_after(transactions):
    return 2 + transactions // PER_BLOCK


def copy_blocks(chain, transactions, path):
    """Copies the beginning of the chain.  Returns False if the chain is too short."""
    with open(chain, "rb") as source, open(path, "wb") as copy:
        for _ in range(height_after(transactions) + 1):
            lines = [source.readline()]
            if lines[0].endswith(b"\n"):
                header = json.loads(base64.urlsafe_b64decode(lines[0].split(b".")[1] + b"=="))
                lines += [source.readline() for _ in range(header["entries"]["count"])]
            if not lines[-1].endswith(b"\n"):
                return False
            copy.writelines(lines)
    return True


def make_chain(chain, transactions, generator):
    """Writes the chain unless it is long enough.  Waits for another run that is writing it."""
    with open(chain, "ab") as file:
        if copy_blocks(chain, transactions, os.devnull):
            return
        fcntl.flock(file, fcntl.LOCK_EX)
        if not copy_blocks(chain, transactions, os.devnull):
            print(f"Writing {transactions:,} transactions to {chain}.", flush=True)
            file.truncate(0)
            keys = [make_key() for _ in range(WALLETS)]
            subprocess.run([generator, str(transactions // PER_BLOCK), *keys], stdout=file, check=True)


def make_node(name, chain):
    node = harness.Node(name)
    node.home.mkdir(0o700)
    copy_blocks(chain, 0, node.home / "registration_blocks.txt")
    return node


def time_with_each(programs, action):
    """Returns the seconds that the action takes with each program."""
    seconds = []
    for harness.JOTCHAIN in programs:
        start = time.monotonic()
        action()
        seconds.append(time.monotonic() - start)
    return seconds


def measure_rsa():
    """Returns the verifications per second of one core."""
    output = subprocess.run("openssl speed -mr -seconds 1 rsa2048".split(), capture_output=True, text=True, check=True)
    return next(float(line.split(":")[4]) for line in output.stdout.splitlines() if line.startswith("+F2:"))


def measure_verify(programs, chain, options):
    """Uses the best round for each time and for the reference."""
    home = make_node("verify", chain).home

    def best_seconds(transactions):
        file = home / "blocks.txt"
        copy_blocks(chain, transactions, file)
        rounds = [time_with_each(programs, lambda: harness.jotchain("verify", file, "--home", home, timeout=None))
                  for _ in range(options.rounds)]
        return map(min, zip(*rounds))

    cores = len(os.sched_getaffinity(0))
    rsa = max(measure_rsa() for _ in range(options.rounds))
    pairs = zip(best_seconds(options.records), best_seconds(options.records + options.transactions))
    rates = [options.transactions / (whole - set_up) for set_up, whole in pairs]
    results = describe([f"{rate:,.0f}/s (ratio {rate / cores / rsa:.2f})" for rate in rates])
    print(f"verify, {options.transactions:,} transactions over {options.records:,} records: "
          f"reference {cores} x {rsa:,.0f}/s, {results}, target {TARGET}", flush=True)


def describe(results):
    return f"before {results[0]}, after {results[1]}" if len(results) == 2 else f"now {results[0]}"


def print_seconds(title, transactions, seconds):
    ratio = f", {seconds[0] / seconds[1]:.1f} times as fast" if len(seconds) == 2 else ""
    print(f"{title}, {transactions:,} transactions: {describe([f'{s:.1f} s' for s in seconds])}{ratio}", flush=True)


def measure_nodes(programs, chain, transactions):
    def reach_tip(node, *arguments, link=None):
        node.start(*NODE_OPTIONS, *arguments, link=link, mine=False)
        harness.wait_for("the last block", lambda: node.status()["height"] == height_after(transactions), 360)

    harness.JOTCHAIN = programs[-1]
    seed = make_node(f"seed-{transactions}", chain)
    copy_blocks(chain, transactions, seed.home / "blocks.txt")
    reach_tip(seed)
    rebuilds, joins = [], []
    for program in programs:
        seed.kill(signal.SIGTERM)
        (seed.home / "blocks.txt").unlink(missing_ok=True)
        shutil.rmtree(seed.home / "state")
        rebuilds += time_with_each([program], lambda: reach_tip(seed))
        harness.wait_for("the segments", lambda: {torrent["name"] for torrent in seed.status()["torrents"]}
                         .issuperset(path.name for path in seed.home.glob("segments/*.txt")))
        newcomer = harness.Node("newcomer")
        joins += time_with_each([program], lambda: reach_tip(newcomer, "--full", link=seed.magnet))
        newcomer.kill()
        shutil.rmtree(newcomer.home)
    seed.kill()
    print_seconds("rebuild", transactions, rebuilds)
    print_seconds("join --full", transactions, joins)


def parse_count(text):
    if int(text) < 0 or int(text) % PER_BLOCK:
        raise argparse.ArgumentTypeError(f"{text} is not a multiple of {PER_BLOCK}.")
    return int(text)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", metavar="PROGRAM")
    parser.add_argument("--before", metavar="OLD_PROGRAM")
    parser.add_argument("--chain", help="the file that keeps the chain (default: next to PROGRAM)")
    parser.add_argument("--records", type=parse_count, default=100_000)
    parser.add_argument("--transactions", type=parse_count, default=200_000, help="for verify; 0 skips it")
    parser.add_argument("--rounds", type=int, default=2, help="for verify")
    parser.add_argument("--sizes", type=parse_count, nargs="*", default=[100_000, 1_000_000],
                        help="transactions for the rebuild and the join")
    options = parser.parse_args()
    build = pathlib.Path(options.program).resolve().parent
    chain = options.chain or build / "long_chain.txt"
    programs = [program for program in (options.before, options.program) if program]
    verified = options.records + options.transactions if options.transactions else 0
    make_chain(chain, max([verified, *options.sizes]), build / "jotchain-bench-long-chain")
    if verified:
        measure_verify(programs, chain, options)
    for size in options.sizes:
        measure_nodes(programs, chain, size)


if __name__ == "__main__":
    main()
