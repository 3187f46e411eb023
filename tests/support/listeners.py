"""A client of GET /v1/events."""
import http.client
import json
import resource
import ssl
import subprocess
import time

from harness import FOLDER, check_event

FILES_MAX = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
resource.setrlimit(resource.RLIMIT_NOFILE, (FILES_MAX, FILES_MAX))


def make_certificate():
    """Returns the options that give a node a certificate for 127.0.0.1, and a context that trusts it."""
    certificate, key = FOLDER / "events.crt", FOLDER / "events.key"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=events", "-addext",
                    "subjectAltName=IP:127.0.0.1", "-out", certificate, "-keyout", key], check=True, capture_output=True)
    return ("--tls-cert", certificate, "--tls-key", key), ssl.create_default_context(cafile=certificate)


class Listener:
    def __init__(self, node, query="", headers=None, tls=None, source="127.0.0.1"):
        connection = http.client.HTTPConnection(node.api.removeprefix("http://"), timeout=300, source_address=(source, 0))
        connection.connect()
        if tls:
            connection.sock = tls.wrap_socket(connection.sock, server_hostname="127.0.0.1")
        connection.request("GET", f"/v1/events?{query}", headers=headers or {})
        self.response = connection.getresponse()
        self.status, self.last_id = self.response.status, None

    def read_until(self, name, **members):
        """Returns names and data of the events up to the first one that has this name and these members."""
        events, fields = [], {}
        deadline = time.monotonic() + 600  # heartbeats prevent the timeout of the socket
        for line in self.response:
            assert time.monotonic() < deadline, f"no event {name} {members}: {events}"
            if line != b"\n":
                field, _, fields[field] = line.decode().removesuffix("\n").partition(": ")
                continue
            self.last_id = fields.get("id", self.last_id)
            if "data" in fields:
                data = json.loads(fields["data"])
                check_event(fields["event"], data)
                events.append((fields["event"], data))
                if fields["event"] == name and members.items() <= data.items():
                    return events
            fields = {}
        raise AssertionError(f"the stream has ended before {name} {members}: {events}")
