"""During a split, the page says that changes can be undone.  Afterwards it shows what has become of each, with the
values that were entered, and saves those again that the clerk still wants."""
from browser.devtools import Browser
from browser.office import ANNA, IVO, OFFICES, Page, create_office
from harness import FOLDER, Node, wait_for, wait_for_same_head, wait_until_idle
from market import MARKET, OPEN_OFFER, add_lot, close_offer

(FOLDER / "market.jot").write_text(MARKET)
first = create_office("Market", *IVO.registration("registrar,reads_lots"), *OFFICES[0].registration("miner,reads_lots"))
first.start("--alone", "--api-rate", 0)
first.cli("contract", "register", FOLDER / "market.jot")
ANNA.submit(first, {"action": "set_roles", "wallet": ANNA.id, "give": ["registrar"], "take": []})
ANNA.submit(first, OPEN_OFFER)
second = Node(OFFICES[0].home.name).start("--api-rate", 0, link=first.magnet)
wait_until_idle([first, second])
second.kill()
(second.home / "peers.json").unlink()
second.start("--alone", "--api-rate", 0)


def list_woods():
    return [lot["wood"] for lot in first.records("lots").values()]


def open_page(address):
    page = Page(Browser(), second, address)
    page.sign_in(IVO)
    return page


for action in (close_offer("withdrawn"), add_lot("oak"),
               {"action": "update_lot", "record": {"no": "L-1", "wood": "red oak"}, "revision": 1},
               add_lot("ash", seller="Zoë Ünal"), add_lot("elm", seller="Tom Berg"), add_lot("fir", seller="Ada")):
    IVO.submit(second, action)
page = open_page("#records/lots")
page.see("New changes can still be undone.")
page.check_accessibility("split_stalled")
ANNA.submit(first, close_offer("accepted"), add_lot("pine"))
wait_until_idle([first])

second.kill()
second.start("--api-rate", 0, link=first.magnet)
wait_for("the later work", lambda: list_woods() == ["pine", "oak"])
wait_until_idle([first, second])
second.kill()
second.start("--api-rate", 0)
wait_for_same_head([first, second])
assert [one["status"] for one in second.get("/v1/attention")["refused"]].count("dropped") == 4

page = open_page("#home")
page.see("5 of your changes were not saved")
page.see("1 of your changes was saved differently")
page.see_no("New changes can still be undone.")
page.see_no("All changes are saved")
page.click("Look at your changes")
page.see("This offer is not open.")
page.see("It is now L-2, and no longer L-1.")
page.see("Wood: red oak")
page.see("may now concern a colleague’s record")
page.see("Seller: Zoë Ünal")
page.check_accessibility("split_lost")
page.click("Discard", "This offer is not open.")
page.click("Understood")
page.click("Discard", "red oak")
page.click("Save again", "Zoë Ünal")
wait_for("the lots that only followed", lambda: list_woods() == ["pine", "oak", "ash", "elm", "fir"])
page.see("All changes are saved")

# The node knows that they were saved again, although their private values have new salts.
refused = second.get("/v1/attention")["refused"]
assert sorted(one["action"] for one in refused) == ["close_offer", "update_lot"], refused
second.kill()
second.start("--api-rate", 0)
IVO.submit(second, add_lot("yew"))
wait_until_idle([first, second])
assert list_woods() == ["pine", "oak", "ash", "elm", "fir", "yew"]
