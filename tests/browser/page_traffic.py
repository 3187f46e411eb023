"""A tab reads only what has changed for it, and still shows each such change."""
from browser.devtools import Browser
from browser.traffic import OWN_COURSE, Recorder, record_clerk, record_student
from campus import Campus

REQUESTS_MAX = {"sign-in": 35, "enrolment": 12, "idle": 1, "home after another's change": 0, "new wallet": 0,
                "grid after another's change": 4}
WALLETS, CROWD = 30, 1_000

campus, recorder = Campus(WALLETS, with_results=6), Recorder()
student = record_student(campus, Browser(), recorder, idle_seconds=30)
clerk = record_clerk(campus, Browser(), recorder)
# On a slow machine, the page repeats its wait for the transaction.  That counts once.
waits = [one for one in recorder.steps["enrolment"] if "wait=saved" in one["target"]]
recorder.steps["enrolment"] = [one for one in recorder.steps["enrolment"] if one not in waits[1:]]
for step, most in REQUESTS_MAX.items():
    print(step, recorder.count(step))
    assert recorder.count(step) <= most, recorder.steps[step]
assert recorder.count("reload", files=True) <= 5, recorder.steps["reload"]
assert recorder.received["new wallet"] <= 5_000
wallets = sum(one["bytes"] for one in recorder.steps["sign-in"] if "/state/wallets" in one["target"])
assert 0 < recorder.count_bytes("sign-in") + wallets * (CROWD / WALLETS - 1) <= 400_000

student.see_no("1.7", ".own-record")
campus.wen.submit_and_follow(campus.release_grade(OWN_COURSE, "S1", "1.7"))
student.see("1.7", ".own-record")
campus.wen.submit_and_follow({"action": "enrol_student", "course": "C40", "student": "S1"})
student.see("Course C40", ".own-record")
for page, key, within in (student, "C40", ".own-record"), (clerk, "C1", "[role=grid]"):
    stored = campus.wen.record("courses", key)
    entered = {name: stored[name] for name in ("id", "department", "credits")}
    campus.wen.submit_and_follow({"action": "update_course", "revision": stored["revision"],
                                  "record": entered | {"name": f"Optics {key}"}})
    page.see(f"Optics {key}", within)

# A page whose scripts are refused says so.
student.call("Network.setBlockedURLs", urls=["*/app/main.js"])
student.call("Page.reload")
student.see("The page has not loaded.")
