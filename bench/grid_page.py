"""Measures the grid in Chromium on loopback: the time of a key, and the time until an edit is shown as saved.

    PYTHONPATH=tests/support /usr/bin/python3 bench/grid_page.py build/release/jotchain [ROWS]

The time of a key is the processor time of the page's thread, from its event to the end of the next frame.
A frame of a screen with 60 Hz lasts 16.7 ms."""
import statistics
import sys
import time

from browser.cells import GridPage
from browser.devtools import Browser
from browser.office import ANNA, create_office
from harness import FOLDER, jotchain, wait_until_idle
from laboratories import register_contract, sign_in

ROUNDS = 20
PAUSE_SECONDS = 1.5  # A lone write finds the node idle.
SOURCE = """contract bench version 1;
collection entries {
    key id: string(1..16);
    name: string(1..40);
    kind: string("first", "second", "third");
    day: date;
    fee: decimal(2);
    seats: int(0..1000);
    room: string(1..16);
    create, update;
}
"""
# `nextSave` has the milliseconds from Enter to the first frame in which the change no longer waits.
CLOCKS = """{
  window.afterFrame = () =>
    new Promise(requestAnimationFrame).then(() => new Promise((resolve) => setTimeout(resolve)));
  const isWaiting = () => !!document.querySelector(".me [data-state=waiting]");
  const until = (condition) => new Promise((resolve) => {
    const observer = new MutationObserver(() => condition() && resolve(observer.disconnect()));
    observer.observe(document.querySelector(".me"), {subtree: true, attributes: true});
  });
  addEventListener("keydown", ({key, timeStamp}) => {
    if (key === "Enter")
      window.nextSave = until(isWaiting).then(() => until(() => !isWaiting())).then(afterFrame)
        .then(() => performance.now() - timeStamp);
  }, true);
}"""


def report(title: str, times: list[float]) -> float:
    print(f"  {title:40}{statistics.median(times):10.1f}{max(times):10.1f}", flush=True)
    return statistics.median(times)


def measure_key(page: GridPage, key: str) -> float:
    """Returns the processor time of the page's thread for a key and its frame, in milliseconds."""
    def read_clock() -> float:
        metrics = page.call("Performance.getMetrics")["metrics"]
        return next(float(one["value"]) for one in metrics if one["name"] == "TaskDuration")
    page.wait("the rows", "!document.querySelector('tr.loading')")
    page.run("afterFrame()")
    begin = read_clock()
    page.press(key)
    page.run("afterFrame()")
    return 1000 * (read_clock() - begin)


def main(rows: int) -> None:
    node = create_office("bench", template="none").start("--alone", "--api-rate", 0)
    register_contract(node, SOURCE)
    file = FOLDER / "entries.csv"
    file.write_text("id,name,kind,day,fee,seats,room\n" + "".join(
        f"E{n:06},Name {n},{('first', 'second', 'third')[n % 3]},2026-{n % 12 + 1:02}-15,{n}.50,{n % 900},R{n % 40}\n"
        for n in range(rows)))
    jotchain("import", file, "--action", "create_entry", "--yes", "--home", node.home, env=node.env, timeout=3600)
    wait_until_idle([node])
    page = GridPage(Browser(), node)
    page.sign_in(ANNA)
    page.visit("#records/entries")
    page.run(CLOCKS)
    page.call("Performance.enable", timeDomain="threadTicks")
    page.enter_grid()
    page.press("Ctrl+End", *["PageUp"] * 4, "Home", "ArrowRight")
    print(f"{f'{rows:,} rows':42}{'p50 ms':>10}{'max ms':>10}")
    report("arrow key within the screen", [measure_key(page, key) for key in ["ArrowDown", "ArrowUp"] * ROUNDS])
    report("arrow key that scrolls", [measure_key(page, "ArrowUp") for _ in range(ROUNDS)])
    report("page key", [measure_key(page, "PageUp") for _ in range(ROUNDS)])
    report("typing, with the first key", [measure_key(page, key) for key in "a new name " * 3])
    page.press("Escape")

    edits = []
    for number in range(ROUNDS):
        page.type(f"Edit {number}")
        time.sleep(PAUSE_SECONDS)
        page.press("Enter")
        edits.append(page.run("nextSave"))
        page.wait_until_saved()
    shown = report("edit, until it is shown as saved", edits)
    page.go("#guide")
    client, writes = sign_in(node, ANNA), []
    for number in range(ROUNDS):
        time.sleep(PAUSE_SECONDS)
        begin = time.monotonic()
        client.submit_and_follow({"action": "create_entry", "record": {
            "id": f"N{number}", "name": "New", "kind": "first", "day": "2026-01-01", "fee": "1.00",
            "seats": 1, "room": "R"}})
        writes.append(1000 * (time.monotonic() - begin))
    print(f"  ratio: {shown / report('lone write with Python, until final', writes):.2f}; the target is at most 2")


main(int(sys.argv[2]) if len(sys.argv) > 2 else 100_000)
