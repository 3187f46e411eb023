"""The page says when nothing can be saved, and what the last backup lacks."""
import signal

from browser.devtools import Browser
from browser.office import ANNA, IVO, Page, create_office
from harness import FOLDER, Node, student, wait_for, wait_for_peers, wait_until_idle

witness = Node("witness")
miner = create_office("obstacles", *IVO.registration(IVO.roles), *witness.new_wallet("witness,registrar"))
miner.start("--alone", "--api-rate", 0)
miner.cli("submit", "--no-wait", student(1))
page = Page(Browser(), miner)
page.sign_in(ANNA)
page.see("1 private value has no second copy.")
miner.cli("backup", FOLDER / "backup")
page.see_no("no second copy")
miner.cli("submit", "--no-wait", student(2))
page.see("1 private value has no second copy. The last backup (")
page.check_accessibility("since_backup")

witness.start("--vote", "--api-rate", 0, link=miner.magnet, mine=False)
wait_for_peers(miner, witness)
miner.cli("submit", "--final", student(3))
wait_for("two witnesses", lambda: miner.status()["finality"]["voters"] == 2)
wait_until_idle([miner, witness])
page = Page(page.browser, witness)
page.sign_in(IVO)
page.see("Recent changes")
assert "Nothing can be saved" not in page.text()
miner.kill(signal.SIGTERM)
page.see(f"Nothing can be saved at the moment. No node that writes changes can be reached: {ANNA.name}", ".todo")
assert "Nothing needs your attention" not in page.text()
page.check_accessibility("no_miner")
page.go("#records/students")
page.see("Nothing can be saved at the moment.", "main > [role=status]")
size = page.run("[innerWidth, innerHeight]")
page.size(390, 844)
assert page.run("document.querySelector('main > [role=status] .note').offsetHeight") < 844 / 8
page.size(*size)
miner.start("--alone", port=miner.port)
page.see_no("Nothing can be saved")
