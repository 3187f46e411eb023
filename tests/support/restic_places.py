"""A repository of restic with many increments, and a server that counts the requests for one."""
import base64
import hashlib
import json
import pathlib
import re

from restic_keys import run_restic, seal
from servers import QuietHandler, serve

INCREMENTS_PER_DAY = 4_320
LIST_INCREMENTS = "snapshots", "--json", "--no-lock", "--tag", "jotchain-increment"


def copy_increment(place: pathlib.Path, password: str, count: int, padding: int = 0,
                   per_series: int = INCREMENTS_PER_DAY) -> None:
    """Adds copies of the first increment, with other names and earlier times.  The first `per_series` continue its
    daily backup, and the others belong to earlier ones."""
    master = json.loads(run_restic(place, password, "cat", "masterkey"))
    secret = b"".join(map(base64.b64decode, (master["encrypt"], master["mac"]["k"], master["mac"]["r"])))
    first = json.loads(run_restic(place, password, *LIST_INCREMENTS))[0]
    tags = dict(tag.split("=") for tag in first["tags"] if "=" in tag)
    for number in range(count):
        day, time = number // per_series, int(tags["time"]) - 20 * (number + 1)
        own = tags | {"base": tags["base"] + str(day or ""), "name": f"{number:016x}", "order": time, "time": time}
        copy = first | {"tags": ["jotchain-increment", *(f"{name}={value}" for name, value in own.items())],
                        "time": "2001" + first["time"][4:], "username": "u" * padding}
        data = seal(secret, json.dumps(copy).encode())
        (place / "snapshots" / hashlib.sha256(data).hexdigest()).write_bytes(data)


class RestServer:
    """Serves a local repository with version 2 of restic's REST protocol."""

    def __init__(self, place: pathlib.Path) -> None:
        self.requests: list[str] = []
        server = self

        class Handler(QuietHandler):
            def find(self) -> pathlib.Path:
                server.requests.append(f"{self.command} {self.path}")
                return place / re.sub(r"^data/(..)", r"data/\1/\1", self.path[1:])

            def do_HEAD(self) -> None:
                self.reply(200, b"", {"Content-Length": str(self.find().stat().st_size)})

            def do_GET(self) -> None:
                if (path := self.find()).is_file():
                    first, last = self.headers.get("Range", "bytes=0-").removeprefix("bytes=").split("-")
                    part = path.read_bytes()[int(first):int(last) + 1 if last else None]
                    return self.reply_with_length(200, "binary/octet-stream", part)
                files = [{"name": file.name, "size": file.stat().st_size} for file in path.rglob("*") if file.is_file()]
                return self.reply_with_length(200, "application/vnd.x.restic.rest.v2", json.dumps(files).encode())

            def do_POST(self) -> None:
                self.find().write_bytes(self.read_body())
                self.reply(200, b"")

            def do_DELETE(self) -> None:
                self.find().unlink()
                self.reply(200, b"")

        self.location = f"rest:{serve(Handler, clients_hang_up=True)}/"
