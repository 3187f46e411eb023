"""Two of four witnesses are restored at once.  Each could count on the other three, if all of them voted."""
import shutil

from harness import FOLDER, Node, course, wait_for, wait_until_idle

founder, *others = nodes = [Node(f"witness{number}") for number in range(4)]
founder.create_network("together", *(word for node in others for word in node.new_wallet("witness"))).start("--alone")
for node in others:
    node.start("--vote", link=founder.magnet, mine=False)
founder.cli("submit", "--final", course(1))
wait_for("four witnesses", lambda: founder.status()["finality"]["voters"] == 4)
wait_until_idle(nodes)
for node in others[:2]:
    node.cli("backup", FOLDER / f"{node.name}.backup")
    node.kill()
    shutil.rmtree(node.home)
    node.cli("restore", FOLDER / f"{node.name}.backup", "--old-node-is-gone")
for node in others[:2]:
    peers = (f"--peer=127.0.0.1:{peer.port}" for peer in nodes if peer is not node)
    node.start("--vote", *peers, mine=False, port=node.port)
sent = founder.cli("submit", "--no-wait", course(2)).split()[-1]
wait_for("finality", lambda: founder.get(f"/v1/transactions/{sent}")["final"])
assert all(node.status()["finality"]["evidence"] == [] for node in nodes)
