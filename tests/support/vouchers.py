"""Outsiders for tests, on loopback: `openssl ts` as a time-stamping authority, and a witness that follows C2SP
tlog-witness 1.0.0.  They share no code with jotchain."""
import base64
import datetime
import hashlib
import subprocess
import threading
import time

from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa

from servers import QuietHandler, serve


class Outsider:
    """Serves `answer(path, body)`, which returns the status, the type and the body.  While `fault` is set, it answers
    instead.  It can call `answer`, or wait."""

    def __init__(self):
        self.fault, self.requests, outsider = None, 0, self

        class Handler(QuietHandler):
            def do_POST(self):
                body = self.read_body()
                outsider.requests += 1
                self.reply_with_length(*(outsider.fault or outsider.answer)(self.path, body))

        self.url = serve(Handler, clients_hang_up=True)


def certify(name, key, issuer, extension, days):
    """`issuer` is a name and a key.  `days` are the beginning and the end of the validity, counted from now."""
    def subject(text):
        return x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, text)])
    begin, end = (datetime.datetime.utcnow() + datetime.timedelta(days=day) for day in days)
    builder = x509.CertificateBuilder(subject(issuer[0]), subject(name), key.public_key(), x509.random_serial_number(),
                                      begin, end).add_extension(extension, critical=True)
    return builder.sign(issuer[1], hashes.SHA256()).public_bytes(serialization.Encoding.PEM)


class Authority(Outsider):
    """Has a root and an intermediate certificate.  `root` is the file that a verifier trusts."""

    def __init__(self, folder, name="Test Authority", elliptic=False, days=(-1, 30), is_intermediate_a_ca=True):
        super().__init__()
        folder.mkdir()
        self.folder, self.root, self.lock = folder, folder / "root.pem", threading.Lock()
        root, middle, key = (ec.generate_private_key(ec.SECP384R1()) if elliptic else
                             rsa.generate_private_key(65537, 2048) for _ in range(3))
        self.root.write_bytes(certify("Root", root, ("Root", root), x509.BasicConstraints(True, None), days))
        (folder / "middle.pem").write_bytes(
            certify("Middle", middle, ("Root", root), x509.BasicConstraints(is_intermediate_a_ca, None), days))
        purpose = x509.ExtendedKeyUsage([x509.ExtendedKeyUsageOID.TIME_STAMPING])
        (folder / "tsa.pem").write_bytes(certify(name, key, ("Middle", middle), purpose, days))
        (folder / "tsa.key").write_bytes(key.private_bytes(
            serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()))
        (folder / "serial").write_text("01\n")
        settings = {"serial": "serial", "signer_cert": "tsa.pem", "signer_key": "tsa.key", "certs": "middle.pem",
                    "signer_digest": "sha384" if elliptic else "sha256", "default_policy": "1.2.3.4.1",
                    "digests": "sha256", "ess_cert_id_alg": "sha256", "clock_precision_digits": 3}
        (folder / "tsa.cnf").write_text(
            "[tsa]\ndefault_tsa = own\n[own]\n" + "".join(f"{name} = {value}\n" for name, value in settings.items()))

    def openssl(self, *arguments, data=None):
        with self.lock:
            return subprocess.run(["openssl", "ts", *map(str, arguments)], cwd=self.folder, input=data,
                                  capture_output=True, check=True).stdout

    def answer(self, _path, body, *options):
        reply = self.openssl("-reply", "-config", "tsa.cnf", "-queryfile", "/dev/stdin", *options, data=body)
        return 200, "application/timestamp-reply", reply

    def stamp(self, block_id):
        """Returns a token."""
        query = self.openssl("-query", "-digest", block_id, "-sha256", "-cert")
        return self.answer("", query, "-token_out")[2]


def is_consistent(old_size, old_root, size, root, proof):
    """Follows the recursive definition of RFC 6962, section 2.1.2, and takes the proof from its end."""
    def roots(old, new, is_whole):
        if old == new:
            return (old_root,) * 2 if is_whole else (proof.pop(),) * 2
        half, other = 1 << (new - 1).bit_length() - 1, proof.pop()
        if old <= half:
            before, after = roots(old, half, is_whole)
            return before, hashlib.sha256(b"\1" + after + other).digest()
        return tuple(hashlib.sha256(b"\1" + other + one).digest() for one in roots(old - half, new - half, False))
    try:
        return (old_size == 0 or roots(old_size, size, True) == (old_root, root)) and not proof
    except IndexError:
        return False


class Witness(Outsider):
    def __init__(self, name="witness.example"):
        super().__init__()
        self.name, self.key, self.logs, self.trees = name, ed25519.Ed25519PrivateKey.generate(), {}, {}
        typed = b"\4" + self.key.public_key().public_bytes(serialization.Encoding.Raw, serialization.PublicFormat.Raw)
        self.id = hashlib.sha256(name.encode() + b"\n" + typed).digest()[:4]
        self.vkey = f"{name}+{self.id.hex()}+{base64.b64encode(typed).decode()}"

    def follow(self, log_key):
        """Takes a key as `jotchain network log-key` prints it."""
        origin, key_id, typed = log_key.split("+", 2)
        key = ed25519.Ed25519PublicKey.from_public_bytes(base64.b64decode(typed)[1:])
        self.logs[origin] = bytes.fromhex(key_id), key

    def policy(self, *log_keys):
        return "".join(f"log {key}\n" for key in log_keys) + f"witness {self.name} {self.vkey} {self.url}\n" \
            f"quorum {self.name}\n"

    def answer(self, path, body):
        head, text, signature = body.decode().split("\n\n")
        (old, *proof), (origin, size, root) = head.split("\n"), text.split("\n")
        old, size, root, text = int(old.removeprefix("old ")), int(size), base64.b64decode(root), text + "\n"
        if path != "/add-checkpoint" or origin not in self.logs:
            return 404, "text/plain", b""
        (key_id, key), (dash, name, signed) = self.logs[origin], signature.split()
        try:
            key.verify(base64.b64decode(signed).removeprefix(key_id), text.encode())
        except InvalidSignature:
            return 403, "text/plain", b""
        known_size, known_root = self.trees.get(origin, (0, b""))
        if (dash, name) != ("—", origin) or old > size:
            return 400, "text/plain", b""
        if old != known_size or (size == old and root != known_root):
            return 409, "text/x.tlog.size", f"{known_size}\n".encode()
        if not is_consistent(old, known_root, size, root, [base64.b64decode(line) for line in proof]):
            return 422, "text/plain", b""
        self.trees[origin], now = (size, root), int(time.time())
        cosignature = self.id + now.to_bytes(8, "big") + self.key.sign(f"cosignature/v1\ntime {now}\n{text}".encode())
        return 200, "text/plain", f"— {self.name} {base64.b64encode(cosignature).decode()}\n".encode()
