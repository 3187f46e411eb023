#!/usr/bin/python3
"""bench/network.py JOTCHAIN: measures a network of 16 nodes in network namespaces, in at most three minutes.

A packet takes 50 to 100 ms from one node to another, and 1 % of the packets are lost.  Four nodes mine and vote.  The
difficulty is low, so the times contain almost no proof of work.  All nodes share the cores of this machine."""
import concurrent.futures
import json
import pathlib
import signal
import statistics
import sys
import time

if len(sys.argv) != 2:
    sys.exit("usage: bench/network.py JOTCHAIN")
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from netns.nodes import FOUNDER_KEY, HostedNode, build_chain, with_addresses
from compose import Signer
from harness import FOLDER, course
from netns.namespaces import Host, Switch

NODES, WITNESSES, RECORDS = 16, 4, 3
OUTAGE_SECONDS = 10
LOSS = 0.005  # of one line; a packet crosses two lines
DEADLINE = time.monotonic() + 175


def time_until(condition, nodes, begin, seconds=30):
    """Returns the seconds from `begin` until the condition was true for each node, or infinity after `seconds`."""
    while nodes := [node for node in nodes if not condition(node)]:
        if time.monotonic() > min(begin + seconds, DEADLINE):
            return float("inf")
        time.sleep(0.05)
    return time.monotonic() - begin


def in_parallel(function, *lists):
    with concurrent.futures.ThreadPoolExecutor(NODES) as pool:
        return list(pool.map(function, *lists))


def report(what, seconds, note=""):
    print(f"{what:46}{'not finished' if seconds == float('inf') else f'{seconds:.1f} s':>12}  {note}".rstrip(), flush=True)


class Network:
    """A running network with one node on each host."""

    def __init__(self, hosts):
        self.nodes = [HostedNode(f"node{number}", host) for number, host in enumerate(hosts)]
        self.founder, self.signer = self.nodes[0], Signer.read(FOUNDER_KEY)
        witnesses = self.nodes[1:WITNESSES]
        self.founder.cli("wallet", "import", FOUNDER_KEY)
        in_parallel(lambda node: node.cli("wallet", "new", "--name", node.name, "--token", FOLDER / f"{node.name}.token"),
                    witnesses)
        self.founder.cli("network", "create", "--name", "bench", "--founder", "founder", "--single-admin", "--difficulty",
                         256, *(f"--wallet={FOLDER / node.name}.token=miner,witness" for node in witnesses))
        self.founder.start(mine=True)
        self.seq = self.founder.get(f"/v1/state/seqs/{self.signer.kid}")["seq"]
        in_parallel(lambda node: node.start(link=self.founder.magnet, mine=node in witnesses), self.nodes[1:])
        time_until(lambda node: len(node.peers()) == NODES - 1, self.nodes, time.monotonic(), 10)

    def submit(self, node):
        """Adds a course, and returns the course's number."""
        self.seq += 1
        now = int(time.time())
        token = self.signer.sign("transaction+jwt", {"aud": node.network, "seq": self.seq, "iat": now - 1,
                                                     "exp": now + 3_600, "actions": [json.loads(course(self.seq))]})
        status, body = node.fetch("/v1/tokens", token.encode())
        assert status < 300, body
        return self.seq

    def time_record(self):
        """Returns the seconds until a new record is known by all nodes, in a block on all, and final on all."""
        def is_final(node):
            last = node.get(f"/v1/state/seqs/{self.signer.kid}")
            return last["seq"] == number and node.status()["finality"]["final"]["height"] >= last["height"]

        begin = time.monotonic()
        number = self.submit(self.nodes[WITNESSES])
        stages = (lambda node: node.status()["pending"] or node.has_course(number),
                  lambda node: node.has_course(number), is_final)
        return [time_until(stage, self.nodes, begin) for stage in stages]

    def measure_records(self):
        samples = [self.time_record() for _ in range(RECORDS)]
        for stage, times in zip(("known by all", "in a block on all", "final on all"), zip(*samples)):
            report(f"a record is {stage}", statistics.median(times),
                   f"median of {RECORDS}; {min(times):.1f} to {max(times):.1f}")

    def measure_outages(self):
        """Three nodes miss a record at the same time.  The time counts from the end of their outages."""
        dropped, stopped, moved = affected = self.nodes[-3:]
        dropped.host.line.drop()
        stopped.process.send_signal(signal.SIGSTOP)
        moved.host.line.drop()
        number = self.submit(self.founder)
        time.sleep(OUTAGE_SECONDS)
        height = self.founder.status()["height"]
        moved.host.line.change_address()
        moved.host.line.restore()
        dropped.host.line.restore()
        stopped.process.send_signal(signal.SIGCONT)
        begin = time.monotonic()

        def is_in_sync(node):
            return node.has_course(number) and node.status()["height"] >= height

        times = in_parallel(lambda node: time_until(is_in_sync, [node], begin), affected)
        for outage, seconds in zip(("without a line", "of SIGSTOP", "offline, with a new address"), times):
            report(f"in sync after {OUTAGE_SECONDS} s {outage}", seconds)


def measure_newcomers(internet, hosts):
    """Two newcomers fetch a chain from a node on each host, one after the other."""
    chain = build_chain(blocks=50, transactions=10)
    size = len(chain.text())
    peers = in_parallel(lambda number, host: HostedNode(f"peer{number}", host).store(chain).start(), range(NODES), hosts)
    link = with_addresses(peers[0].magnet, *(peer.address for peer in peers))
    for megabits, limit_seconds in (100, 30), (1, 60):
        newcomer = HostedNode(f"newcomer{megabits}", Host(internet, delay=0.04, loss=LOSS))
        newcomer.host.line.limit(f"{megabits}mbit")
        begin = time.monotonic()
        newcomer.start(link=link)
        seconds = time_until(lambda node: node.status()["head"] == chain.tip.id, [newcomer], begin, limit_seconds)
        report(f"a newcomer fetches {size / 1e6:.1f} MB at {megabits} Mbit/s", seconds,
               f"received {newcomer.host.line.received_bytes() / size:.2f} times the chain; block "
               f"{newcomer.status()['height']} of {chain.tip.height} after {time.monotonic() - begin:.0f} s")
        newcomer.kill()


def main():
    print(f"{NODES} nodes, 50 to 100 ms in each direction, 1 % loss", flush=True)
    internet = Switch("203.0.113.0/24")
    hosts = [Host(internet, delay=0.025 + 0.025 * number / (NODES - 1), loss=LOSS) for number in range(NODES)]
    network = Network(hosts)
    network.measure_records()
    network.measure_outages()
    for node in network.nodes:
        node.kill()
    measure_newcomers(internet, hosts)


main()
