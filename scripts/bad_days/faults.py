"""The faults.  Each function causes one, and then does what the manual tells the operator to do.

A private value is promised to survive the loss of one disk, so two disks are lost only when all readers have it."""
import random
import shutil
import time
from collections.abc import Callable, Iterator

from .members import YEAR_SECONDS, Member

Fault = Callable[[list[Member], random.Random], None]


def announce(text: str, *members: Member) -> None:
    print(f"{text}: {', '.join(member.name for member in members)}", flush=True)


def kill(members: list[Member], chance: random.Random) -> None:
    victims, seconds = chance.sample(members, chance.choice((1, 2, 3, 4, 4, 4))), chance.randint(0, 10)
    announce(f"kill for {seconds} s", *victims)
    for member in victims:
        member.node.process.kill()  # all in the same moment, as in a power cut
    for member in victims:
        member.kill()
    time.sleep(seconds)
    for member in victims:
        member.start()


def pause(members: list[Member], chance: random.Random) -> None:
    victims, seconds = chance.sample(members, chance.randint(1, 2)), chance.randint(2, 20)
    announce(f"pause for {seconds} s", *victims)
    for member in victims:
        member.pause()
    time.sleep(seconds)
    for member in victims:
        member.resume()


def lose_disk(members: list[Member], chance: random.Random) -> None:
    """Only a copy of the wallet file is left."""
    member = chance.choice(members)
    announce("lost disk", member)
    member.lose_disk()
    member.home.mkdir(0o700)
    shutil.copy(member.backup / "wallet.jwe", member.home)
    member.start(chance.choice(member.peers).node.get("/v1/network")["magnet"])


def restore(members: list[Member], chance: random.Random) -> None:
    member = chance.choice(members)
    announce("restore", member)
    member.lose_disk()
    member.node.cli("restore", member.backup, "--old-node-is-gone")
    member.start()


def restore_two(members: list[Member], chance: random.Random) -> None:
    """The other two witnesses are too few for finality.  Requires: each reader has all acknowledged values."""
    victims = chance.choice(members[:2]), chance.choice(members[2:])  # each value keeps a reader
    announce("two restores", *victims)
    for member in victims:
        member.lose_disk()
    for member in victims:
        member.node.cli("restore", member.backup, "--old-node-is-gone")
        member.start()


def roll_back(members: list[Member], chance: random.Random) -> None:
    """The machine returns to a snapshot of its disk.  If its operator does not notice that, the witness may contradict
    itself, which four witnesses survive."""
    member, is_noticed = chance.choice(members), chance.random() < 0.5
    announce("rollback" if is_noticed else "unnoticed rollback", member)
    member.lose_disk()
    shutil.copytree(member.snapshot, member.home)
    if is_noticed:
        (member.home / "restored.json").touch()
    member.start()


def jump_clock(members: list[Member], chance: random.Random) -> None:
    member, seconds = chance.choice(members), chance.randint(3, 15)
    jump = chance.choice((-1, 1)) * chance.choice((45, 3_600, 40 * 86_400, YEAR_SECONDS))
    announce(f"clock jump of {jump:+} s for {seconds} s", member)
    member.set_clock(jump)
    time.sleep(seconds)
    member.set_clock(0)


def restart_with_wrong_clock(members: list[Member], chance: random.Random) -> None:
    member, seconds = chance.choice(members), chance.randint(3, 15)
    error = chance.choice((-YEAR_SECONDS, -3_600, -75, 75, 3_600))
    announce(f"restart with a clock error of {error:+} s for {seconds} s", member)
    member.kill()
    member.set_clock(error)
    has_started = member.start_unless_too_early()
    time.sleep(seconds)
    member.set_clock(0)
    if not has_started:
        member.start()


def shuffle_faults(chance: random.Random) -> Iterator[Fault]:
    """Yields all kinds in a random order, again and again."""
    kinds: list[Fault] = [kill, pause, lose_disk, restore, restore_two, roll_back, jump_clock,
                          restart_with_wrong_clock]
    while True:
        yield from chance.sample(kinds, len(kinds))
