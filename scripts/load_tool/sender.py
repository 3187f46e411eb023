"""Submits transactions at a fixed rate.

Transaction N is due N / rate seconds after the start, however slowly the nodes answer.  A node accepts the transactions
of a wallet only in order, so each wallet uses one node and has one request at a time.  A wallet that is late catches up.

The sender shares the processor with the nodes.  So it uses plain sockets, and wakes up only once in each tick.
"""
import collections
import json
import re
import select
import socket
import time

TICK_SECONDS = 0.005
RETRY_SECONDS = 0.25
CONNECTIONS_PER_NODE = 100  # a node allows 128 from one address
RESPONSE_HEADER = re.compile(rb"HTTP/1.1 (\d+) .*?Content-Length: (\d+).*?\r\n\r\n", re.S)
ACCEPTED, CONNECTION_LOST = "accepted", "connection_lost"


def parse_outcome(response):
    """Returns ACCEPTED or the code of the refusal, or None if the response is not complete."""
    header = RESPONSE_HEADER.match(response)
    if not header or len(response) < header.end() + int(header[2]):
        return None
    return ACCEPTED if header[1] == b"202" else json.loads(response[header.end():])["code"]


class Connections:
    """Sends transactions to one node, and keeps the connections open."""

    def __init__(self, node, tokens):
        self._port, self._tokens = node.ready["api"], tokens
        self._header = (f"POST /v1/tokens HTTP/1.1\r\nHost: 127.0.0.1:{self._port}\r\n"
                        f"Authorization: {node.authorization}\r\nContent-Type: application/jwt\r\n"
                        f"Content-Length: {tokens.token_bytes}\r\n\r\n").encode()
        self._poll = select.epoll()
        self._sockets = {}  # by descriptor
        self._idle = []  # descriptors
        self._requests = {}  # by descriptor: the number of the transaction, and the response so far
        self._queue = collections.deque()

    def add(self, number):
        self._queue.append(number)

    def is_waiting(self):
        return bool(self._requests)

    def send(self):
        while self._queue and len(self._requests) < CONNECTIONS_PER_NODE:
            try:
                descriptor = self._idle.pop() if self._idle else self._connect()
                number = self._queue.popleft()
                self._requests[descriptor] = number, b""
                self._sockets[descriptor].sendall(self._header + self._tokens.read(number))
            except ConnectionError:
                return  # `receive` reports a broken connection, and the monitor reports a node that has ended

    def receive(self):
        """Yields the number and the outcome of each request that has ended."""
        for descriptor, _ in self._poll.poll(0, CONNECTIONS_PER_NODE):
            received = self._read(descriptor)
            number, response = self._requests.pop(descriptor, (None, b""))
            if number is None:  # the node has closed an idle connection
                self._idle.remove(descriptor)
                self._sockets.pop(descriptor).close()
            elif not received:
                self._sockets.pop(descriptor).close()
                yield number, CONNECTION_LOST
            elif outcome := parse_outcome(response + received):
                self._idle.append(descriptor)
                yield number, outcome
            else:
                self._requests[descriptor] = number, response + received

    def close(self):
        for connection in self._poll, *self._sockets.values():
            connection.close()

    def _read(self, descriptor):
        try:
            return self._sockets[descriptor].recv(4_096)
        except ConnectionError:
            return b""

    def _connect(self):
        connection = socket.create_connection(("127.0.0.1", self._port))
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._poll.register(connection, select.EPOLLIN)
        self._sockets[connection.fileno()] = connection
        return connection.fileno()


class Sender:
    """All times are values of time.monotonic()."""

    def __init__(self, nodes, tokens, options):
        self._rate, self._wallets = options.rate, options.wallets
        self._seconds_max = options.seconds + options.grace
        self._connections = [Connections(node, tokens) for node in nodes]
        self._due = 0  # the transactions below this number are due
        self._busy_wallets = set()
        self._retries = collections.deque()  # time and number
        self.start = time.monotonic()
        self.planned = options.rate * options.seconds
        self.accepted_at = {}  # by number
        self.refusals = collections.Counter()  # by code

    def due_at(self, number):
        return self.start + number / self._rate

    def stop(self):
        """Makes `run` return as soon as the open requests are answered."""
        self._seconds_max = 0

    def run(self, on_tick, must_pause=lambda: False):
        while len(self.accepted_at) < self.planned and time.monotonic() < self.start + self._seconds_max:
            self._queue_due(time.monotonic())
            if not must_pause():
                for connections in self._connections:
                    connections.send()
            self._receive_after_tick(on_tick)
        while any(connections.is_waiting() for connections in self._connections):
            self._receive_after_tick(on_tick)  # a node answers within 30 s, if necessary with 504
        for connections in self._connections:
            connections.close()

    def _receive_after_tick(self, on_tick):
        time.sleep(TICK_SECONDS)
        now = time.monotonic()
        on_tick(now)
        for connections in self._connections:
            for number, outcome in connections.receive():
                self._handle(number, outcome, now)

    def _queue_due(self, now):
        first, self._due = self._due, min(self.planned, int((now - self.start) * self._rate) + 1)
        for number in range(first, self._due):
            if number % self._wallets not in self._busy_wallets:
                self._queue(number)
        while self._retries and self._retries[0][0] <= now:
            self._queue(self._retries.popleft()[1])

    def _queue(self, number):
        wallet = number % self._wallets
        self._busy_wallets.add(wallet)
        self._connections[wallet % len(self._connections)].add(number)

    def _handle(self, number, outcome, now):
        if outcome in (ACCEPTED, "seq_used"):  # the latter means that an earlier attempt is in a block
            self.accepted_at.setdefault(number, now)
            self._busy_wallets.remove(number % self._wallets)
            if number + self._wallets < self._due:
                self._queue(number + self._wallets)
            return
        self.refusals[outcome] += 1
        if outcome == "seq_gap" and number >= self._wallets:  # a full pool has dropped the previous transaction
            self._queue(number - self._wallets)
        else:
            self._retries.append((now + RETRY_SECONDS, number))
