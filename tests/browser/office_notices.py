"""Records that wait show on Home, in the menu and in the title of the tab, and a clerk asks for the daily mail."""
import datetime

from browser.devtools import Browser
from browser.office import ANNA, Page, create_office
from cases import run_tests
from laboratories import register_contract
from mail_server import CERTIFICATE, MailServer

SOURCE = """contract desk version 1;
collection tasks { key id: string(1..9); due: date; create, delete by clerk; }
view "Overdue" attention = tasks where due < today sort due;
view "All tasks" = tasks;
labels "de" { "Overdue": "Überfällig"; }
"""
ADDRESS = "anna@example.org"
TODAY = datetime.date.today()
# Lets the test run the timers of a minute, and move the day of the page without ending its session.
CONTROL_TIME = """{
  const [repeat, offset] = [setInterval, new Date().getTimezoneOffset()];
  Object.assign(window, {minutely: [], ahead: 0});
  window.setInterval = (task, ms) => (ms === 60000 && minutely.push(task), repeat(task, ms));
  Date.prototype.getTimezoneOffset = () => offset - 1440 * ahead;
}"""

server = MailServer()
node = create_office("Workshop", template="none").start(
    "--alone", "--api-rate", 0, *server.options(), environment={"SSL_CERT_FILE": str(CERTIFICATE)})
register_contract(node, SOURCE)
ANNA.submit(node, {"action": "set_roles", "wallet": ANNA.id, "give": ["clerk"], "take": []})
page = Page(Browser(), node)
page.run(CONTROL_TIME)
page.sign_in(ANNA)


def add_task(key: str, days: int) -> None:
    due = TODAY + datetime.timedelta(days)
    ANNA.submit(node, {"action": "create_task", "record": {"id": key, "due": due.isoformat()}})


def see_title(title: str) -> None:
    page.wait(f"the title {title}", f"document.title === '{title} · Workshop'")


def follow_blocks_and_the_day() -> None:
    page.go("#home")
    see_title("Home")
    for key, days in ("A", -9), ("B", -8), ("C", 2):
        add_task(key, days)
    see_title("(2) Home")
    page.see("Overdue 2 records are waiting.", ".todo")
    assert page.text(".side a[href='#views/tasks/Overdue'] .count") == "2"
    page.check_accessibility("notices_home")
    page.run("ahead = 4, minutely.forEach((task) => task())")
    see_title("(3) Home")
    page.run("ahead = 0, minutely.forEach((task) => task())")
    page.click("Look", within="Overdue")
    page.wait("the view", "location.hash.startsWith('#views/tasks/Overdue') && document.title.startsWith('(2) ')")


def ask_for_the_mail_and_end_it() -> None:
    page.go("#settings")
    page.fill("Mail address", "anna")
    page.click("Send a code")
    page.see("Enter one address")
    page.check_accessibility("notices_address")
    page.fill("Mail address", ADDRESS)
    page.click("Send a code")
    page.fill("Code from the mail", "1234")
    page.click("Confirm")
    page.see("This code is wrong.")
    page.check_accessibility("notices_code")
    page.fill("Code from the mail", server.take_code(ADDRESS))
    page.click("Confirm")
    page.see(f"a mail goes to {ADDRESS}")
    assert "Overdue: 2" in server.take(ADDRESS).get_content()
    page.go("#network")
    page.see("1 subscribed, 2 sent since the start")
    page.go("#settings")
    page.click("Deutsch")
    page.see("Auf Deutsch senden")
    page.check_accessibility("notices_subscribed")
    page.click("Auf Deutsch senden")
    page.see_no("Auf Deutsch senden")
    assert '"language":"de"' in (node.home / "mail.txt").read_text()
    page.click("Tägliche E-Mail abbestellen")
    page.see("Code senden")
    assert ADDRESS not in (node.home / "mail.txt").read_text()
    page.click("English")


def test_a_clerk_sees_what_waits_until_she_signs_out() -> None:
    follow_blocks_and_the_day()
    ask_for_the_mail_and_end_it()
    page.sign_out()
    see_title("Home")
    assert not page.text(".count")


run_tests()
