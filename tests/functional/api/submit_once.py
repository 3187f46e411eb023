"""With the command and both libraries, each request applies exactly once: when two programs share a wallet, when an
answer is lost, and when a caller that has crashed repeats its request with an idempotency key."""
# Threat: second-signature
import hashlib
import json
import signal
import threading

from callers import create_callers, finish
from harness import ENV, FOLDER, Node, claims_of, clock_ahead, create_network, fetch, student, wait_for
from signin import Relay
from wallets import Wallet, post

CONTRACT = FOLDER / "fees.jot"
CONTRACT.write_text("""version 1;
collection paid: int;
action pay(account: string(1..32), amount: int(1..1000)) {
    if (!exists(paid[account])) { paid[account] = 0; }
    paid[account] = paid[account] + amount;
}
""")
TOKENS, TIMEOUT = "/v1/tokens", (504, b"<html>Gateway Time-out</html>")
alice, expected = Wallet("alice"), {}
node, = create_network("once", 1, "--interval", 1, *alice.registration("registrar"))
proxy = Relay(node.start("--alone", "--api-rate", 0))
node.cli("contract", "register", CONTRACT)
callers = create_callers(alice, Node("alice"))


def pay(account, total=5):
    """In the end, the account must have this total."""
    expected[account] = total
    return {"action": "pay", "account": account, "amount": 5}


def id_of(token):
    return hashlib.sha256(token.partition(b"~")[0]).hexdigest()


def submit(caller, url=None, **task):
    return json.loads(caller.run(url or node.api, **task))["id"]


def race(first, second, **task):
    """Both programs learn the number at the same moment, and have signed before either transaction arrives."""
    barriers = {TOKENS: threading.Barrier(2), f"/v1/wallets/{alice.id}": threading.Barrier(2)}
    if "key" in task:  # One program may find the attempt of the other, and not sign at all.
        del barriers[TOKENS]

    def intercept(path, _, forward):
        if barrier := barriers.get(path):
            barrier.wait(300)
            barriers[path] = None
        return forward()
    proxy.intercept = intercept
    return {json.loads(finish(process))["id"] for process in [one.start(proxy.api, **task) for one in (first, second)]}


def crash(caller, arrives, skip=0, **task):
    """Kills the caller while it sends its transaction, which it returns.  `skip` is added to the wallet's number."""
    sent = []

    def intercept(path, body, forward):
        if path.startswith("/v1/wallets/"):
            wallet = json.loads(forward()[1])
            return 200, json.dumps(wallet | {"next_seq": wallet["next_seq"] + skip}).encode()
        if path != TOKENS:
            return forward()
        assert not arrives or forward()[0] == 202
        sent.append(body)
        process.kill()
    proxy.intercept = intercept
    process = caller.start(proxy.api, **task)
    finish(process, fails=True)
    return sent[0]


def two_programs_pay_twice(caller):
    assert len(race(caller, caller, action=pay(f"{caller.name} race", 10))) == 2


def a_lost_answer_is_looked_up(caller):
    for number, answer in enumerate((TIMEOUT, None, (200, b"<html>Welcome</html>"), (524, b""))):
        proxy.intercept = lambda path, _, forward, answer=answer: (forward(), answer)[path == TOKENS]
        submit(caller, proxy.api, action=pay(f"{caller.name} lost {number}"))

    sent = []

    def lose_all_after_submission(path, body, forward):
        if path == TOKENS:
            sent.append(id_of(body))
            forward()
        return TIMEOUT if sent else forward()
    proxy.intercept = lose_all_after_submission
    error = caller.run(proxy.api, fails=True, action=pay(f"{caller.name} unknown"))
    assert len(sent) == 1 and sent[0] in error and ("may have applied" in error or "can still take effect" in error)


def a_false_rival_gets_no_second_signature(caller):
    """The node shows an older transaction of the wallet, and claims that it has the number."""
    sent = []

    def intercept(path, body, forward):
        if path == TOKENS:
            sent.append(body)
            return 409, b'{"code":"seq_used","name":"seq_used","detail":"The number is used."}'
        by_number = f"/v1/transactions/{alice.id}"
        return fetch(f"{node.api}{by_number}@1") if path.startswith(by_number) else forward()
    proxy.intercept = intercept
    error = caller.run(proxy.api, fails=True, action={"action": "pay", "account": "never", "amount": 5})
    assert "The number is used" in error and len(sent) == 1, (error, sent)


def a_repeat_applies_once(caller, other):
    def task(name):
        return {"action": pay(f"{caller.name} {name}"), "key": f"{caller.name}/../{name} é"}

    first = id_of(crash(caller, arrives=True, **task("arrived")))
    assert submit(caller, **task("arrived")) == submit(other, **task("arrived")) == first
    changed = task("arrived")["action"] | {"amount": 6}
    assert "other actions" in caller.run(node.api, fails=True, action=changed, key=task("arrived")["key"])
    assert "1 to 255 bytes" in caller.run(node.api, fails=True, action=changed, key="")

    late = crash(caller, arrives=False, **task("late"))
    submit(caller, **task("late"))
    assert post(node, late.decode())["code"] == "seq_used"

    crash(caller, arrives=False, **task("overtaken"))
    alice.submit(node, pay(f"{caller.name} between"))
    submit(caller, **task("overtaken"))

    # The transactions before these attempts have vanished.  Only the attempt that has expired can never apply.
    crash(caller, arrives=False, skip=50, env=clock_ahead(-2 * 86_400), **task("expired"))
    submit(caller, **task("expired"))
    waiting = {"action": changed, "key": f"{caller.name} waiting"}
    assert id_of(crash(caller, arrives=False, skip=50, **waiting)) in caller.run(node.api, fails=True, **waiting)

    # The node reports that the attempt is lost, and that somebody has submitted its actions again.
    resubmitted = {"action": changed, "key": f"{caller.name} resubmitted"}
    lost = f"/v1/transactions/{id_of(crash(caller, arrives=False, **resubmitted))}"
    proxy.answers[lost] = 200, json.dumps({"status": "lost", "sent_again": first}).encode()
    assert first in caller.run(proxy.api, fails=True, **resubmitted)
    # Or its keys may now be those of other records.
    proxy.answers[lost] = 200, json.dumps({"status": "lost", "needs_check": True, "reason": "another record"}).encode()
    assert "another record" in caller.run(proxy.api, fails=True, **resubmitted)

    assert len(race(caller, other, **task("together"))) == 1


for caller in callers:
    two_programs_pay_twice(caller)
    a_lost_answer_is_looked_up(caller)
    a_false_rival_gets_no_second_signature(caller)
for caller, other in zip(callers, callers[1:] + callers[:1], strict=True):
    a_repeat_applies_once(caller, other)

# A command that loses the node while it waits for the block names the transaction too.
proxy.intercept = lambda path, _, forward: TIMEOUT if path.startswith("/v1/transactions/") else forward()
assert "may have applied" in node.cli("submit", json.dumps(pay("waited")), "--json", "--node", proxy.api, code=4)

# An import continues after a lost answer.
proxy.intercept = lambda path, _, forward: (forward(), TIMEOUT)[path == TOKENS]
(FOLDER / "fees.csv").write_text(f"account,amount\n{pay('imported')['account']},5\n")
node.cli("import", FOLDER / "fees.csv", "--action", "pay", "--yes", "--node", proxy.api)

wait_for("all blocks", lambda: node.status()["pending"] == 0)
assert node.records("paid") == expected

# A repeat finds a pending attempt, although its private value would get another digest.  No file has that value.
node.kill(signal.SIGTERM)
node.start("--member", "--alone", "--api-rate", 0, mine=False)
private = {"action": json.loads(student(1, "Zoë Secret")), "key": "student"}
assert len({submit(caller, **private) for caller in callers}) == 1 == node.status()["pending"]
files = list((FOLDER / ".local/state/jotchain/attempts").iterdir())
assert files and not any("Secret" in file.read_text() or file.stat().st_mode & 0o077 for file in files)
assert "other actions" in callers[0].run(node.api, fails=True, action=json.loads(student(1)), key="student")
assert callers[0].run(node.api, fails=True, env=ENV | {"HOME": str(CONTRACT)}, action=pay("nowhere"), key="nowhere")

# The node finds each transaction by its number, in old blocks too.
unused = node.get(f"/v1/wallets/{alice.id}")["next_seq"]
for seq in range(1, unused):
    assert claims_of(node.get(f"/v1/transactions/{alice.id}@{seq}")["token"])["seq"] == seq
assert [fetch(f"{node.api}/v1/transactions/{alice.id}@{seq}")[0] for seq in (unused, 0, "x")] == [404, 400, 400]
assert node.status()["pending"] == 1
