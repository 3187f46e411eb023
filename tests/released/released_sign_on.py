"""The people of the usual register keep their sessions, their held wallets and their daily mail.  The node derives the
same keys as the release did, also from a backup."""
from foreign import npm
from harness import use_private_network, wait_for
from releases.recorded import ask
from releases.register import BY_SIGN_ON, MAILBOX, open_registers, restore, set_clock, wait_until_readable
from releases.services import Services, assign_locker


def start(services, *options):
    wait_until_readable(services.node.start(*services.options, *options))
    wait_for("single sign-on", lambda: services.node.status()["sign_on"]["state"] == "ready")


def check_data_directory(services, recorded):
    start(services)
    person = services.person(recorded["login"], "clerks")
    person.session = recorded["session"]
    assert person.renew()[1].get("wallet") == recorded["wallet"]
    assign_locker(person, 9)
    assert ask(services.node, ("state", "members", BY_SIGN_ON))["locker"] == 9
    assert person.sign_in().id == recorded["wallet"]

    # Only the derived key of the node's manager can add a newcomer without a confirmation.
    assert services.wallet(services.person("newcomer", "clerks").sign_in().id)["held"]
    assert not services.mail.mails, "the release has sent the mail of this day"


def check_backup(services, recorded):
    start(services, "--only-member")
    assert services.person(recorded["login"], "clerks").sign_in().id == recorded["wallet"]
    services.node.cli("mail", "confirm")
    mail = services.mail.take(MAILBOX)
    assert mail["Subject"].startswith("Zu erledigen") and "Rowers: 4" in mail.get_content(), mail


npm.install()
use_private_network()  # the provider and the API have the ports of the recording
for node, facts in open_registers("small_register"):
    with Services(node) as services:
        check_data_directory(services, facts["person"])
    set_clock(facts["time"] + 86_400)
    with Services(restore(node, "backup")) as services:
        check_backup(services, facts["person"])
