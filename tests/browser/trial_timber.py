"""A forest owner, a sawmill and a trader pass lots on with the template `custody`, each in the browser at a node of
their own.  Only the two parties of an offer learn its price."""
from browser.cells import GridPage
from browser.devtools import Browser
from browser.office import ANNA, INES, IVO
from harness import FOLDER, Node, wait_for, wait_for_peers
from laboratories import sign_in

PARTIES = {"forest": ("Ostervik Forest", ANNA), "sawmill": ("Berg Sawmill", IVO), "trader": ("Duarte Timber", INES)}
ROLES = ["clerk", "reads_offers"]

nodes = {id: Node(person.home.name) for id, (_, person) in PARTIES.items()}
first = nodes["forest"].create_network("Timber", "--interval", 1, founder=ANNA.name, template="custody", closed=True)
first.start("--alone", "--api-rate", 0)
sign_in(first, ANNA).submit_and_follow(*[
    {"action": "organisation.create", "id": id, "name": name, "roles": ["clerk"],
     "token": person.registration_request(person.name, first.network, organisation=id, post="first_manager")}
    for id, (name, person) in PARTIES.items()])
for id, (_, person) in PARTIES.items():
    sign_in(first, person).submit_and_follow(
        {"action": "staff.set_roles", "wallet": person.id, "give": ROLES, "take": []})
    if nodes[id] is not first:
        nodes[id].start("--member", "--api-rate", 0, link=first.magnet, mine=False)
wait_for_peers(*nodes.values())
browser = Browser()
forest, sawmill, trader = pages = [GridPage(browser, node) for node in nodes.values()]
for one, (_, person) in zip(pages, PARTIES.values(), strict=True):
    wait_for("the reader", lambda node=one.node: node.get("/v1/status", signed_in=True)["private"]["is_current"])
    one.sign_in(person)


def confirm(page: GridPage) -> None:
    page.wait("the button", "!!document.querySelector('dialog footer .main')")
    page.click(page.text("dialog footer .main"))
    page.wait("the end of the dialog", "!document.querySelector('dialog')")


def offer(page: GridPage, lot: str, buyer: str, price: str, *, paper: bool = False) -> None:
    """The buyer is picked, and nobody ticks a reader."""
    page.go(f"#records/lots/{lot}")
    page.see("Offer", ".head .buttons")  # The menu has a link that begins in the same way.
    page.click("Offer")
    page.fill("Buyer", buyer)
    page.fill("Price", price)
    page.see(f"and {buyer} can read the private values", "dialog")
    if paper:
        (FOLDER / "Delivery note.pdf").write_text("%PDF-1.4\n")
        page.choose_file(FOLDER / "Delivery note.pdf")
        page.see("Delivery note.pdf", "dialog")
    page.check_accessibility("timber_offer")
    confirm(page)


def answer(page: GridPage, number: str, price: str, action: str) -> None:
    """The buyer is told of the offer, and no longer after answering it."""
    page.go("#home")
    page.see("Offers to us 1 record is waiting.", ".todo")
    page.wait("the title", "document.title.startsWith('(1) ')")
    page.check_accessibility("timber_home")
    page.click("Look", within="Offers to us")
    page.expect_cell(number, "Price", price)
    page.check_accessibility("timber_waiting")
    page.click(number)
    page.see(price, ".facts")
    page.check_accessibility("timber_answer")
    page.click(action)
    confirm(page)
    page.wait("the title", "!document.title.startsWith('(')")


def check_outsider(page: GridPage, number: str, price: str) -> None:
    """The third party sees the offer, but can neither answer it nor learn the price, not even at its node."""
    page.visit(f"#records/offers/{number}")
    page.see("open", ".facts")
    assert price not in page.text() and "Accept" not in page.text(".head"), page.text()
    assert not page.run("document.title.startsWith('(')")
    assert price.replace(",", "") not in str(page.node.get("/v1/private/offers", signed_in=True))


forest.go("#records/lots")
forest.add_row({"Product": "Spruce logs", "Provenance": "North slope", "Volume (m³)": "120"})
forest.expect_cell("forest-L0001", "State", "new")

offer(forest, "forest-L0001", "Duarte Timber", "12500")
check_outsider(sawmill, "forest-A0001", "12,500.00")
answer(trader, "forest-A0001", "12,500.00", "Reject")

forest.see("held", ".facts")
offer(forest, "forest-L0001", "Berg Sawmill", "10800", paper=True)
check_outsider(trader, "forest-A0002", "10,800.00")
answer(sawmill, "forest-A0002", "10,800.00", "Accept")
sawmill.see("Delivery note.pdf", "main")

sawmill.go("#records/lots/forest-L0001")
sawmill.click("Split")
sawmill.fill("Volume", "45.5")
confirm(sawmill)
offer(sawmill, "sawmill-L0001", "Duarte Timber", "6100")
check_outsider(forest, "sawmill-A0001", "6,100.00")
answer(trader, "sawmill-A0001", "6,100.00", "Accept")

lots = nodes["trader"].get("/v1/records/lots", signed_in=True)["records"]
assert {row["key"]: (row["value"]["owner"], row["value"]["volume"]) for row in lots} == {
    "forest-L0001": ("sawmill", "74.50"), "sawmill-L0001": ("trader", "45.50")}
trader.go("#records/offers")
trader.see("18,600.00", "tfoot")  # The total lacks the price that the sawmill has paid, and says so.
trader.see("without 1", "tfoot")
trader.check_accessibility("timber_offers")
for one in pages:
    assert not [text for text in one.complaints() if '"source": "network"' not in text], one.complaints()
