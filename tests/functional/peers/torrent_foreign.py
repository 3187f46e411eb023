"""aria2c downloads the genesis and other blocks with only the URL of a torrent file on the node.  Names with any
Unicode characters stay the same in the command line, the API, the blocks and the state."""
import hashlib
import json

from harness import FOLDER, create_network, download_with_aria2, fetch, fetch_torrent

NAME = "Zoë Ünal 学生"
node = create_network()[0].start("--alone")
sent = node.cli("submit", "--json", json.dumps({"action": "add_course", "course": {
    "id": "C001", "name": NAME, "department": "Études"}}, ensure_ascii=False))
height = json.loads(sent)["height"]
assert json.loads(node.cli("state", "courses", "C001"))["name"] == NAME
assert NAME.encode() in fetch(node.api + "/v1/state/courses/C001")[1]

assert json.loads(node.cli("block", "export", "0", str(height), "--json"))["last"] == height
for name in ("registration_blocks", "blocks"):
    folder = FOLDER / f"aria2_{name}"
    output = download_with_aria2(f"{node.api}/v1/torrents/{name}.v1.torrent", folder)
    expected = (node.home / f"{name}.txt").read_bytes()
    assert (folder / f"{name}.txt").read_bytes() == expected, output
    on_disk = (node.home / f"{name}.torrent").read_bytes()
    assert b"announce" not in on_disk
    assert b"8:announce" in fetch_torrent(f"{node.api}/v1/torrents/{name}.torrent")

lines = (node.home / "blocks.txt").read_text().splitlines()
# All blocks have the same header, because there is only one miner.
blocks = [line for line in lines if line.startswith(lines[0].split(".")[0])]
assert len(blocks) == height + 1
for token in blocks[:3]:
    work = hashlib.sha256(token.rsplit(".", 1)[0].encode()).hexdigest()
    assert work.startswith("00"), work  # because the difficulty is 256
block = node.get(f"/v1/blocks/{height}")
assert block["id"] == hashlib.sha256(blocks[-1].encode()).hexdigest()
assert block["entries"][-1]["payload"]["actions"][0]["course"]["name"] == NAME
verified = json.loads(node.cli("verify", node.home / "blocks.txt", "--json"))
assert verified["state_root"] == node.head()["state_root"]
