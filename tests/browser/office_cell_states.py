"""The page says of each cell what the node says: empty, erased or public by now, and under which label."""
import json
import zipfile

from browser.cells import GridPage
from browser.devtools import Browser
from browser.office import ANNA, IVO, create_office
from browser.transfer import close_dialog
from laboratories import register_contract, sign_in

SOURCE = """contract grid version {version};
collection meters keep history {{
    key id: string(1..9); note?: private string(1..20); tariff?: string("day", "night");
    {members}
    create, update, erase;
}}
collection readings {{ key id: string(1..9); meter: ref meters; derived tariff = meter.tariff; create; }}
labels {{ meters.tariff."night": "Off-peak"; }}
"""
NEW_MEMBERS = 'fee_2?: private int label "Fee"; zone_2?: string("north", "south") label "Zone";'
REQUIRED = 'check exists(zone_2){}, "The zone is missing";'

node = create_office("Works", *IVO.registration("miner"), template="none", closed=True)
node.start("--alone", "--api-rate", 0)


def register(version: int, members: str) -> None:
    register_contract(node, SOURCE.format(version=version, members=members))


register(1, 'fee?: private string(1..9); zone: private string("north", "south");')
anna = sign_in(node, ANNA)
anna.submit_and_follow({"action": "set_roles", "wallet": ANNA.id, "give": ["reads_meters"], "take": []})
anna.submit_and_follow(
    {"action": "create_meter",
     "record": {"id": "M1", "note": "gate 4", "tariff": "night", "fee": "7", "zone": "north"}},
    {"action": "create_reading", "record": {"id": "R1", "meter": "M1"}})
anna.submit_and_follow({"action": "erase_meter", "id": "M1", "erased": ["fee"]})
register(2, NEW_MEMBERS + 'fee?: private string(1..9) replaced by fee_2;'
         'zone?: private string("north", "south") replaced by zone_2;' + REQUIRED.format(" || exists(zone)"))
page = GridPage(Browser(), node)
page.sign_in(ANNA)
page.go("#records/meters/M1")
page.see("Zone waits for a change of type", ".facts")
anna.submit_and_follow({"action": "update_meter", "revision": 2,
                        "record": {"id": "M1", "note": [], "tariff": "night", "zone": [], "zone_2": "north"}})
register(3, NEW_MEMBERS + "removed fee, zone;" + REQUIRED.format(""))

page.go("#records/meters")
page.go("#records/meters/M1")
page.click("Show all columns")
page.see("Note empty", ".facts")
page.see("removed note (gate 4)")
page.see("Fee erased", ".facts")

page.go("#data/meters/M1")
page.see("Fee erased", ".related")
assert "Note" not in page.run("document.querySelector('.related').textContent")
page.see("Only note", ".related")  # its earlier value
page.check_accessibility("cell_states_all_data")
with zipfile.ZipFile(page.download("Export")) as export:
    text, data = export.read("index.html").decode(), json.loads(export.read("data.json"))
assert "gate 4" in text and '<th>Note</th><td><span class="sealed">' not in text
assert "note" not in data["records"][0]["value"] and data["records"][0]["value"]["fee_2"] == []

page.go("#records/meters/M1")
page.click("Erase private values")
page.see("Zone: only its earlier private values.", "dialog")
page.check_accessibility("cell_states_erasure")
page.click("Cancel")

page.go("#records/meters")
page.go_to("M1", "Fee")
page.paste("7")
page.see("This private value was erased or emptied.", "dialog")
page.check_accessibility("cell_states_paste")
close_dialog(page)
assert anna.record("meters", "M1")["revision"] == 3

page.go("#records/readings")
page.see("Off-peak", "table")

page.go("#functions/create_meter")
page.see("Note")
labels = page.run("[...document.querySelectorAll('label')].map((one) => one.textContent).join('|')")
assert [label for label in labels.split("|") if "Zone" in label and "optional" not in label], labels
