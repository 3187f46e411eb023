#!/usr/bin/python3
"""Measures how long a withdrawal and a suspension take to reach the check page that a node serves.

The node is behind the Caddy of the archive.  Each change follows the one before as soon as that shows, so it meets the
whole pause after a run.  It counts from its submission.  `jotchain site` then checks a copy of the same files."""
import argparse
import os
import pathlib
import shutil
import ssl
import sys
import time
import urllib.error
import urllib.request

# Both folders have a module usual_register.
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from harness import FOLDER, wait_for
from permit_office import PermitOffice

ROW = "{:36}{:>8.1f}  {}"


class Visitor:
    def __init__(self, address: str) -> None:
        self.address, self.refusals = address, 0
        authority = FOLDER / ".local/share/caddy/pki/authorities/local/root.crt"
        wait_for("the authority of Caddy", authority.exists)
        self.context = ssl.create_default_context(cafile=authority)

    def finds(self, name: str, text: str) -> bool:
        time.sleep(0.2)
        try:
            with urllib.request.urlopen(f"{self.address}/{name}", context=self.context) as response:
                return text in response.read().decode()
        except urllib.error.HTTPError as error:
            self.refusals += error.code == 503
            return False


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
    parser.add_argument("--certificates", type=int, default=20_000)
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    os.chdir(FOLDER)
    office = PermitOffice(options.certificates)
    with office.behind_caddy() as origin:
        visitor = Visitor(f"{origin}/check")
        office.set_publisher()
        office.set_address(visitor.address)
        office.issue(*office.keys)
        begin = time.monotonic()
        office.switch_on(visitor.address)
        site = office.node.home / "site"
        while len(list(site.glob("*.jwe"))) < len(office.keys):
            assert "problem" not in (page := office.node.get("/v1/check-page")), page
            time.sleep(5)
        print(ROW.format("signing all certificates, s", time.monotonic() - begin, ""), flush=True)
        for title, change, name in (("withdrawal", office.withdraw, "withdrawn.json"),
                                    ("suspension", office.suspend, "outdated.json")):
            times = []
            for _ in range(options.rounds):
                key, begin = office.keys.pop(), time.monotonic()
                change(key)
                wait_for(title, lambda: visitor.finds(name, office.ids[key]))  # noqa: B023
                times.append(time.monotonic() - begin)
            print(ROW.format(f"slowest {title}, s", max(times), "60 or less"), flush=True)
        print(ROW.format("answers without a verdict", visitor.refusals, "0"))
        shutil.copytree(site, "copy")
        begin = time.monotonic()
        office.node.cli("site", "copy", "--no-record")
        print(ROW.format("one run of jotchain site, s", time.monotonic() - begin, ""))


if __name__ == "__main__":
    main()
