"""One of two witnesses is lost, so no block becomes final.  `finality recover` lets the other one continue, and then
restores the parameter that it has changed."""
import json

from harness import Node, clock_ahead, student, wait_for, wait_for_same_head

founder, lost = Node("founder"), Node("lost")
founder.create_network("recovery", "--interval", 1, *lost.new_wallet("witness")).start("--alone")
lost.start("--vote", link=founder.magnet, mine=False)
assert "final after" in founder.cli("submit", "--final", student(1))
wait_for_same_head([founder, lost])
assert "nothing to recover" in founder.cli("finality", "recover", "lost", code=1)
assert "no block can become final" in founder.cli("revoke", "lost", code=1)
lost.kill()


def finality():
    return founder.get("/v1/state/finality/now")


def timeout():
    params = founder.get("/v1/state/params")
    return params.get("next", params["now"])["params"]["finality_timeout_blocks"]


# After some blocks, the node names the witness.  The only witness that is left cannot lose the role.
# The repair does not wait for this open outcome.
founder.cli("submit", student(2), "--wait-final", 1, code=4)
final = founder.status()["finality"]["final"]["height"]
wait_for("some blocks", lambda: founder.status()["height"] > final + 16, 40)
output = founder.cli("finality", "recover", "lost")
assert "64 blocks" in output, output
assert timeout() == 100
assert founder.get("/v1/state/roles/witness")["wallets"] == [json.loads(founder.cli("wallet", "show", "--json"))["id"]]
assert "has already begun" in founder.cli("finality", "recover", "lost", code=1)

# The chain must grow by more than 100 blocks.  With a fast clock, the remaining node needs less time for them.
founder.kill()
founder.start("--alone", environment={**clock_ahead(0), "CLOCK_SPEED": "20"})

# When no block has become final for 100 blocks, the list of witnesses follows the role.
wait_for("a final block", lambda: finality()["final"] > final + 64, 150)
assert finality()["restarts"] == 1 and len(finality()["voters"]) == 1, finality()
wait_for("blocks to be final again",
         lambda: founder.status()["height"] - founder.status()["finality"]["final"]["height"] <= 12)
output = founder.cli("finality", "recover", "lost")
assert "Publish the last final block" in output, output
assert timeout() == 43_200
assert "final after" in founder.cli("submit", "--final", student(3))
