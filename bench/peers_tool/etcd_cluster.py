"""Runs and measures members of etcd on the loopback address.  They have the default settings, so writes are durable."""
import contextlib
import http.client
import os
import pathlib
import re
import resource
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator

from load_tool import LoadError
from load_tool.nodes import END_WITH_PARENT, wait_until

from .figures import NODES, OPEN_REQUESTS, VALUE_BYTES, LoneWrites, Throughput, measure_lone_writes, read_cpu_seconds
from .grpc_client import HEADERS, GrpcConnection, encode_field, frame_message

PUT, WATCH = "/etcdserverpb.KV/Put", "/etcdserverpb.Watch/Watch"
KEY = encode_field(1, b"note")
START_SECONDS = 60
ETCD_ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith("ETCD_")}


def find_free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as stack:
        ports = [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]
    return ports


def read_metric(port: int, name: str) -> float:
    """Returns 0 if the member does not answer."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=START_SECONDS)) as connection:
        try:
            connection.request("GET", "/metrics")
            match = re.search(rf"^{name} (\S+)", connection.getresponse().read().decode(), re.M)
        except (OSError, http.client.HTTPException):
            return 0
    return float(match[1]) if match else 0


def read_children_cpu() -> float:
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


@contextlib.contextmanager
def open_cluster(parent: pathlib.Path) -> Iterator[tuple[list[int], list[int]]]:
    """Yields the ports for clients and the process ids."""
    ports = find_free_ports(2 * NODES)
    urls = [f"http://127.0.0.1:{port}" for port in ports]
    cluster = ",".join(f"member{number}={url}" for number, url in enumerate(urls[NODES:]))
    with contextlib.ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory(dir=parent))
        pids = []
        for number, (client, peer) in enumerate(zip(urls[:NODES], urls[NODES:], strict=True)):
            member = stack.enter_context(subprocess.Popen(
                [*END_WITH_PARENT, "etcd", f"--name=member{number}", f"--data-dir={folder}/member{number}",
                 f"--listen-client-urls={client}", f"--advertise-client-urls={client}", f"--listen-peer-urls={peer}",
                 f"--initial-advertise-peer-urls={peer}", f"--initial-cluster={cluster}", "--logger=zap",
                 "--log-level=error"], env=ETCD_ENVIRONMENT, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
            stack.callback(member.kill)
            pids.append(member.pid)
        wait_until("etcd has a leader",
                   lambda: all(read_metric(port, "etcd_server_has_leader") for port in ports[:NODES]), START_SECONDS)
        yield ports[:NODES], pids


def measure_lone(folder: pathlib.Path, count: int) -> LoneWrites:
    """The members take turns.  A write ends when a watch on each member has reported it."""
    def time_write(number: int) -> float:
        value = str(number).encode().rjust(VALUE_BYTES, b"x")
        writer = connections[number % NODES]
        writer.prepare_call(PUT, KEY + encode_field(2, value))
        start = time.monotonic()
        writer.send()
        for connection in connections:
            connection.receive_until(value)
        seconds = time.monotonic() - start
        for connection in connections:
            connection.acknowledge()
        return seconds

    with open_cluster(folder) as (ports, pids), contextlib.ExitStack() as stack:
        connections = [stack.enter_context(contextlib.closing(GrpcConnection(port))) for port in ports]
        for connection in connections:
            connection.prepare_call(WATCH, encode_field(1, KEY), is_stream=True)
            connection.send()
        wait_until("etcd has the watches", lambda: all(
            read_metric(port, "etcd_debugging_mvcc_watcher_total") for port in ports), START_SECONDS)
        result = measure_lone_writes(time_write, pids, count)
    return result


def measure_throughput(folder: pathlib.Path, count: int) -> Throughput:
    """h2load sends to the leader, which is faster for etcd than using all members.

    It can send only one body, so each write is a new revision of the same key.  etcd stores all revisions."""
    body = folder / "put.grpc"
    body.write_bytes(frame_message(KEY + encode_field(2, os.urandom(VALUE_BYTES))))
    with open_cluster(folder) as (ports, pids):
        leader = max(ports, key=lambda port: read_metric(port, "etcd_server_is_leader"))
        servers_before, generator_before, start = read_cpu_seconds(pids), read_children_cpu(), time.monotonic()
        result = subprocess.run(
            ["h2load", f"--requests={count}", f"--clients={NODES}", f"--data={body}",
             f"--max-concurrent-streams={OPEN_REQUESTS // NODES}", *(f"--header={n}: {v}" for n, v in HEADERS),
             f"http://127.0.0.1:{leader}{PUT}"], capture_output=True, text=True)
        # h2load does not see the errors of gRPC, so only what etcd has stored counts.
        stored = read_metric(leader, "etcd_mvcc_put_total")
        if result.returncode != 0 or not stored:
            raise LoadError(f"h2load could not write to etcd:\n{result.stdout}{result.stderr}")
        wait_until("all members have the writes",
                   lambda: all(read_metric(port, "etcd_mvcc_put_total") >= stored for port in ports), START_SECONDS)
        return Throughput(stored / (time.monotonic() - start), 1e6 * (read_cpu_seconds(pids) - servers_before) / stored,
                          1e6 * (read_children_cpu() - generator_before) / stored)
