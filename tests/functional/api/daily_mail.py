"""What waits for a wallet, in the API and in the daily mail, with a real mail server.  A node gets to its next day by a
start in another time zone.  The unit tests of src/services/mail have the rules of time and the limits."""
# Threat: mail-leak
import datetime
import json
import signal
import subprocess
import urllib.parse

from browser.office import ANNA, INES, IVO, create_office
from cases import run_tests
from harness import ENV, FOLDER, JOTCHAIN, Node, fetch, jotchain, wait_for, wait_until_idle
from laboratories import register_contract, sign_in
from mail_server import CERTIFICATE, HOST, PASSWORD, PASSWORD_FILE, MailServer
from signin import Wallet, call

NETWORK = "Sägewerk =?utf-8?q?x?= {url} Bcc: a@example.org"
OVERDUE = "Overdue/late & 100%"
SOURCE = f"""contract desk version 1;
collection tasks {{
    key id: string(1..9);
    due: date;
    author: string(1..43) initial caller;
    note?: private string(1..50);
    create, delete by clerk;
}}
view "{OVERDUE}" attention = tasks where due < today sort due;
view "Mine" attention = tasks where author == caller;
view "Secret" attention = tasks where note == "insolvent";
view "Everything" = tasks;
labels "de" {{ "{OVERDUE}": "Überfällig"; }}
"""
TRUST = {"SSL_CERT_FILE": str(CERTIFICATE)}
# In these zones, it is now after 22:00 today, and after 00:00 tomorrow.
HOUR = datetime.datetime.now(datetime.UTC).hour
FIRST_DAY, NEXT_DAY = f"AAA{HOUR - 22:+}", f"AAA{HOUR - 24:+}"
ROLES = ["clerk", "reads_tasks"]
LOGINS = {person: Wallet(person.file.stem) for person in (ANNA, INES, IVO)}

server = MailServer()
founder = create_office(NETWORK, template="none").start("--alone", "--api-rate", 0)
register_contract(founder, SOURCE)
# Without a second reader, `status` would soon fail because the private value has no copy.
ANNA.submit(founder, {"action": "set_roles", "wallet": ANNA.id, "give": ["reads_tasks"], "take": []})
ANNA.submit(founder, {"action": "organisation.create", "id": "mill", "name": "Mill", "roles": ROLES, "token":
                      IVO.registration_request(IVO.name, founder.network, organisation="mill", post="first_manager")})
IVO.submit(founder, {"action": "staff.set_roles", "wallet": IVO.id, "give": ROLES, "take": []},
           {"action": "staff.add", "roles": ["clerk"],
            "token": INES.registration_request(INES.name, founder.network, organisation="mill")})
node = Node(IVO.home.name)


def start(zone: str, **options: str) -> None:
    node.start("--member", "--api-rate", 0, *server.options(), mine=False, environment=TRUST | {"TZ": zone}, **options)
    wait_until_idle([founder, node])


def ask(person, path: str, body: dict | None = None, at: Node = node) -> tuple[int, dict]:
    return call(at, path, LOGINS[person].log_in(at), body)


def count(person, query: str = "") -> dict[str, int]:
    return {view["name"]: view["count"] for view in ask(person, "/v1/attention/views" + query)[1]["views"]}


def subscribe(person, address: str, language: str = "en") -> None:
    assert ask(person, "/v1/mail/subscribe", {"address": f" {address} ", "language": language})[0] == 200
    answer = ask(person, "/v1/mail/confirm", {"code": server.take_code(address)})[1]
    assert (answer["address"], answer["language"]) == (address, language), answer


def read_saved() -> dict[str, dict]:
    lines = map(json.loads, (node.home / "mail.txt").read_text().splitlines())
    return {line["wallet"]: line for line in lines if "address" in line}


def send_test(*options: object, code: int = 0, env: dict[str, str] = TRUST) -> str:
    return jotchain("mail", "test", "test@example.org", "--no-config", *options, code=code, env=ENV | env)


start(FIRST_DAY, link=founder.magnet)
clerk = sign_in(node, IVO)
clerk.submit_and_follow(*({"action": "create_task", "record": record} for record in (
    {"id": "A", "due": "2020-01-01", "note": "insolvent"}, {"id": "B", "due": "2020-01-02"},
    {"id": "C", "due": "2999-01-01"})))


def test_counts_depend_on_the_caller_and_the_day() -> None:
    wait_for("the private value", lambda: count(IVO) == {OVERDUE: 2, "Mine": 3, "Secret": 1})
    assert count(INES) == {OVERDUE: 2, "Mine": 0}
    assert count(INES, "?today=2020-01-02") == {OVERDUE: 1, "Mine": 0}
    assert ask(INES, "/v1/attention/views?today=soon")[0] == 400


def test_only_a_node_of_the_own_organisation_with_settings_takes_an_address() -> None:
    wish = {"address": "anna@example.org", "language": "en"}
    assert ask(ANNA, "/v1/mail", at=founder)[1] == {"service": "off"} and "mail" not in founder.status()
    assert ask(ANNA, "/v1/mail/subscribe", wish, at=founder)[0] == 409
    assert ask(ANNA, "/v1/mail")[1] == {"service": "other_organisation"}
    assert ask(ANNA, "/v1/mail/subscribe", wish)[0] == call(node, "/v1/mail", node.api_key())[0] == 403
    for wrong in {"address": "a@example.org\r\nBcc: b@example.org"}, {"address": 1}, {"language": "fr"}, {"other": 1}:
        assert ask(INES, "/v1/mail/subscribe", wish | wrong)[0] == 400, wrong
    assert ask(INES, "/v1/mail/confirm", {"code": "12345678"})[0] == 409


def check_the_mail_has_counts_and_links_but_nothing_private() -> None:
    subscribe(IVO, "ivo@example.org", "de")
    mail = server.take("ivo@example.org")
    text = mail.get_content().replace("\r\n", "\n")
    assert mail["Subject"] == f"Zu erledigen (6): {NETWORK}" and "Bcc" not in mail and mail["Date"].datetime, mail
    link = "https://ledger.example.org/office/#views/tasks/"
    assert f"Überfällig: 2\n{link}{urllib.parse.quote(OVERDUE, safe='')}\n\nMine: 3\n{link}Mine\n" in text, text
    assert IVO.name in text and "Secret: 1" in text, text
    assert not any(word in text for word in ("insolvent", "Everything")), text


def check_a_failure_shows_in_the_status_and_is_retried() -> None:
    server.answers = {"AUTH": "refuse"}
    ask(INES, "/v1/mail/subscribe", {"address": "ines@example.org", "language": "en"})
    wait_for("the failure", lambda: "problem" in node.status()["mail"])
    assert "cannot send mail. The server has refused the login." in node.cli("status", code=1)
    assert ask(INES, "/v1/mail")[1] == {"service": "failing", "unconfirmed": "ines@example.org"}
    assert "\njotchain_mail_failing 1\n" in node.cli("metrics")
    server.answers = {}
    code = server.take_code("ines@example.org")
    server.answers = {"ines@example.org": "451 Try again later, ines@example.org"}
    assert ask(INES, "/v1/mail/confirm", {"code": code[1:]})[0] == 400
    assert ask(INES, "/v1/mail/confirm", {"code": code})[0] == 200
    wait_for("the refusal", lambda: "for 1 person" in node.status()["mail"].get("problem", ""))
    server.answers = {}
    assert server.take("ines@example.org")["Subject"].startswith("Needs attention (2): ")
    wait_for("the recovery", lambda: node.status()["mail"] == {"sent": 4, "subscribers": 2})
    assert "2 subscribers, 4 mails sent since the start" in node.cli("status")
    public = (FOLDER / f"{node.name}.log").read_text() + node.cli("config", "check", *server.options())
    assert not any(secret in public for secret in (PASSWORD, "ines@", "ivo@", code)), public


def check_the_backup_has_the_addresses() -> None:
    node.cli("backup", FOLDER / "backup")
    restored = Node("restored")
    restored.cli("restore", FOLDER / "backup", "--old-node-is-gone")
    assert "ivo@example.org" in (restored.home / "mail.txt").read_text()
    assert (restored.home / "mail.secret").read_text() == PASSWORD
    assert (node.home / "mail.txt").stat().st_mode & 0o077 == 0


def check_a_silent_server_holds_up_neither_the_node_nor_its_stop() -> None:
    for number, stage in enumerate(("DATA", "QUIT")):
        server.answers, server.is_silent = {stage: "silence"}, False
        ask(INES, "/v1/mail/subscribe", {"address": f"new{number}@example.org", "language": "en"})
        wait_for("the silence", lambda: server.is_silent)
        assert fetch(node.api + "/healthz")[0] == ask(INES, "/v1/mail")[0] == 200
        node.kill(signal.SIGTERM)  # This waits for less than the timeout of the connection.
        assert node.process.returncode == 0
        server.answers = {}
        start(FIRST_DAY)
    server.take("new1@example.org")
    assert not server.mails, "A restart has repeated a mail."


def check_rights_count_at_each_sending() -> None:
    node.kill()
    ANNA.submit(founder, {"action": "organisation.suspend", "organisation": "mill"})
    start(NEXT_DAY)
    wait_for("the round", lambda: all(line["barred"] for line in read_saved().values()))
    assert not server.mails
    ANNA.submit(founder, {"action": "organisation.resume", "organisation": "mill"})
    IVO.submit(founder, {"action": "staff.revoke", "wallet": INES.id})
    node.kill()
    start(NEXT_DAY)
    server.take("ivo@example.org")
    assert ask(IVO, "/v1/mail/unsubscribe", {})[1] == {"service": "on"}
    assert read_saved()[IVO.id]["address"] == "" and read_saved()[INES.id]["barred"] and not server.mails


def test_two_subscriptions_from_their_codes_to_their_ends() -> None:
    check_the_mail_has_counts_and_links_but_nothing_private()
    check_a_failure_shows_in_the_status_and_is_retried()
    check_the_backup_has_the_addresses()
    check_a_silent_server_holds_up_neither_the_node_nor_its_stop()
    check_rights_count_at_each_sending()


def test_tls_is_required_and_verified_except_on_loopback() -> None:
    plain, wrapped = MailServer(None), MailServer("smtps")
    assert "does not offer STARTTLS" in send_test(*plain.options(), code=1)
    assert "SSL_CERT_FILE" in send_test(*wrapped.options(), code=1, env={})
    assert "certificate" in send_test(*wrapped.options(url=wrapped.url.replace("mail.", "other.")), code=1)
    assert plain.logins == wrapped.logins == 0
    send_test(*wrapped.options())
    for one in plain, server:
        send_test(*one.options(url=one.url.replace(HOST, "127.0.0.1")), env={})
    for one in plain, wrapped, server:
        assert "https://ledger.example.org/office/" in one.take("test@example.org").get_content()


def test_exchange_gets_a_domain_and_a_login_that_it_accepts() -> None:
    exchange = MailServer()
    exchange.mechanisms = "GSSAPI NTLM LOGIN"
    send_test(*exchange.options())
    assert (exchange.logins, exchange.client_name) == (1, "ledger.example.org")
    exchange.answers = {"AUTH": "refuse"}
    assert "login. It says: 535 5.7.8" in send_test(*exchange.options(link="https://127.0.0.1:8443"), code=1)
    assert (exchange.logins, exchange.client_name) == (2, "example.org")
    exchange.mechanisms = "CRAM-MD5"  # The node tries it, but aiosmtpd lacks it.
    assert "It says: 504" in send_test(*exchange.options(), code=1)
    exchange.mechanisms = "XOAUTH2"
    assert "offers no login with a password" in send_test(*exchange.options(), code=1)


def test_mail_never_stops_a_node_and_a_stored_password_needs_no_restart() -> None:
    def start_with(*options: object, problem: str) -> None:
        node.kill()
        node.start("--member", *options, mine=False, environment=TRUST)
        wait_for("the problem", lambda: problem in node.status().get("mail", {}).get("problem", ""))

    start_with(*server.options(), "--read-model", "off", problem="needs --read-model on")
    node.cli("config", "check", *server.options(), "--read-model", "off", code=2)
    (node.home / "mail.secret").unlink()
    without_file = [FOLDER / "lost" if word == PASSWORD_FILE else word for word in server.options()]
    start_with(*without_file, problem="jotchain mail password")
    for password, code in ("", 2), (PASSWORD, 0):
        assert subprocess.run([JOTCHAIN, "mail", "password", "--home", node.home], input=password + "\r\n", env=ENV,
                              text=True, capture_output=True, check=False).returncode == code
    assert (node.home / "mail.secret").stat().st_mode & 0o077 == 0
    wait_for("the login", lambda: "problem" not in node.status()["mail"])
    send_test(*without_file, "--home", node.home)
    server.take("test@example.org")


def test_mistakes_of_the_operator_are_explained() -> None:
    assert "no mail server" in send_test(code=2)
    refusal = send_test(*server.options(url="smtp://ledger:hunter2@mail.localhost"), code=2)
    assert "jotchain mail password" in refusal and "hunter2" not in refusal, refusal
    assert "--mail-link must be" in send_test(*server.options(link="http://ledger.example.org"), code=2)
    assert "needs --read-model on" in send_test(*server.options(), "--read-model", "off", code=2)
    server.answers = {"test@example.org": "550 No such user"}
    assert "the recipient (SMTP status 550). It says: 550 No such user" in send_test(*server.options(), code=1)
    server.answers = {"DATA": "554-Spam\r\n554 \x1b[2J"}
    assert "the mail (SMTP status 554). It says: 554-Spam 554 ?[2J" in send_test(*server.options(), code=1)
    PASSWORD_FILE.write_text("\n")
    assert "names an empty file" in send_test(*server.options(), code=2)
    PASSWORD_FILE.unlink()
    assert "--mail-password-file cannot be used" in send_test(*server.options(), code=2)


run_tests()
