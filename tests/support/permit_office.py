"""An office that issues licences: one node of a closed network that `jotchain setup` has made.

Anna is the admin and a clerk.  The node has a wallet of its own, which reads all tables, but may not sign certificates.
The licences L1, L2 and so on have private holders.  The script serves a browser as usual_register.py does, behind
the Caddy of the archive.  The file `caddy_url` has that address."""
import contextlib
import hashlib
import json
import os
import pathlib
import secrets
import uuid
from collections.abc import Iterator
from typing import Any

from browser.office import ANNA
from browser.terminal import Setup
from caddy import run_shipped_caddy
from harness import FOLDER, cache_passphrase_keys
from laboratories import sign_in
from releases.register import wait_until_readable
from usual_register import restart, serve_browser

SOURCE = """contract permits version 1;
collection licences keep history {
    key id: string(1..20);
    holder: private string(1..100);
    notes?: private string(1..100);
    state: string("valid", "suspended");
    create, update, erase by clerk;
}
certificate "Trade licence" for licences { show id, holder; while state == "valid"; issue by clerk; }"""
ACTIONS_AT_ONCE = 20


def hash_text(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


class PermitOffice:
    def __init__(self, licences: int) -> None:
        cache_passphrase_keys()
        pathlib.Path("permits.jot").write_text(SOURCE)
        self.node = node = Setup("office", "--no-open", "--alone", "--template", "permits.jot",
                                 "--recovery-sheet", pathlib.Path("sheet").resolve())
        node.create(name="Town", token=ANNA.registration_request(ANNA.name))
        wait_until_readable(node.wait_until_ready(), "licences")
        self.anna = sign_in(node, ANNA)
        self.keys = [f"L{number}" for number in range(1, licences + 1)]
        self.ids = {key: f"urn:uuid:{uuid.uuid4()}" for key in self.keys}  # of their certificates
        self.links = {key: f"{secrets.token_urlsafe(16)}.{secrets.token_urlsafe(32)}" for key in self.keys}
        self.submit(*({"action": "create_licence", "record": self.make_licence(key)} for key in self.keys))

    @staticmethod
    def make_licence(key: str) -> dict[str, str]:
        return {"id": key, "holder": f"Holder of {key}", "state": "valid"}

    def submit(self, *actions: dict[str, Any]) -> None:
        sent = [self.anna.submit(*actions[start:start + ACTIONS_AT_ONCE])
                for start in range(0, len(actions), ACTIONS_AT_ONCE)]
        self.anna.follow(sent[-1]["id"])

    def restart(self, origin: str) -> None:
        restart(self.node, "licences", "--api-proxy", "--api-origin", origin, "--api-origin", self.node.api)
        self.anna = sign_in(self.node, ANNA)

    @contextlib.contextmanager
    def behind_caddy(self) -> Iterator[str]:
        with run_shipped_caddy(self.node, pathlib.Path.cwd()) as origin:
            self.restart(origin)
            yield origin

    def set_publisher(self, has_role: bool = True) -> None:
        roles = {"give": [], "take": []} | {"give" if has_role else "take": ["publisher"]}
        self.submit({"action": "set_roles", "wallet": self.node.status()["wallet"], **roles})

    def set_address(self, address: str) -> None:
        self.submit({"action": "set_licence_site", "url": address, "name": "Town"})

    def switch_on(self, address: str) -> dict[str, Any]:
        return self.anna.request("/v1/check-page", body={"on": True, "address": address})

    def issue(self, *keys: str) -> None:
        def hash_values(key: str) -> str:
            return hash_text(json.dumps({"holder": f"Holder of {key}", "id": key}, separators=(",", ":")))
        self.submit(*({"action": "certify_licence", "id": self.ids[key], "record": key, "link": self.links[key],
                       "shows": hash_values(key)} for key in keys))

    def name_file(self, key: str) -> str:
        """Returns the name of the file to which the code of its certificate leads."""
        return "certificate-" + hash_text(f"{self.ids[key]}.{self.links[key].partition('.')[0]}") + ".jwe"

    def withdraw(self, key: str) -> None:
        self.submit({"action": "withdraw_licence_certificate", "id": self.ids[key]})

    def suspend(self, key: str) -> None:
        self.anna.update("licences", key, {"state": "suspended"})


if __name__ == "__main__":
    os.chdir(FOLDER)
    office = PermitOffice(3)
    with office.behind_caddy() as url:
        pathlib.Path("caddy_url").write_text(url)
        serve_browser(office.node, ANNA.wallet_file, "licences")
