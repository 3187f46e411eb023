"""Two peers of a closed network with the template `faculty`, its people, and no records.  It serves a browser as
usual_register.py does.  The file `second_url` has the address of the second peer.  The command `as NAME ACTIONS`
submits a list of actions for a person, and `grade NAME KEY CHANGES` changes a result.  `withhold NAME ACTIONS` submits
ballots at the second peer, which ends before the first one gets their choices."""
import functools
import json
import os

from browser.attachments import write_png
from browser.office import ANNA, Person, create_office
from browser.papers import SiteHandler
from harness import FOLDER, Node, cache_passphrase_keys, wait_for, wait_for_peers
from laboratories import sign_in
from releases.register import wait_until_readable
from servers import serve
from usual_register import serve_browser

PEOPLE = {person.name: person for person in (
    Person("alice", "Ivo Petrov", "teacher,senate"), Person("bob", "Ines Duarte", "teacher,senate,teller"),
    Person("carol", "S1", "student"))}
# A peer shows and accepts only the private values that its own wallet may read.
SECOND = Person("frank", "Second peer", "miner,reads_students,reads_results,reads_confidential_ballots")


class FirstPeer(Node):
    def cli(self, *arguments: object, code: int = 0) -> str:
        verb, *rest = map(str, arguments)
        if verb == "as":
            sign_in(self, PEOPLE[rest[0]]).submit_and_follow(*json.loads(rest[1]))
        elif verb == "withhold":
            self.cli("roles", ANNA.name, "--take", "reads_confidential_ballots")
            wait_for("the change", lambda: second.head()["height"] >= self.head()["height"])
            sign_in(second, PEOPLE[rest[0]]).submit_and_follow(*json.loads(rest[1]))
            second.kill()
            self.cli("roles", ANNA.name, "--give", "reads_confidential_ballots")
            wait_until_readable(self, "confidential_ballots")
        elif verb == "grade":
            sign_in(self, PEOPLE[rest[0]]).update("results", rest[1], json.loads(rest[2]))
        else:
            return super().cli(*arguments, code=code)
        return ""


if __name__ == "__main__":
    cache_passphrase_keys()
    wallets = [option for person in (*PEOPLE.values(), SECOND) for option in person.registration(person.roles)]
    create_office("Faculty of Science", *wallets, template="faculty", closed=True)
    first = FirstPeer(ANNA.home.name).start("--alone", "--api-rate", 0)
    second = Node(SECOND.home.name).start("--member", "--api-rate", 0, link=first.magnet, mine=False)
    wait_for_peers(first, second)
    wait_until_readable(second, "results")
    for person in PEOPLE.values():
        (FOLDER / f"{person.name}.jwe").symlink_to(person.wallet_file)
    (FOLDER / "second_url").write_text(second.api)
    (FOLDER / "site_url").write_text(serve(functools.partial(SiteHandler, directory=FOLDER / "site")))
    write_png("dawn.png")
    os.chdir(FOLDER)
    serve_browser(first, ANNA.wallet_file, "students")
