"""`jotchain demo` prints the expected steps in order.  Neither its output nor its files contain a private key.
PyJWT verifies all tokens, sha256sum computes the printed hash, and aria2c downloads a segment."""
import atexit
import base64
import hashlib
import json
import os
import re
import signal
import subprocess

import jwt
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.keywrap import aes_key_unwrap
from harness import (ENV, FOLDER, JOTCHAIN, QUICK_DEMO, cache_passphrase_keys, download_with_aria2, read_files,
                     use_private_network)

cache_passphrase_keys()

use_private_network()

STEPS = [
    r"jotchain demo: a network of three nodes on this machine",
    r"1  Create wallets and keys for each peer",
    r"Peer 1 Wallet:  Public Key: -----BEGIN RSA PUBLIC KEY----- MII",
    r"Peer 2 Wallet:  Public Key: -----BEGIN RSA PUBLIC KEY----- MII",
    r"Peer 3 Wallet:  Public Key: -----BEGIN RSA PUBLIC KEY----- MII",
    r"2  Generate JWT tokens for function and wallet registration",
    r"Function Registration Token: eyJ",
    r"Wallet Registration Token: eyJ",
    r"Generated Block with Nonce: \S+, Hash: [0-9a-f]{64}   block 0, network demo",
    r"Generated Block with Nonce: \S+, Hash: [0-9a-f]{64}   block 1, functions",
    r"Generated Block with Nonce: \S+, Hash: [0-9a-f]{64}   block 2, wallets",
    r"A nonce is mostly A, the zero of base64url",
    r"3  Distribute JWT tokens using torrent",
    r"Torrent file created at \S*/peer1/registration_blocks.torrent",
    r"magnet:\?xt=urn:btmh:1220[0-9a-f]{64}&dn=demo&x.pe=127.0.0.1:\d+",
    r"This link works only on this machine\.",
    r"4  Each peer downloads, decodes and registers",
    *[rf"peer {n} │ {text}" for n in (2, 3) for text in (
        r"Downloading: registration_blocks.txt",
        r"Downloading\.\.\. 100\.00% complete \(down: [\d.]+ kB/s, up: [\d.]+ kB/s, peers: [1-9]",
        r"Download complete", r"3 blocks are valid: signatures, proof of work, entries and state",
        r"Functions and wallets registered successfully\.")],
    r"Records of peers 1, 2 and 3: \{students: \{\}, courses: \{\}, proposals: \{\}, nfts: \{\}\}",
    r"5  Executing smart contracts that different peers submit",
    *[r"Verifying and executing blocks for Peer with Public Key: MII"] * 3,
    r"peer 1 │ register_student +Generated Block with Nonce: \S+, Hash: [0-9a-f]+…",
    r'Registered student: \{"department":"Computer Science","id":"S001"\}',
    r"gas \d+; all peers executed it and have the state root [0-9a-f]{8}…",
    r"peer 2 │ add_course +Generated Block with Nonce",
    r'Added course: \{"department":"Computer Science","id":"C001","name":"Blockchain Tech',
    r"peer 3 │ vote_proposal +Generated Block with Nonce",
    r'Voted on proposal: \{"description":"Increase Research Funding","id":"P001"\} +votes: 1',
    r"peer 1 │ vote_proposal +Generated Block with Nonce",
    r"Voted on proposal: .* votes: 2",
    r"peer 2 │ generate_nft +Generated Block with Nonce",
    r'Generated NFT: \{"id":"NFT001","metadata":\{"artist":"Alice".*holder: peer 2',
    r"6  The peers ran these contracts on a one-instruction machine",
    r"action register_student\(.*│ +0  ARGS +X",
    r'require\(!exists\(students\[student\.id\]\).*│ +\d+  \d+ +X',
    r'A holds "students"\s+│ +\d+  R +HAS',
    r"students\[student\.id\] = student; +│ +\d+ more",
    r"register_student has \d+ instructions\. The call for S001 executed \d+\.",
    r"7  Transactions that the peers refuse",
    r"a second vote of peer 3 for P001 +.*this wallet has voted already",
    r"the first vote of peer 3 again +replay: number 1 of this wallet was used in block \d+.* \(rule 4\.07\)",
    r"this vote with one changed letter +Failed to verify the JWT signature\. \(rule 2\.09\)",
    r'this vote with "alg":"none" +Invalid token: the header must contain exactly alg .* \(rule 2\.03\)',
    r"a vote that expired an hour ago +Token has expired.* \(rule 4\.05\)",
    r"an action that is not registered +Unknown action: delete_all.* \(rule 5\.01\)",
    r"8  A fourth peer joins with the magnet link",
    r"Torrent file created at \S*/peer1/blocks.torrent",
    r"Peer 4 Wallet:",
    r"peer 4 │ Downloading: registration_blocks.txt",
    r"peer 4 │ Download complete",
    r"peer 4 │ Downloading: blocks.txt",
    r"peer 4 │ Downloading\.\.\. 100\.00% complete .*peers: [1-9]",
    r"peer 4 │ Download complete",
    r"peer 4 │ verified and executed blocks 0 to \d+",
    r"peer 4 │ registered by peer 1 in block \d+; voted for P001 in block \d+; votes: 3",
    r"9  Peers 2, 3 and 4 decide a motion as the senate",
    r"voters: 3, quorum: 2, majority: two thirds\s+│ for +2\s+│ against +1\s+│ abstain +0",
    r"the contract states the result: accepted",
    r"10  Names are private, and can be deleted",
    r'peer 2 has the role reads_students and reads +name: "Jane Roe"',
    r'a stranger sees only the digest in the ledger +name: \[\{"\.\.\.":"[\w-]{43}"\}\]',
    r'peers 1 and 2 now read in the history +name: \{"\.\.\.":"deleted"\}',
    r"11  The records of each peer, read from its own node",
    *[rf'peer {n} │ students/S001 \{{.*"name":"John Doe"' for n in (1, 2)],
    *[rf'peer {n} │ students/S001 \{{.*"name":\{{"\.\.\.":"private"' for n in (3, 4)],
    r"All peers share blocks 0 to \d+ in the same file, \S*/peer1/segments/blocks-000000\.txt\.",
    r"Block \d+ contains its info-hash\.",
    r"All 4 state roots are equal: [0-9a-f]{64}",
    r"12  A stranger mirrors a closed network, and can read nothing",
    r"stranger │ has the link, and gets block 0 alone",
    r"stranger │ mirrors [0-9a-f]{32}\.bin, \d+ bytes",
    r"stranger │ asks for block 1: 401 This network is closed",
]


def b64(text):
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))


def secrets_of(wallet, passphrase):
    """Decrypts a wallet with other libraries (RFC 7518, 4.8), and returns the private members of its JWK."""
    head, key, iv, text, tag = wallet.read_text().strip().split(".")
    header = json.loads(b64(head))
    assert header["alg"] == "PBES2-HS512+A256KW" and header["p2c"] >= 600_000
    salt = header["alg"].encode() + b"\0" + b64(header["p2s"])
    wrap = hashlib.pbkdf2_hmac("sha512", passphrase.encode(), salt, header["p2c"], 32)
    plain = AESGCM(aes_key_unwrap(wrap, b64(key))).decrypt(b64(iv), b64(text) + b64(tag),
                                                           head.encode())
    jwk = json.loads(plain)
    return [jwk[member] for member in ("d", "p", "q", "dp", "dq", "qi")]


def check_no_private_key(folder, output):
    forbidden = ["PRIVATE KEY"]
    for peer in folder.glob("peer*"):
        words = (peer / "passphrase").read_text().strip()
        for secret in secrets_of(peer / "wallet.jwe", words):
            number = b64(secret)
            forbidden += [secret, number.hex(), base64.b64encode(number).decode().rstrip("=")]
    places = {"the output": output.encode()}
    places |= {str(path): content for path, content in read_files(folder).items() if path.name != "wallet.jwe"}
    assert len(places) > 20
    for place, content in places.items():
        for secret in forbidden:
            assert secret.encode() not in content, f"a private key in {place}"


def check_tokens(blocks):
    """Verifies each token with PyJWT and the key that the blocks before it registered.  Returns their number."""
    header = json.loads(b64(blocks[0].split(".")[1]))
    keys, previous, checked = {}, None, 0

    def learn(jwk, kid):
        keys[kid] = jwt.algorithms.RSAAlgorithm.from_jwk(json.dumps(jwk))

    learn(header["network"]["founder"]["jwk"], jwt.get_unverified_header(blocks[0])["kid"])
    options = {"verify_iat": False, "verify_exp": False, "verify_aud": False}
    for token in blocks:
        head = jwt.get_unverified_header(token)
        payload = jwt.decode(token, keys[head["kid"]], algorithms=["RS256"], options=options)
        checked += 1
        if head["typ"] == "block+jwt":
            assert payload["prev_hash"] == (previous or "0" * 64)
            previous = hashlib.sha256(token.encode()).hexdigest()
        for action in payload.get("actions", []):
            if "token" not in action:
                continue
            nested = jwt.get_unverified_header(action["token"])
            if action["action"] == "register_wallet":
                inner = json.loads(b64(action["token"].split(".")[1]))
                learn(inner["jwk"], nested["kid"])
            jwt.decode(action["token"], keys[nested["kid"]], algorithms=["RS256"], options=options)
            checked += 1
    return checked


folder = FOLDER / "demo"
run = subprocess.run([JOTCHAIN, *QUICK_DEMO, "--keep", "--folder", str(folder)], env=ENV, timeout=600,
                     capture_output=True, text=True)
kept = re.search(r"To stop the nodes: kill ([\d ]+)", run.stdout)
peers = [int(pid) for pid in kept[1].split()] if kept else []
for pid in peers:
    atexit.register(os.kill, pid, signal.SIGKILL)
assert run.returncode == 0, run.stdout + run.stderr
rest = run.stdout
for text in STEPS:
    found = re.search(text, rest)
    assert found, f"missing, or out of order: {text}\n{run.stdout}"
    rest = rest[found.end():]
check_no_private_key(folder, run.stdout + run.stderr)

files = {(folder / f"peer{n}" / "blocks.txt").read_bytes() for n in (1, 2, 3, 4)}
assert len(files) == 1, "blocks.txt differs between peers"
lines = files.pop().decode().splitlines()
assert check_tokens(lines) >= 8 + 9 + 6, "too few tokens"
actions = [action for line in lines for action in json.loads(b64(line.split(".")[1])).get("actions", [])]
for kind, count in (("function", sum("image" in action.get("part", {}) for action in actions)),
                    ("wallet", sum(action["action"] == "register_wallet" for action in actions))):
    assert int(re.search(rf"(\d+) {kind}s in block", run.stdout)[1]) == count > 0, count

check = re.search(r"without jotchain:\n +(.*)\n +It begins with ([0-9a-f]+)\.", run.stdout)
shell = subprocess.run(check[1], shell=True, cwd=FOLDER, capture_output=True, text=True)
assert shell.stdout.startswith(check[2]), (check[0], shell.stdout, shell.stderr)
miners = set(re.findall(r"block \d+ by (peer \d)", run.stdout))
assert len(miners) >= 2, miners

# With --keep, the nodes continue to run, and aria2c can download the segment as the demo says.
assert len(peers) == 4, run.stdout
assert "Imported 8 courses, 40 students" in run.stdout, run.stdout
address = re.search(r"aria2c (http://\S+)", run.stdout)[1]
output = download_with_aria2(address, FOLDER / "aria2")
following = int(re.search(r"share blocks 0 to (\d+)", run.stdout)[1]) + 1
assert (FOLDER / "aria2/blocks-000000.txt").read_text().splitlines() == lines[:lines.index(next(
    token for token in lines if b'{"height":%d,"prev' % following in b64(token.split(".")[1])))], output
