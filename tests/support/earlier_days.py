"""A register that was filled two days ago, and has been corrected today."""
import datetime

from browser.office import ANNA, IVO, create_office
from harness import ENV, Node, clock_ahead
from laboratories import register_contract, wait_for_reader

SOURCE = """contract shop version 1;
utc_offset "+05:30";

collection instruments keep history, title "{maker}" {
    key id: string(1..32);
    maker: string(1..60);
    customer?: private string(1..200);
    create, erase by clerk;
    update, delete by clerk with reason;
}
"""
ZONE = datetime.timezone(datetime.timedelta(hours=5, minutes=30))
FORMULA = "=1+1 <img src=x>"


def start_register() -> tuple[Node, str]:
    """Returns the node, and the day on which Anna has added A1, A2 and A3.  Today, she has corrected A1 and deleted
    A2, and Ivo of Alpha, who may not read, has erased the customer of A3."""
    ENV.update(clock_ahead(-2 * 86_400))
    node = create_office("Workshop", template="none").start("--alone", "--api-rate", 0)
    register_contract(node, SOURCE)
    node.cli("roles", ANNA.name, "--give", "clerk,reads_instruments")
    wait_for_reader(node)
    for key, maker, customer in ("A1", "Acme", "Zoë"), ("A2", "Borealis", "Yan"), ("A3", "Kern", "Xena"):
        node.cli("submit", "create_instrument", f"id={key}", f"maker={maker}", f"customer={customer}", "--final")
    day = datetime.datetime.fromtimestamp(node.get("/v1/change-log")["changes"][0]["iat"], ZONE).date()
    node.kill()
    del ENV["CLOCK_AHEAD"]
    wait_for_reader(node.start("--alone", "--api-rate", 0))
    token = IVO.registration_request(IVO.name, node.network, organisation="alpha", post="first_manager")
    ANNA.submit(node, {"action": "organisation.create", "id": "alpha", "name": "Alpha", "roles": ["clerk"],
                       "token": token})
    IVO.submit(node, {"action": "staff.set_roles", "wallet": IVO.id, "give": ["clerk"], "take": []})
    node.cli("submit", "update_instrument", "id=A1", "maker=Apex", "customer=Zoë Ng", f"reason={FORMULA}")
    node.cli("submit", "delete_instrument", "id=A2", "reason=Sold to Yan")
    IVO.submit(node, {"action": "erase_instrument", "id": "A3", "erased": ["customer"], "reason": "Request 17"})
    return node, str(day)
