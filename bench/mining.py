#!/usr/bin/python3
"""bench/mining.py PROGRAM [--before OLD_PROGRAM]: compares the hash rate of a node with that of the fastest SHA-256
kernel alone.  The program jotchain-bench-kernels must be in the directory of PROGRAM."""
import argparse
import collections
import pathlib
import signal
import statistics
import subprocess
import sys
import time

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", type=pathlib.Path)
parser.add_argument("--before", type=pathlib.Path)
options = parser.parse_args()
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness

TARGET = 0.95
REPETITIONS = 5
# A block takes many minutes.  With these 12 digits, its header is as long as one at height 10,000 with a usual
# difficulty.  The length decides how many rounds of SHA-256 an attempt needs.
DIFFICULTY = 10**12 - 1
ROUNDS = 54


class MiningNode:
    """A node with one mining thread.  It is suspended except while it is measured."""

    def __init__(self, name, program):
        harness.JOTCHAIN = str(options.program.resolve())
        self.node = harness.Node(name)
        self.node.cli("wallet", "new")
        # In version 2, the founder would add follow-up blocks, which need no search.
        self.node.cli("network", "create", "--name", name, "--single-admin", "--difficulty", DIFFICULTY,
                      "--protocol-version", 1)
        harness.JOTCHAIN = str(program.resolve())
        self.node.start("--alone", "--threads", 1, "--api-rate", 0)
        self.node.cli("submit", "--no-wait", harness.course(1))
        harness.wait_for("the node to mine", lambda: self.node.status()["attempts"])
        self.node.process.send_signal(signal.SIGSTOP)

    def sample(self):
        """Waits until the node updates its number of attempts.  Returns it, and the CPU seconds of each thread."""
        last = self.node.status()["attempts"]
        while (attempts := self.node.status()["attempts"]) == last:
            time.sleep(0.005)
        files = pathlib.Path(f"/proc/{self.node.process.pid}").glob("task/*/schedstat")
        return attempts, {file: int(file.read_text().split()[0]) / 1e9 for file in files}

    def measure(self):
        """Returns the attempts per CPU second of the busiest thread, which is the miner."""
        self.node.process.send_signal(signal.SIGCONT)
        first, cpu_first = self.sample()
        time.sleep(1.5)
        last, cpu_last = self.sample()
        self.node.process.send_signal(signal.SIGSTOP)
        return (last - first) / max(seconds - cpu_first.get(thread, 0) for thread, seconds in cpu_last.items())


def measure_kernels():
    output = subprocess.check_output([options.program.absolute().with_name("jotchain-bench-kernels")], text=True)
    return {(name, int(rounds)): float(rate) for name, rounds, rate in map(str.split, output.splitlines())}


programs = {"before": options.before, "after": options.program}
nodes = {name: MiningNode(name, program) for name, program in programs.items() if program}
samples = collections.defaultdict(list)
for _ in range(REPETITIONS):
    for name, rate in (measure_kernels() | {name: node.measure() for name, node in nodes.items()}).items():
        samples[name].append(rate / 1e6)
rates = {name: statistics.median(values) for name, values in samples.items()}
before, after = rates.pop("before", None), rates.pop("after")
kernels = {name: rate for (name, rounds), rate in rates.items() if rounds == ROUNDS}
reference, best_case = max(kernels.values()), max(rates.values())

ROW = "{:46}{:>10}{:>9}{:>9}{:>14}{:>13}  {}"
print(ROW.format("Mining", "reference", "before", "after", "ratio before", "ratio after", "target"))
print(ROW.format("million attempts per CPU second of one thread", f"{reference:.1f}", f"{before:.1f}" if before else "-",
                 f"{after:.1f}", f"{before / reference:.3f}" if before else "-", f"{after / reference:.3f}",
                 f"at least {TARGET}: {'met' if after / reference >= TARGET else 'missed'}"))
print(f"The reference is the fastest bare kernel, with the same {ROUNDS} rounds per attempt:",
      ", ".join(f"{name} {rate:.1f}" for name, rate in kernels.items()) + ".")
print(f"An attacker can save two more rounds, which gives {best_case:.1f}. The node has {after / best_case:.3f} of that.")
if choice := nodes["after"].node.event("mining_kernel"):
    print(choice["text"])
