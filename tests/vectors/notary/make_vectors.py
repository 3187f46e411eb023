"""make_vectors.py JOTCHAIN: writes files.json and vouchers.json, which README.md describes.

A node makes the proofs.  No expected result comes from a verifier: each is written here, beside its vector."""
import base64
import datetime
import hashlib
import json
import math
import os
import re
from pathlib import Path
from typing import Any

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from harness import FOLDER, Node, claims_of, wait_until_idle
from jotchain.encoding import to_base64url
from vouchers import Authority
from wallets import Key

Json = dict[str, Any]

HERE = Path(__file__).resolve().parent
ZEROS = 64 * "0"
TIME = 1_800_000_000  # of the first cosignature
CONTENTS = ["first", "", "third", "fourth", "fifth"]


def write_vectors(name: str, vectors: list[Json]) -> None:
    (HERE / name).write_text("[\n" + ",\n".join(map(json.dumps, vectors)) + "\n]\n")


def hash_tree(leaves: list[bytes], index: int = -1) -> tuple[bytes, list[str]]:
    """Returns the root of RFC 6962, and the audit path of the leaf with this index."""
    if len(leaves) == 1:
        return hashlib.sha256(b"\0" + leaves[0]).digest(), []
    half = 1 << (len(leaves) - 1).bit_length() - 1
    (left, left_path), (right, right_path) = hash_tree(leaves[:half], index), hash_tree(leaves[half:], index - half)
    path = [*left_path, right.hex()] if index < half else [*right_path, left.hex()]
    return hashlib.sha256(b"\1" + left + right).digest(), path


def notarise(name: str, contents: list[str]) -> Json:
    Path(name).mkdir()
    for index, content in enumerate(contents):
        Path(name, str(index)).write_text(content)
    node.cli("notarise", name)
    return json.loads(Path(f"{name}.proof").read_text())


def extract(index: int) -> Json:
    node.cli("proof", "extract", "batch.proof", f"batch/{index}", "-o", f"{index}.proof")
    return json.loads(Path(f"{index}.proof").read_text())


def sign_again(token: str, **changes: object) -> str:
    """Anyone can sign a proof, so a vector with a new signature is wrong only in what was changed."""
    return founder.sign_token("proof+jwt", claims_of(token) | changes)


def list_file_vectors() -> list[Json]:
    def valid(name: str, content: str, proof: Json) -> Json:
        record = next(one for one in claims_of(proof["proof"])["records"] if one["collection"] == "notarisations")
        return refused(name, content, proof) | {"valid": True, "time": record["value"]["time"], "by": "Ada Example"}

    def refused(name: str, content: str, proof: Json, network: str = node.network) -> Json:
        return {"name": name, "valid": False, "network": network, "content": content, "proof": proof}

    def with_records(records: list[Json]) -> Json:
        return first | {"proof": sign_again(first["proof"], records=records)}

    batch, alone, first = notarise("batch", CONTENTS), notarise("alone", ["alone"]), extract(0)
    (file,), path, records = first["files"], first["path"], claims_of(first["proof"])["records"]
    forged = file | {"sha256": hashlib.sha256(b"forged").hexdigest()}
    backdated = [one | {"value": one["value"] | {"time": 1}} if one["collection"] == "notarisations" else one
                 for one in records]
    return [
        valid("first file", "first", first),
        valid("empty file", "", extract(1)),
        valid("last file, which has no sibling", "fifth", extract(4)),
        valid("batch of one file", "alone", alone),
        valid("whole batch", "third", batch),
        refused("changed file", "first\n", first),
        refused("other file of the batch", "third", first),
        refused("other network", "first", first, ZEROS),
        refused("replaced hash", "forged", first | {"files": [forged]}),
        refused("hash that is not that of the leaf", "first", first | {"files": [forged]}),
        refused("other salt", "first", first | {"files": [file | {"salt": 32 * "0"}]}),
        refused("second file beside a path", "first", first | {"files": [file, forged]}),
        refused("other index", "first", first | {"index": first["index"] ^ 1}),
        refused("index beyond the count", "first", first | {"index": first["index"] + 8}),
        refused("count of a higher tree", "first", first | {"count": 9}),
        refused("short path", "first", first | {"path": path[:-1]}),
        refused("long path", "first", first | {"path": [*path, ZEROS]}),
        refused("token of another batch", "first", first | {"proof": alone["proof"]}),
        refused("backdated record", "first", with_records(backdated)),
        refused("only one of the two records", "first", with_records(records[:1])),
        refused("unknown format", "first", first | {"format": "jotchain-notary-2"}),
        refused("whole batch with an added file", "forged", batch | {"files": [*batch["files"], forged]}),
        refused("whole batch in another order", "third", batch | {"files": batch["files"][::-1]}),
    ]


class NoteKey:
    """A key of C2SP signed-note.  `kind` is 1 for a log, and 4 for a witness."""

    def __init__(self, name: str, kind: int) -> None:
        self.name, self.key = name, Ed25519PrivateKey.from_private_bytes(hashlib.sha256(name.encode()).digest())
        typed = bytes([kind]) + self.key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
        self.id = hashlib.sha256(name.encode() + b"\n" + typed).digest()[:4]
        self.text = f"{name}+{self.id.hex()}+{base64.b64encode(typed).decode()}"

    def sign(self, note: str, time_bytes: bytes = b"") -> str:
        return f"— {self.name} {base64.b64encode(self.id + time_bytes + self.key.sign(note.encode())).decode()}\n"

    def cosign(self, note: str, time: int, claimed: int | None = None) -> str:
        return self.sign(f"cosignature/v1\ntime {time}\n{note}", (claimed or time).to_bytes(8, "big"))


def vouched(name: str, vouchers: list[Json], result: Json | None, **trust: str) -> Json:
    """A vector without a result is one to refuse."""
    return {"name": name, "valid": result is not None, "network": node.network, **trust,
            "token": sign_again(plain, vouchers=vouchers),
            **({"stamps": [], "witnesses": []} | result if result else {})}


def list_stamp_vectors() -> list[Json]:
    def stamp(authority: Authority, block_id: str = block["block"], **more: object) -> Json:
        return {"stamp": to_base64url(authority.stamp(block_id)), **more}

    def valid(name: str, authority: Authority, trusted: Path | None, counts: bool, accuracy: int = 0,
              **more: Any) -> Json:
        voucher = stamp(authority, **more)
        text = authority.openssl("-reply", "-token_in", "-in", "/dev/stdin", "-token_out", "-text", data=read(voucher))
        clock, fraction, year = re.search(r"Time stamp: (.*:\d\d)(\.\d+)? (\d+) GMT", text.decode()).groups("0")
        seconds = datetime.datetime.strptime(f"{clock} {year} +0000", "%b %d %H:%M:%S %Y %z").timestamp()
        statement = {"by": "Test Authority", "time": math.ceil(seconds + float(fraction)) + accuracy, "trusted": counts}
        return vouched(name, [voucher], {"stamps": [statement]},
                       **({"authorities": trusted.read_text()} if trusted else {}))

    def refused(name: str, *vouchers: Json) -> Json:
        return vouched(name, list(vouchers), None, authorities=rsa.root.read_text())

    def read(voucher: Json) -> bytes:
        return base64.urlsafe_b64decode(voucher["stamp"] + "==")

    def flip_bit(token: bytes, at: int) -> Json:
        return {"stamp": to_base64url(token[:at] + bytes([token[at] ^ 1]) + token[at + 1:])}

    def with_accuracy(seconds: int) -> Authority:
        authority = Authority(FOLDER / f"accuracy{seconds}", elliptic=True)
        with (authority.folder / "tsa.cnf").open("a") as settings:
            settings.write(f"accuracy = secs:{seconds}\n")
        return authority

    rsa, elliptic, vague = Authority(FOLDER / "rsa"), Authority(FOLDER / "elliptic", elliptic=True), with_accuracy(600)
    no_ca = Authority(FOLDER / "no_ca", elliptic=True, is_intermediate_a_ca=False)
    token, later = read(stamp(rsa)), {"block_id": head["id"], "block": head["token"], "path": history_path}
    second = re.search(rb"\x18[\x0f-\x13]\d{13}", token).end()  # the last digit of the seconds in a GeneralizedTime
    return [
        valid("stamp with RSA", rsa, rsa.root, True),
        valid("stamp with ECDSA", elliptic, elliptic.root, True),
        valid("stamp whose signer is trusted directly", elliptic, elliptic.folder / "tsa.pem", True),
        valid("stamp with an accuracy", vague, vague.root, True, 600),
        valid("stamp of a later block", elliptic, elliptic.root, True, **later),
        valid("stamp of another authority", elliptic, rsa.root, False),
        valid("stamp without a trusted authority", elliptic, None, False),
        valid("stamp whose intermediate certificate is no CA", no_ca, no_ca.root, False),
        refused("stamp of another hash", stamp(rsa, ZEROS)),
        refused("stamp of a later block without a path", stamp(rsa, head["id"])),
        refused("stamp of a later block with a wrong path", stamp(rsa, **later | {"path": wrong_path})),
        refused("stamp with a changed time", flip_bit(token, second)),
        refused("stamp with a changed signature", flip_bit(token, len(token) - 1)),
        refused("stamp that is cut short", {"stamp": to_base64url(token[:-9])}),
        refused("stamp after its certificate has expired",
                stamp(Authority(FOLDER / "expired", elliptic=True, days=(-400, -300)))),
        refused("stamp with an accuracy above a day", stamp(with_accuracy(86_401))),
        refused("stamp with an unknown member", stamp(rsa, note="")),
        refused("wrong stamp after a right one", stamp(rsa), {"stamp": ""}),
    ]


def list_checkpoint_vectors() -> list[Json]:
    def checkpoint(*signatures: str, text: str | None = None, path: list[str] = history_path) -> Json:
        return {"checkpoint": f"{text or note}\n{''.join(signatures)}", "path": path}

    def valid(name: str, vouchers: list[Json], quorum_time: int | None = None, **times: int) -> Json:
        witnesses = [{"by": by, "time": time} for by, time in times.items()]
        return vouched(name, vouchers, {"witnesses": witnesses, "quorum_time": quorum_time}, policy=policy)

    def refused(name: str, *vouchers: Json) -> Json:
        return vouched(name, list(vouchers), None, policy=policy)

    log, stranger = NoteKey("log.example", 1), NoteKey("stranger.example", 4)
    a, b, c = (NoteKey(f"{name}.example", 4) for name in "abc")
    policy = (f"log {log.text}\nwitness a {a.text}\nwitness b {b.text}\nwitness c {c.text}\n"
              "group most 2 a b c\nquorum most\n")
    note = f"{log.name}\n{head['height']}\n{base64.b64encode(history_root).decode()}\n"
    foreign, rewritten = note.replace(log.name, "other.example"), note.replace(note.split()[2], "A" * 43 + "=")
    by_log, by_a, by_b, by_c = log.sign(note), a.cosign(note, TIME), b.cosign(note, TIME + 1), c.cosign(note, TIME + 2)
    return [
        valid("quorum at the time of its second witness", [checkpoint(by_log, by_c, by_a, by_b)], TIME + 1,
              a=TIME, b=TIME + 1, c=TIME + 2),
        valid("quorum from two checkpoints", [checkpoint(by_log, by_c), checkpoint(by_log, by_a)], TIME + 2,
              a=TIME, c=TIME + 2),
        valid("one witness twice", [checkpoint(by_log, a.cosign(note, TIME + 9)), checkpoint(by_log, by_a)], a=TIME),
        valid("witness outside the policy", [checkpoint(by_log, by_a, stranger.cosign(note, TIME))], a=TIME),
        valid("cosignatures without the log's signature", [checkpoint(by_a, by_b)]),
        valid("origin that is not the log's name",
              [checkpoint(log.sign(foreign), a.cosign(foreign, TIME), b.cosign(foreign, TIME), text=foreign)]),
        valid("16 vouchers", 16 * [checkpoint(by_log, by_a)], a=TIME),
        refused("17 vouchers", *17 * [checkpoint(by_log, by_a)]),
        refused("checkpoint of another history",
                checkpoint(log.sign(rewritten), a.cosign(rewritten, TIME), text=rewritten)),
        refused("checkpoint with a wrong path", checkpoint(by_log, by_a, by_b, path=wrong_path)),
        refused("log's signature of another note", checkpoint(log.sign(foreign), by_a, by_b)),
        refused("cosignature of another note", checkpoint(by_log, by_a, b.cosign(foreign, TIME))),
        refused("cosignature with a changed time", checkpoint(by_log, by_a, b.cosign(note, TIME, claimed=TIME - 1))),
        refused("checkpoint without a root", checkpoint(by_log, text=f"{log.name}\n{head['height']}\n")),
    ]


os.chdir(FOLDER)
founder = Key("founder")
node = Node("notary").create_network("vectors", key="founder", founder="Ada Example", template="notary")
node.start("--alone")
write_vectors("files.json", list_file_vectors())

plain = json.loads(Path("batch.proof").read_text())["proof"]
Path("plain.proof").write_text(plain)
block = json.loads(node.cli("verify", "plain.proof", "--json"))
*earlier, head = (node.get(f"/v1/blocks/{height}") for height in range(wait_until_idle([node])["height"] + 1))
history_root, history_path = hash_tree([bytes.fromhex(one["id"]) for one in earlier], block["height"])
wrong_path = [ZEROS, *history_path[1:]]
write_vectors("vouchers.json", list_stamp_vectors() + list_checkpoint_vectors())
