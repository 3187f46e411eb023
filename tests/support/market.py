"""A register in which the two sides of a split can conflict."""
from typing import Any

MARKET = """contract market version 1;
collection lots {
    key no: number "L-{0}";
    wood: string(1..20);
    seller?: private string(1..40);
    create, update by registrar;
}
collection offers { key id: string(1..9); state: string(1..20); create, update by registrar; }
action close_offer(offer: ref offers, state: string(1..20)) by registrar {
    require(offers[offer].state == "open", "this offer is not open");
    offers[offer].state = state;
}
"""
OPEN_OFFER = {"action": "create_offer", "record": {"id": "O1", "state": "open"}}


def close_offer(state: str) -> dict[str, Any]:
    return {"action": "close_offer", "offer": "O1", "state": state}


def add_lot(wood: str, **more: str) -> dict[str, Any]:
    return {"action": "create_lot", "record": {"wood": wood, **more}}
