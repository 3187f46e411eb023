"""In a time zone whose day is not that of UTC, templates, proposals and views have the day of their user."""
import datetime
import json
import os

from harness import ENV, FOLDER, Node, fetch, jotchain
from sheets import Sheet

# In both cases, the local day lasts for another hour at least.
HOURS = -12 if datetime.datetime.now(datetime.UTC).hour < 11 else 14
ENV["TZ"] = f"XYZ{-HOURS}"
TODAY = (datetime.datetime.now(datetime.UTC) + datetime.timedelta(hours=HOURS)).date()
DAY = datetime.timedelta(days=1)

node = Node("club").create_network("Club", "--interval", 1, template="membership").start("--alone", "--api-rate", 0)
members = Sheet(node.home, "people", "members").write("number,name", "M1,Ada")
members.expect(new=1)
assert node.records("members")["M1"]["joined"] == str(TODAY)

Sheet(node.home, "fees", "fees").write("member,year,amount,due", f"M1,2001,5,{TODAY - DAY}",
                                       f"M1,2002,5,{TODAY}").expect(new=2)
assert list(json.loads(node.cli("state", "fees", "--view", "Overdue fees"))) == ['["M1",2001]']
PATH = "/v1/records/fees?view=Overdue+fees&today="
assert [node.get(f"{PATH}{TODAY + days * DAY}")["total"] for days in (-1, 0, 1)] == [0, 1, 2]
assert fetch(node.api + PATH + "soon")[0] == 400

os.chdir(FOLDER)
jotchain("contract", "new", "people", "--from", members.file, "--yes")
source = FOLDER / "people.jot"
assert f'utc_offset "{HOURS:+}:00";' in source.read_text()
node.cli("contract", "register", source)
source.write_text(source.read_text().replace(f"{HOURS:+}:00", "+05:30").replace("version 1", "version 2"))
assert f"follows UTC+05:30 instead of UTC{HOURS:+}:00." in node.cli("contract", "diff", source)
