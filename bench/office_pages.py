#!/usr/bin/python3
"""Measures the web application in Chromium on loopback: the first page with an empty cache, and the search among many
students with private names.  Each time ends with the frame that shows the result."""
import argparse
import contextlib
import json
import pathlib
import random
import statistics
import sys

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--students", type=int, default=100_000)
parser.add_argument("--rounds", type=int, default=10)
OPTIONS = parser.parse_args()

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
from browser.devtools import Browser
import harness
from browser.office import IVO, Page
from record_server import WORDS, Server

# `whenShown` returns the time after the first frame that has the element and no part that is loading.
CLOCK = """
window.whenShown = async (selector) => {
  do await new Promise(requestAnimationFrame);
  while (!document.querySelector(selector) || document.querySelector("[aria-busy=true]"));
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now();
};
window.firstPage = whenShown("main h1");
"""
TYPE = """(async (selector, text) => {
  await whenShown(selector);
  const field = document.querySelector(selector), begin = performance.now();
  field.value = text;
  field.dispatchEvent(new Event("input"));
  return await whenShown(selector) - begin;
})"""
APPLICATION_BYTES = """performance.getEntries().filter(({name}) => !name.includes("/v1/"))
  .reduce((sum, {encodedBodySize = 0}) => sum + encodedBodySize, 0)"""


def report(title, times):
    print(f"  {title:46}{times[0]:10.0f}{statistics.median(times):10.0f}{max(times):10.0f}{len(times):10}", flush=True)


def measure_first_page(page, address):
    page.go(address)
    times = []
    for _ in range(OPTIONS.rounds):
        page.reload()
        times.append(page.run("firstPage"))
    report(f"first page, {address} ({page.run(APPLICATION_BYTES) / 1000:.1f} kB)", times)


def measure_search(page, title, selector):
    """Types names letter by letter, and waits for the result of each letter."""
    texts = [name[:length] for name in random.sample(WORDS, OPTIONS.rounds) for length in range(1, len(name) + 1)]
    report(title, [page.run(f"{TYPE}(...{json.dumps([selector, text])})") for text in texts])


def main():
    random.seed(1)
    genesis, = harness.create_network("bench", 1, "--interval", 1, *IVO.registration(IVO.roles))
    with contextlib.closing(Server("students", genesis)) as server:
        server.add_records("register_student", range(OPTIONS.students))
        harness.wait_until_idle([server.node])
        page = Page(Browser(), server.node)
        page.call("Network.setCacheDisabled", cacheDisabled=True)
        page.call("Page.addScriptToEvaluateOnNewDocument", source=CLOCK)
        print(f"{f'{OPTIONS.students:,} students':48}{'first ms':>10}{'p50 ms':>10}{'max ms':>10}{'samples':>10}")
        measure_first_page(page, "#home")
        measure_first_page(page, "#students")
        page.sign_in(IVO)
        page.fill("Search", "")
        page.see(f"of {OPTIONS.students:,}")
        measure_search(page, "search in the list of students", "main [type=search]")
        page.go("#home")
        page.click("Search everything")
        measure_search(page, "search in everything, with its pause of 80 ms", "[role=combobox]")


main()
