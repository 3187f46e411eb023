"""With both libraries, a program that has saved a position continues behind it after its own restart: in the events,
and in the final changes.  A follower of changes outlives a restart of the node."""
import json
import socket
import subprocess

from harness import CLIENTS, course, create_network, student
from jotchain import ApiError, Client, InputError
from libraries import fails, run

node, = create_network("resumed", 1, "--interval", 1)
reservation = socket.socket()  # It does not listen, so the node can use the port too.
reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
reservation.bind(("127.0.0.1", 0))
port = reservation.getsockname()[1]
node.start("--alone", "--api-rate", 0, "--api-port", port)
client = Client(node.api, retry_seconds=0)


def javascript(body):
    return "node", "--input-type=module", "--eval", f"""
        import {{Client, readChanges, watchEvents}} from {json.dumps(str(CLIENTS / "js/src/node.js"))};
        const client = new Client("{node.api}"), print = (value) => console.log(JSON.stringify(value));
        {body}"""


def next_in_javascript(after):
    return json.loads(run(*javascript(f"""for await (const event of
        watchEvents(client, {{collection: "courses", after: "{after}"}})) {{ print(event); break; }}""")))


def next_in_python(after):
    with Client(node.api).events(collection="courses", after=after) as stream:
        return next(stream)


with client.events(collection="courses", finality=True) as events:
    before = events.position
    # A position includes the finality that its stream has seen, so this one differs from those of a replay.
    node.cli("submit", student(2), "--final")
    assert next(events)["type"] == "final"
    node.cli("submit", json.dumps([json.loads(action) for action in (course(1), course(2), student(1), course(3))]),
             "--final")
    live = next(event for event in events if event["type"] != "final")
assert live["key"] == "C001" and live["position"] == events.position
replayed = next_in_javascript(before)
assert replayed == next_in_python(before) and replayed | {"position": live["position"]} == live
for position in (live["position"], replayed["position"]):
    second = next_in_python(position)
    assert second["key"] == "C002" and next_in_javascript(position) == second
assert next_in_javascript(r"un\nknown")["type"] == "reset"
fails(InputError, client.events, after="")

changes = list(client.changes(collection="courses", limit=2))
assert [change["key"] for change in changes] == ["C001", "C002", "C003"]
assert list(client.changes(after=changes[0]["id"], collection=["courses"], action="add_course")) == changes[1:]
assert run(*javascript(f"""for await (const {{key}} of readChanges(client,
    {{after: "{changes[0]["id"]}", collection: "courses", limit: 1}})) print(key);""")).split() == ['"C002"', '"C003"']
assert fails(ApiError, client.changes, after="1-0123456789abcdef").code == "unknown_position"

follower = client.changes(after="now", collection="courses", follow=True)
with subprocess.Popen(javascript(f"""
    const stop = new AbortController();
    const options = {{after: "{changes[1]["id"]}", collection: "courses", follow: true, signal: stop.signal}};
    for await (const {{key}} of readChanges(client, options)) {{
      print(key);
      if (key === "C004") stop.abort();
    }}"""), stdout=subprocess.PIPE, text=True) as program:
    assert program.stdout.readline() == '"C003"\n'
    node.kill()
    node.start("--alone", "--api-port", port)
    node.cli("submit", course(4))
    assert program.stdout.read() == '"C004"\n'
assert program.returncode == 0 and next(follower)["key"] == "C004"
