"""Helpers for closed networks.  `create_network(NAME, COUNT, closed=True)` of harness.py creates one."""
import base64
import binascii
import json
import pathlib
import re

from harness import Node, download_with_aria2, fetch, wait_for
from hostile import IDENTITY, HostilePeer
from wallets import Key


def reveals(data: bytes, marker: str) -> bool:
    """Returns True if the marker is in the data, as text or in base64url at any alignment."""
    texts = [data]
    for word in re.findall(rb"[\w-]{16,}", data):
        for start in range(4):
            try:
                texts.append(base64.urlsafe_b64decode(word[start:start + (len(word) - start) // 4 * 4]))
            except binascii.Error:
                continue
    return any(marker.encode() in text for text in texts)


def encrypted_files(node: Node) -> list[str]:
    """Returns the names of the encrypted files that the node lists for mirrors, without an ending."""
    torrents = json.loads(fetch(node.api + "/v1/torrents")[1])["torrents"]
    return [stem for torrent in torrents if (stem := torrent["v2"].removesuffix(".torrent")) != "registration_blocks"]


def mirror_with_aria2(node: Node, folder: pathlib.Path, stems: list[str] | None = None) -> list[pathlib.Path]:
    """Downloads these encrypted files, or all, as a stranger does, and returns their paths."""
    paths = []
    for stem in stems or encrypted_files(node):
        output = download_with_aria2(f"{node.api}/v1/torrents/{stem}.v1.torrent", folder)
        paths.append(folder / f"{stem}.bin")
        assert paths[-1].exists(), output
    return paths


def connect_as(node: Node, wallet: Key) -> HostilePeer:
    """Returns a peer that has proved this wallet."""
    return HostilePeer(node, token=IDENTITY.sign_link(wallet.file.read_text(), wallet.signer.kid, node.network))


def ask_to_join(node: Node, link: str, *arguments: str) -> str:
    """Starts a node whose wallet is not admitted, and returns the code of its request to join."""
    node.launch(*arguments, link=link, mine=False)
    return wait_for("the refusal", lambda: node.event("not_admitted"))["code"]
