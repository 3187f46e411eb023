"""An import saves each row once, even if it is killed while its transactions are pending, and if no record shows
which rows are saved.  It works with any contract, and with rows that need many bytes or much gas."""
# Threat: interrupted-import
import signal
import subprocess

from harness import ENV, FOLDER, create_network, wait_for
from sheets import Sheet

CONTRACT = FOLDER / "fees.jot"
CONTRACT.write_text("""version 1;
type Essay { id: string(1..32); text: string(1..100_000); }
collection paid: int;
collection essays: Essay;

action pay(account: string(1..32), amount: int(1..1000)) {
    if (exists(paid[account])) {
        paid[account] = paid[account] + amount;
    } else {
        paid[account] = amount;
    }
}
action hand_in(essay: Essay) {
    require(!exists(essays[essay.id]), "this essay exists already");
    essays[essay.id] = essay;
}
action cancel_essay(id: string(1..32)) {
    require(!exists(essays[id]), "it is too late");
}
""")
node, = create_network("killed", 1, "--interval", 1)
node.start("--alone")
node.cli("contract", "register", CONTRACT)

essays = Sheet(node.home, "essays", "hand_in")
essays.write("id,text", f"long,{'x' * 60_000}", *(f"E{i},{'x' * 2_000}" for i in range(30)))
assert "too long for a transaction" in essays.expect(new=30, faulty=1)[2]
# A refused row does not count as saved only because a record has its values.
assert "too late" in Sheet(node.home, "cancelled", "cancel_essay").write("id", "E1").expect(faulty=1)[2]

node.kill(signal.SIGTERM)
node.start("--member", "--alone", mine=False)
rows = [f"A,{amount}" for amount in range(1, 201)]
payments = Sheet(node.home, "payments", "pay").write("account,amount", *rows[:150])
with subprocess.Popen([*payments.command, "--yes"], env=ENV, stdout=subprocess.DEVNULL) as process:
    try:
        wait_for("three pending transactions", lambda: node.status()["pending"] == 3)
        assert "Another import" in payments.run("--yes", code=2).stderr
    finally:
        process.kill()
assert {row["result"] for row in payments.results()} == {"unconfirmed"}
assert "still pending" in payments.run("--yes", "--wait", "1", code=4).stderr
assert node.status()["pending"] == 3

# The journal also names a transaction that never arrived, and ends in the middle of a line.
journal = FOLDER / "payments.result.csv.journal"
journal.write_text(f"{journal.read_text()}\n{'0' * 64} {journal.read_text().split()[1]}\n12ab")
node.kill(signal.SIGTERM)
node.start("--alone")
payments.write("account,amount", *reversed(rows)).expect(new=50, unchanged=150)
assert all(row["block"] for row in payments.results())
assert node.cli("export", "paid") == f"key,value\nA,{sum(range(1, 201))}"

# The rows were checked against a state that another transaction of the wallet changes before the answer.
payments.write("account,amount", *rows, "B,1")
with subprocess.Popen(payments.command, env=ENV, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                      stderr=subprocess.PIPE) as process:
    assert any(line.startswith("Preview: 1 new") for line in process.stdout)
    node.cli("submit", '{"action":"pay","account":"B","amount":1}')
    assert "Another program has used this wallet" in process.communicate("y\n")[1]
assert node.get("/v1/state/paid/B") == 1
