"""Records what a page requests in each step of a student's and a clerk's day.  The replay of a crowd sends the same."""
import time
from collections.abc import Callable
from typing import Any
from urllib.parse import urlsplit

import jotchain
from browser.devtools import Browser
from browser.office import IVO, WEN, Page
from campus import Campus, make_keys, name_course

QUIET_SECONDS, PERIODS_MAX = 1.5, 4
NARROWING_SECONDS = 4  # until the stream has lost the topics of the last page
OWN_COURSE = name_course(20)
Request = dict[str, Any]  # `at` is in seconds


def read_requests(page: Page, start: int) -> list[Request]:
    """Leaves out what the browser's cache has answered."""
    page.browser.read(0)
    found: dict[str, Request] = {}
    for event in page.browser.events[start:]:
        kind, details = event["method"].removeprefix("Network."), event["params"]
        if event.get("sessionId") != page.session or "requestId" not in details:
            continue
        if kind == "requestWillBeSent" and details["request"]["url"].startswith("http"):
            sent = details["request"]
            target = urlsplit(sent["url"])._replace(scheme="", netloc="", fragment="").geturl()
            found[details["requestId"]] = {"method": sent["method"], "target": target, "body": sent.get("postData"),
                                           "at": details["timestamp"], "bytes": 0}
        elif request := found.get(details["requestId"]):
            if kind == "requestServedFromCache" or details.get("response", {}).get("fromDiskCache"):
                del found[details["requestId"]]
            elif kind == "dataReceived":
                request["bytes"] += details["dataLength"]
            elif kind == "loadingFinished":
                request["bytes"] = details["encodedDataLength"]
    return list(found.values())


class Recorder:
    def __init__(self) -> None:
        self.steps: dict[str, list[Request]] = {}
        self.received: dict[str, int] = {}  # bytes, with those of a stream that was open before

    def record(self, name: str, page: Page, step: Callable[[], object], seconds: float = 0) -> None:
        """Without `seconds`, it ends when the page is quiet, or after a few periods, because an old page never is."""
        page.browser.read(0)
        start = len(page.browser.events)
        step()
        requests = read_requests(page, start)
        for _ in range(1 if seconds else PERIODS_MAX):
            time.sleep(seconds or QUIET_SECONDS)
            before, requests = requests, read_requests(page, start)
            if len(before) == len(requests):
                break
        self.steps[name] = requests
        self.received[name] = sum(
            event["params"]["dataLength"] for event in page.browser.events[start:]
            if event.get("sessionId") == page.session and event["method"] == "Network.dataReceived")

    def count(self, name: str, files: bool = False) -> int:
        """Counts either the requests to the API or those for the page's files."""
        return sum(one["target"].startswith("/v1/") != files for one in self.steps[name])

    def count_bytes(self, name: str) -> int:
        return sum(one["bytes"] for one in self.steps[name])


def record_student(campus: Campus, browser: Browser, recorder: Recorder, idle_seconds: float) -> Page:
    """The page ends on Home."""
    def enrol_another() -> None:
        campus.wen.submit_and_follow({"action": "enrol_student", "course": OWN_COURSE, "student": next(others)})

    def add_wallet() -> None:
        token = jotchain.Wallet(next(make_keys())).registration_request("Newcomer", campus.node.network)
        campus.anna.submit_and_follow({"action": "register_wallet", "roles": ["student"], "token": token})

    def open_course() -> None:
        page.go(f"#records/courses/{OWN_COURSE}")
        page.click("Enrol")
        page.wait("the form", "!!document.querySelector('dialog')")

    def go_home() -> None:
        page.go("#home")
        page.see(f"Course {OWN_COURSE}", ".own-record")

    others = iter(["S2", "S3"])
    page = Page(browser, campus.node)
    recorder.record("first load", page, lambda: None)
    recorder.steps["first load"] = read_requests(page, 0)
    recorder.record("reload", page, page.reload)
    recorder.record("sign-in", page, lambda: (page.open_wallet(IVO.wallet_file), page.see("Course C2", ".own-record")))
    recorder.record("course", page, open_course)
    time.sleep(NARROWING_SECONDS)
    recorder.record("enrolment", page, lambda: (page.click("Enrol"), page.see("Cancel enrolment", "main")))
    recorder.record("course after another's change", page, enrol_another)
    recorder.record("home", page, go_home)
    time.sleep(NARROWING_SECONDS)
    recorder.record("idle", page, lambda: None, idle_seconds)
    recorder.record("home after another's change", page, enrol_another)
    recorder.record("new wallet", page, add_wallet)
    return page


def record_clerk(campus: Campus, browser: Browser, recorder: Recorder) -> Page:
    """The page ends on the grid of results."""
    def enrol(student: str) -> None:
        campus.wen.submit_and_follow({"action": "enrol_student", "course": "C1", "student": student})

    def open_grid() -> None:
        page.go("#records/results")
        page.see("Course C", "[role=grid]")
        enrol("S4")
        time.sleep(NARROWING_SECONDS)

    page = Page(browser, campus.node)
    page.sign_in(WEN)
    recorder.record("grid", page, open_grid)
    recorder.record("grid after another's change", page, lambda: enrol("S5"))
    return page
