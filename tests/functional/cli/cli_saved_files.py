"""Commands give the same result for a file or an argument that an editor or a mail program has changed."""
import base64
import json
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, TESTS, Node, create_network, jotchain
from saved_files import save_in_editors, send_in_mails

FILE = FOLDER / "saved"


def run_on(content, *arguments, code=0):
    FILE.write_bytes(content)
    return jotchain(*arguments, code=code)


def check_same(text, variants, *arguments, code=0):
    """Returns the output, which must be the same for the text and for each of its variants in FILE."""
    clean = run_on(text.encode(), *arguments, code=code)
    for name, content in variants(text).items():
        assert run_on(content, *arguments, code=code) == clean, (name, arguments)
    return clean


# Proofs, trust files, ids and pins.
proof = next(one for one in json.loads((TESTS / "vectors/proofs.json").read_text()) if one["name"] == "several records")
network, proof_file = proof["network"], FOLDER / "clean.proof"
proof_file.write_text(proof["token"])
check_same(proof["token"], send_in_mails, "verify", FILE, "--network", network)
check_same(json.dumps({"network": network}), send_in_mails, "verify", proof_file, "--trust", FILE)
jotchain("verify", proof_file, "--network", f" \u201c{network.upper()}\u201d.")
jotchain("verify", proof_file, "--pin", f"0.{network[:30]}\r\n{network[30:]}\u200b")
run_on(f"{proof['token']}\n{proof['token']}\n".encode(), "verify", FILE, "--network", network, code=1)
assert "is empty" in run_on(b"\r\n", "verify", FILE, code=1)

# A certificate is recognised by its claims, also in a picture.
claims = {"credentialSubject": {}, "issuer": {"url": "https://check.example/"}}
certificate = f"eyJ9.{base64.urlsafe_b64encode(json.dumps(claims).encode()).decode().rstrip('=')}.AAAA"
said = check_same(certificate, send_in_mails, "verify", FILE, code=1)
assert "is a certificate" in said and "https://check.example/" in said, said
for picture in (f'<svg><openbadges:credential verify="{certificate}"/></svg>'.encode(),
                b"\x89PNG\0iTXtopenbadgecredential\0\0\0\0\0" + certificate.encode() + b"\xfe."):
    assert run_on(picture, "verify", FILE, code=1) == said

# Blocks, from a file and from a pipe.
node, = create_network()
blocks = (node.home / "registration_blocks.txt").read_text()
verify = "verify", FILE, "--home", node.home
verified = check_same(blocks, save_in_editors, *verify)
for content in blocks.encode() + b"\n \n", send_in_mails(blocks)["quoted"]:
    assert run_on(content, *verify) == verified
piped = subprocess.run([JOTCHAIN, "verify", "-", "--home", node.home], input=blocks, env=ENV, capture_output=True,
                       text=True, timeout=120, check=True)
assert piped.stdout.strip() == verified
assert "may be cut off" in run_on(blocks.encode()[:-9], *verify, code=1)

# A link keeps its network id.  `join` also takes a file that contains it.
link = node.start("--alone", mine=False).magnet
FILE.write_text(blocks)
foreign = link.replace(node.network, "0" * 64).replace("&", "&amp;")
assert "not of 0000" in jotchain("verify", FILE, "--link", f" <{foreign}>.", code=1)
assert "x.network" in jotchain("verify", FILE, "--link", link.replace("&x.network", "&;x.network"), code=2)
FILE.write_bytes(send_in_mails(link)["utf-16"])
for number, pasted in enumerate((f" {link[:70]}\n{link[70:]}.".replace("&", "&amp;"), FILE)):
    other = Node(f"other{number}")
    other.cli("join", pasted, "--only", "--no-lsd", "--port", -1)
    assert (other.home / "registration_blocks.txt").read_text() == blocks

# A wallet token.
FILE.write_bytes(send_in_mails((FOLDER / "peer1.token").read_text())["quoted"])
Node("guest").create_network("x", "--wallet", FILE)
node.kill()

# The source is a part of a function's token, so it must be the same.  Mistakes keep their lines and columns.
source = (TESTS.parent / "contracts/nfts.jot").read_text()
check_same(source, save_in_editors, "contract", "build", FILE, "--json")
wrong = source.replace("version 1", "version\u00a01", 1) + "\n  $\n"
said = check_same(wrong, save_in_editors, "contract", "build", FILE, code=1)
assert f"saved:{source.count(chr(10)) + 2}:3" in said and said.count("unexpected character") == 1, said

# TOML, JSON and subleq.
assert "4321" in check_same("# ports\nport\u00a0= 4321\n", save_in_editors, "config", "check", "--config", FILE)
said = check_same('{\n "a": \u201cb\u201d}\n', save_in_editors, "submit", FILE, "--home", node.home, code=1)
assert "line 2, column 7" in said and "typographic quotes" in said, said
assert "not UTF-8" in run_on(b'{"name": "Zo\xeb"}', "submit", FILE, "--home", node.home, code=1)
for name in "windows", "mac", "utf-16":
    program = save_in_editors("# prints A\n6 -1 3\n7 7 -1\n65 0\n")[name]
    assert run_on(program, "oisc", "run", FILE) == "A", name
