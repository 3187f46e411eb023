"""Just enough gRPC to time single calls.  Encoding and decoding happen outside the measured time."""
import socket

from h2.connection import H2Connection
from h2.events import DataReceived
from load_tool import LoadError

HEADERS = [("content-type", "application/grpc"), ("te", "trailers")]
TIMEOUT_SECONDS = 30


def encode_field(number: int, content: bytes) -> bytes:
    """Encodes a field of Protocol Buffers that has a length.  Requires: the content is shorter than 16 KiB."""
    high, low = divmod(len(content), 0x80)
    return bytes([number << 3 | 2, *([low | 0x80, high] if high else [low])]) + content


def frame_message(message: bytes) -> bytes:
    return b"\0" + len(message).to_bytes(4, "big") + message


class GrpcConnection:
    def __init__(self, port: int) -> None:
        self._authority = f"127.0.0.1:{port}"
        self._socket = socket.create_connection(("127.0.0.1", port), TIMEOUT_SECONDS)
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._received = b""
        self._http2 = H2Connection()
        self._http2.initiate_connection()
        self.send()

    def prepare_call(self, method: str, message: bytes, is_stream: bool = False) -> None:
        stream = self._http2.get_next_available_stream_id()
        target = [(":method", "POST"), (":scheme", "http"), (":authority", self._authority), (":path", method)]
        self._http2.send_headers(stream, target + HEADERS)
        self._http2.send_data(stream, frame_message(message), end_stream=not is_stream)

    def send(self) -> None:
        self._socket.sendall(self._http2.data_to_send())

    def receive_until(self, marker: bytes) -> None:
        while marker not in self._received:
            if not (part := self._socket.recv(65_536)):
                raise LoadError(f"The server at {self._authority} has closed the connection.")
            self._received += part

    def acknowledge(self) -> None:
        """Handles what `receive_until` has read, so that the server may send more."""
        for event in self._http2.receive_data(self._received):
            if isinstance(event, DataReceived):
                self._http2.acknowledge_received_data(event.flow_controlled_length, event.stream_id)
        self._received = b""
        self.send()

    def close(self) -> None:
        self._socket.close()
