#!/usr/bin/python3
"""bench/gossip.py PROGRAM [--before OLD_PROGRAM]: measures one hop of a transaction and of a full block.

    sender ─► node A ─► node B
                │         │
             observer  observer

A hop lasts from the moment at which A first tells its observer of the item until B does the same.  So it includes
all messages between A and B, and all checks that B makes before it passes the item on.  It is what each further
node on a path adds.  The reference only carries the same bytes from one process to another, with TCP and TLS 1.3.

The block has 4,080 transactions of 1 KiB, which call an empty contract.  The figures are medians.  All processes
share this machine, so A executes the block while B receives it."""
import multiprocessing
import pathlib
import socket
import ssl
import statistics
import sys
import tempfile
import threading
import time

from cryptography.hazmat.primitives.asymmetric import rsa

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness
from compose import ChainBuilder, Signer
from harness import Node, wait_for
from homes import FOUNDER, write_blocks
from hostile import IDENTITY, HostilePeer, entry_ids
from image import Image, image_text

WALLETS, PER_WALLET = 16, 255
TRANSACTION_RUNS, BLOCK_RUNS = 60, 3
QUIET_SECONDS = 0.05  # before each run, so that no transaction waits for a batch
JUMP = -13  # the port


def build_chain():
    """Returns a chain, and the lines of a full block that continues it."""
    chain = ChainBuilder(FOUNDER, iat=int(time.time()) - 20)
    wallets = [Signer(rsa.generate_private_key(65537, 2048)) for _ in range(WALLETS)]
    function = FOUNDER.sign("function+jwt", {
        "name": "nothing", "version": 1, "image": image_text(Image(0, 3, False, [3, JUMP, 3, -1], [])), "cells": 4,
        "params": {"type": "object", "additionalProperties": False,
                   "properties": {"text": {"type": "string", "maxLength": 1024}}},
        "gas_max": 10_000, "collections": [], "roles": [], "iat": 0})
    chain.add(chain.transaction(FOUNDER, {"action": "register_function", "token": function}))
    chain.add(chain.transaction(FOUNDER, *(
        {"action": "register_wallet", "roles": ["registrar"], "token": chain.wallet_token(w)} for w in wallets)))
    action = {"action": "nothing", "text": "x" * 257}  # the token has 1,024 bytes
    return chain, chain.block([chain.transaction(w, action) for _ in range(PER_WALLET) for w in wallets])


class Observer(HostilePeer):
    """Notes when the node first sends one of the expected messages.  Then it stops reading until the next run."""

    def __init__(self, node, chain):
        self.kinds, self.time, self.has_heard, self.may_read = (), None, threading.Event(), threading.Semaphore(0)
        super().__init__(node, hello={"head": bytes.fromhex(chain.tip.id), "height": chain.tip.height},
                         knows_new_block=True)

    def deliver(self, message):
        if message["t"] in self.kinds:
            self.time = time.monotonic()
            self.has_heard.set()
            self.may_read.acquire()

    def expect(self, kinds):
        self.kinds = kinds
        if self.has_heard.is_set():
            self.has_heard.clear()
            self.may_read.release()


class TwoNodes:
    def __init__(self, chain):
        def start(*arguments):
            node = Node(pathlib.Path(tempfile.mkdtemp(dir=harness.FOLDER)).name)
            return write_blocks(node, chain).start("--api-rate", 0, *arguments, mine=False)
        self.a = start()
        self.observers = [Observer(self.a, chain)]  # A serves it before B, so the hop cannot seem shorter than it is
        self.b = start("--peer", f"127.0.0.1:{self.a.port}")
        self.observers.append(Observer(self.b, chain))
        self.sender = HostilePeer(self.a)
        wait_for("the connections", lambda: self.a.status()["ready_peers"] >= 3 and self.b.status()["ready_peers"] >= 2)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.a.kill()
        self.b.kill()

    def time_hop(self, kinds, send):
        for observer in self.observers:
            observer.expect(kinds)
        time.sleep(QUIET_SECONDS)
        send()
        assert all(observer.has_heard.wait(120) for observer in self.observers), "the item did not arrive"
        return self.observers[1].time - self.observers[0].time

    def send_entries(self, entries):
        for at in range(0, len(entries), 480):
            self.sender.send("entries", tokens=entries[at:at + 480])


def time_transaction(chain, block):
    def time_one(token):
        request = (f"POST /v1/tokens HTTP/1.1\r\nHost: {host}:{port}\r\nContent-Type: application/jwt\r\n"
                   f"Content-Length: {len(token)}\r\n\r\n{token}").encode()
        with socket.create_connection((host, port)) as client:  # reading the answer would delay the observers
            return nodes.time_hop((b"inv", b"entries"), lambda: client.sendall(request))

    with TwoNodes(chain) as nodes:
        nodes.sender.close()
        host, port = nodes.a.api.removeprefix("http://").split(":")
        return statistics.median(map(time_one, block[1:1 + TRANSACTION_RUNS]))


def time_block(chain, block, is_pending):
    token, *entries = block

    def send():
        nodes.sender.send("head", token=token, entries=entry_ids(entries))
        if not is_pending:
            nodes.send_entries(entries)

    with TwoNodes(chain) as nodes:
        if is_pending:
            nodes.send_entries(entries)
            wait_for("the transactions", lambda: nodes.b.status()["pending"] == len(entries))
        seconds = nodes.time_hop((b"new_block", b"head"), send)
        wait_for("B to accept the block", lambda: nodes.b.status()["height"] > chain.tip.height)
        return seconds


def time_program(program, chain, block):
    harness.JOTCHAIN = program
    return [time_transaction(chain, block), *(
        statistics.median(time_block(chain, block, is_pending) for _ in range(BLOCK_RUNS))
        for is_pending in (True, False))]


def receive_bare(listener, size, runs):
    """Answers each message with the time at which it was complete."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    IDENTITY.load_into(context)
    buffer = memoryview(bytearray(size))
    with context.wrap_socket(listener.accept()[0], server_side=True) as connection:
        for _ in range(runs):
            at = 0
            while at < size:
                at += connection.recv_into(buffer[at:]) or sys.exit("The sender has closed the connection.")
            connection.sendall(str(time.monotonic()).encode())


def time_bare(data, runs):
    def time_one():
        time.sleep(QUIET_SECONDS)
        begin = time.monotonic()
        connection.sendall(data)
        return float(connection.recv(64)) - begin

    with socket.create_server(("127.0.0.1", 0)) as listener:
        multiprocessing.Process(target=receive_bare, args=(listener, len(data), runs), daemon=True).start()
        with IDENTITY.context.wrap_socket(socket.create_connection(listener.getsockname())) as connection:
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            return statistics.median(time_one() for _ in range(runs))


def main():
    chain, block = build_chain()
    text = "\n".join(block).encode()
    bare_transaction, bare_block = time_bare(block[1].encode(), TRANSACTION_RUNS), time_bare(text, 15)
    rows = [(f"transaction of {len(block[1]):,} bytes", bare_transaction, 2),
            (f"block of {len(text) / 2**20:.1f} MiB, entries pending", bare_block, 5),
            (f"block of {len(text) / 2**20:.1f} MiB, entries unknown", bare_block, 5)]
    before = time_program(sys.argv[3], chain, block) if sys.argv[2:3] == ["--before"] else [None] * len(rows)
    after = time_program(sys.argv[1], chain, block)
    print(f"{'one hop, in ms':36}{'bare TLS':>10}{'before':>10}{'ratio':>8}{'after':>10}{'ratio':>8}  target")
    for (name, bare, target), *times in zip(rows, before, after):
        cells = "".join(f"{'-':>10}{'-':>8}" if t is None else f"{t * 1e3:10.3f}{t / bare:8.1f}" for t in times)
        print(f"{name:36}{bare * 1e3:10.3f}{cells}  at most {target}")


main()
