"""During a split, the page says that changes can be undone.  Afterwards it lists the lost ones with their records."""
from browser.devtools import Browser
from browser.office import ANNA, IVO, OFFICES, Page, create_office
from harness import FOLDER, Node, wait_for, wait_for_same_head, wait_until_idle

(FOLDER / "tools.jot").write_text("""contract tools version 1;
collection tools { key id: string(1..9); place: string(1..20); create, update by registrar; }
action lend(place: string(1..20), tool: ref tools) by registrar {
    require(tools[tool].place == "shelf", "this tool is lent already");
    tools[tool].place = place;
}
""")
first = create_office("Workshop", *IVO.registration("registrar"), *OFFICES[0].registration("miner"))
first.start("--alone", "--api-rate", 0)
first.cli("contract", "register", FOLDER / "tools.jot")
ANNA.submit(first, {"action": "set_roles", "wallet": ANNA.id, "give": ["registrar"], "take": []})
ANNA.submit(first, *({"action": "create_tool", "record": {"id": key, "place": "shelf"}} for key in ("T1", "T2")))
second = Node(OFFICES[0].home.name).start("--api-rate", 0, link=first.magnet)
wait_until_idle([first, second])
second.kill()
(second.home / "peers.json").unlink()
second.start("--alone", "--api-rate", 0)

IVO.submit(second, {"action": "lend", "place": "cellar", "tool": "T1"})
IVO.submit(second, {"action": "update_tool", "record": {"id": "T2", "place": "attic"}, "revision": 1})
page = Page(Browser(), second, "#records/tools")
page.sign_in(IVO)
page.see("New changes can still be undone.")
page.check_accessibility("split_stalled")
ANNA.submit(first, *({"action": "lend", "place": "garden", "tool": key} for key in ("T1", "T2")))
wait_until_idle([first])

second.kill()
second.start("--api-rate", 0, link=first.magnet)
wait_for_same_head([first, second])
wait_for("both losses", lambda: len(second.get("/v1/attention")["refused"]) == 2)
page = Page(Browser(), second, "#home")
page.sign_in(IVO)
page.see("2 of your changes were refused")
page.see_no("New changes can still be undone.")
page.click("Look", "2 of your changes")
page.see("Lend: T1")
page.see("This tool is lent already.")
page.check_accessibility("split_lost")
page.see("It followed an earlier change of yours that was lost.")
page.click("Correct tool: T2")
page.see("garden", "main")
