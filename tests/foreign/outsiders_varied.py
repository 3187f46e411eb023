"""Authorities and receivers as they are outside: other keys and extensions, attribute certificates, an accuracy, their
own certificate authority for TLS, refusals, pauses and endless answers."""
import base64
import datetime
import hashlib
import json
import subprocess

import vouchers
from harness import CLIENTS, ENV, FOLDER, course, create_network, wait_for
from libraries import run

from servers import QuietHandler, serve
PSS = "rsa-pss", "-pkeyopt", "rsa_keygen_bits:2048"
CHAINS = {"pss": (PSS, ""), "policy": (("rsa:2048",), "policyConstraints=critical,requireExplicitPolicy:5"),
          "brainpool": (("ec", "-pkeyopt", "ec_paramgen_curve:brainpoolP256r1"), "")}
IN_JAVASCRIPT = f"""import {{readFileSync as read}} from "node:fs";
import {{checkVouchers}} from "{CLIENTS}/js/src/index.js";
const {{stamps}} = await checkVouchers(read(process.argv[1]), {{authorities: read(process.argv[2])}});
console.log(JSON.stringify(stamps));"""


def certify(folder, name, key, *options):
    subprocess.run(["openssl", "req", "-x509", "-config", "/dev/null", "-nodes", "-newkey", *key,
                    "-keyout", f"{name}.key", "-out", f"{name}.pem", "-subj", f"/CN={folder.name}-{name}", *options],
                   cwd=folder, check=True, capture_output=True)


def make_authority(name):
    authority, (key, extension) = vouchers.Authority(FOLDER / name), CHAINS[name]
    as_issuer = "-addext", "basicConstraints=critical,CA:true"
    certify(authority.folder, "root", key, *as_issuer)
    certify(authority.folder, "middle", key, *as_issuer, "-CA", "root.pem", "-CAkey", "root.key",
            *(("-addext", extension) if extension else ()))
    certify(authority.folder, "tsa", key if name == "brainpool" else ("rsa:2048",), "-CA", "middle.pem", "-CAkey",
            "middle.key", "-addext", "extendedKeyUsage=critical,timeStamping")
    with (authority.folder / "tsa.cnf").open("a") as settings:
        settings.write("accuracy = secs:600\n")
    return authority


def split_der(data):
    """Returns the tags and the contents of the values that follow each other."""
    items = []
    while data:
        start = 2 + (data[1] - 0x80 if data[1] > 0x80 else 0)
        end = start + (int.from_bytes(data[2:start], "big") if start > 2 else data[1])
        items.append((data[0], data[start:end]))
        data = data[end:]
    return items


def write_der(tag, content):
    size = len(content)
    digits = size.to_bytes((size.bit_length() + 7) // 8, "big")
    return bytes([tag]) + (bytes([size]) if size < 0x80 else bytes([0x80 + len(digits)]) + digits) + content


def insert_der(data, path, addition):
    """Appends to the content of the value at this path."""
    if not path:
        return data + addition
    return b"".join(write_der(tag, insert_der(content, path[1:], addition) if index == path[0] else content)
                    for index, (tag, content) in enumerate(split_der(data)))


def with_attribute_certificate(path, body):
    status, kind, reply = authorities["policy"].answer(path, body)
    return status, kind, insert_der(reply, (0, 1, 1, 0, 3), write_der(0xA1, write_der(0x30, b"")))


class OddHandler(QuietHandler):
    def do_POST(self):
        self.read_body()
        paths.append(self.path)
        self.send_response(429 if self.path == "/busy" else 200)
        self.send_header("Retry-After", "30000" if self.path == "/busy" else "0")
        self.end_headers()
        if self.path == "/refuses":
            reason = write_der(0x30, write_der(0x0C, b"No credit")) + write_der(0x03, bytes([5, 0x20]))
            self.wfile.write(write_der(0x30, write_der(0x30, write_der(0x02, b"\2") + reason)))
        for _ in range({"/long": 16, "/endless": 1_000_000}.get(self.path, 0)):
            self.wfile.write(bytes(65_536))


paths = []
certify(FOLDER, "tls", ("rsa:2048",), "-addext", "subjectAltName=IP:127.0.0.1")
ODD = serve(OddHandler, (FOLDER / "tls.pem", FOLDER / "tls.key"), clients_hang_up=True)

authorities = {name: make_authority(name) for name in CHAINS}
authorities["policy"].fault = with_attribute_certificate
office, = create_network("varied", 1)
log_key, witness = office.cli("network", "log-key", "--origin", "office.example/{key}"), vouchers.Witness()
witness.follow(log_key)
policy = witness.policy(log_key)
witness_key = next(line.split()[2] for line in policy.splitlines() if line.startswith("witness"))


def write_policy(kind, size):
    """The key of the witness gets another type."""
    name, _, encoded = witness_key.split("+", 2)
    typed = bytes([kind]) + base64.b64decode(encoded)[1:].ljust(size, b"\0")
    key_id = hashlib.sha256(name.encode() + b"\n" + typed).hexdigest()[:8]
    key = f"{name}+{key_id}+{base64.b64encode(typed).decode()}"
    (FOLDER / "witnesses.policy").write_text(policy.replace(witness_key, key))
    return "--witness-policy", FOLDER / "witnesses.policy"


assert "ML-DSA" in office.cli("node", *write_policy(6, 1_312), code=2)
urls = [authority.url for authority in authorities.values()] + [ODD + "/busy", ODD + "/refuses"]
office.env = ENV | {"SSL_CERT_FILE": str(FOLDER / "tls.pem")}
office.start("--alone", "--vouch-interval", 1, *write_policy(1, 32), *(f"--stamp-authority={url}" for url in urls))
office.cli("submit", "--final", course(1))
wait_for("three refusals", lambda: paths.count("/refuses") >= 3)
problems = str([one.get("problem") for one in office.status()["outsiders"]])
assert paths.count("/busy") == 1 and "a pause of 3600 s" in problems, (paths, problems)
assert 'The reason is badRequest. It says: "No credit"' in problems, problems

height = office.get("/v1/records/courses?key=C001")["records"][0]["height"]
wait_for("the vouchers", lambda: sum(one.get("height", 0) >= height for one in office.status()["outsiders"]) == 4)
proof = FOLDER / "course.proof"
office.cli("proof", "courses/C001", "--vouchers", "--out", proof)
now = datetime.datetime.now().timestamp()
for name, authority in authorities.items():
    said = office.cli("verify", proof, "--network", office.network, "--authority-cert", authority.root,
                      "--require-stamp", "--witness-policy", FOLDER / "witnesses.policy", "--require-witnesses")
    stamp, = (one for one in json.loads(run("node", "--input-type=module", "-e", IN_JAVASCRIPT, proof, authority.root))
              if one["by"] == f"{name}-tsa")
    assert (stamp["trusted"], "unchecked" in stamp) == (name != "brainpool", name == "brainpool"), stamp
    time = datetime.datetime.fromtimestamp(stamp["time"], datetime.UTC)
    assert stamp["time"] > now and f"{time:%H:%M:%S}" in said, (said, stamp)

for name in "long", "endless":
    office.cli("webhook", "add", name, f"{ODD}/{name}")
office.cli("webhook", "test", "long")
assert "has not ended" in office.cli("webhook", "test", "endless", code=1)
office.env = ENV
assert "SSL_CERT_FILE" in office.cli("webhook", "test", "long", code=1)
