"""A closed network of three laboratories.  Each has one node, whose wallet is its manager, and one clerk."""
import hashlib
import json
import time

from harness import ENV, TESTS, Node, fetch, wait_for
import jotchain
from disclosures import digest_of, seal_value
from hostile import IDENTITY, HostilePeer
from signin import Wallet, call

CONTRACT = TESTS / "contracts/calibration.jot"


class Laboratory(Node):
    def __init__(self, name, clerk):
        super().__init__(name)
        self.clerk = Wallet(clerk)
        self.registration = self.new_wallet("miner,witness")
        self.wallet = jotchain.Wallet.open(self.home / "wallet.jwe", ENV["JOTCHAIN_PASSPHRASE"])

    def consent(self, wallet, subject):
        """Returns the wallet token with which a key agrees to a post."""
        now = int(time.time())
        return wallet.sign_token("wallet+jwt", {"aud": self.network, "exp": now + 3_600, "iat": now - 60,
                                                "jwk": wallet.jwk, "name": subject, "sub": subject})

    def send(self, wallet, action, *disclosures):
        """Returns the status and the answer of this node."""
        now = int(time.time())
        token = wallet.sign_token("transaction+jwt", {
            "actions": [action], "aud": self.network, "exp": now + 3_600, "iat": now - 60,
            "seq": self.get(f"/v1/wallets/{wallet.key_id}")["next_seq"]})
        body = "~".join([token, *disclosures, ""]) if disclosures else token
        status, answer = fetch(self.api + "/v1/tokens", body.encode(), {
            "Authorization": f"Bearer {self.api_key()}", "Content-Type": "application/sd-jwt"})
        return status, json.loads(answer)

    def apply(self, wallet, action, *disclosures):
        """Waits until the transaction is final, and returns its id."""
        status, answer = self.send(wallet, action, *disclosures)
        assert status == 202, answer
        wait_for("finality", lambda: self.get(f"/v1/transactions/{answer['id']}").get("final"))
        return answer["id"]

    def put(self, key, serial, customer, readers=()):
        """Stores an instrument as the clerk.  Returns the id of its private value."""
        action, disclosure = put_action(key, serial, customer, readers)
        transaction = self.apply(self.clerk, action, disclosure)
        return hashlib.sha256(bytes.fromhex(transaction) + digest_of(disclosure).encode()).digest()

    def ask_as_peer(self, wallet, value_ids):
        """Returns the texts that a node with this wallet gets when it asks for the values."""
        peer = HostilePeer(self, token=IDENTITY.sign_link(wallet.file.read_text(), wallet.id, self.network))
        peer.send("get_private", ids=value_ids, reader=bytes(32), route=0)
        texts = [item["text"] for item in peer.receive("private", 300)["items"]]
        peer.close()
        return texts

    def read(self, wallet, path):
        return call(self, path, wallet.log_in(self))


def put_action(key, serial, customer, readers=()):
    disclosures = []
    sealed = seal_value(customer, disclosures)
    return {"action": "put_instrument", "id": key, "@readers": list(readers),
            "instrument": {"serial": serial, "customer": sealed}}, disclosures[0]


def give(wallet, *roles):
    return {"action": "staff.set_roles", "wallet": wallet.key_id, "give": sorted(roles), "take": []}


def wait_for_each_other(laboratories):
    height = max(one.status()["height"] for one in laboratories)
    wait_for("the blocks", lambda: all(one.status()["height"] >= height for one in laboratories))


def start_laboratories(network_name, *choices):
    """Returns the running nodes.  The wallet of alpha is the only admin."""
    alpha, *others = all_three = [Laboratory(*names) for names in
                                  (("alpha", "alice"), ("beta", "bob"), ("gamma", "carol"))]
    wallets = [option for one in others for option in one.registration]
    alpha.create_network(network_name, "--segment-blocks", 4, *wallets, *choices, closed=True)
    options = ("--api-rate", 0, "--log-level", "trace")
    alpha.start(*options)
    for one in others:
        one.start(*options, link=alpha.magnet)
    alpha.cli("contract", "register", CONTRACT)
    for one in all_three:
        alpha.apply(alpha.wallet, {"action": "organisation.create", "id": one.name, "name": one.name,
                                   "roles": ["clerk"], "token": alpha.consent(one.wallet, f"first_manager.{one.name}")})
    wait_for_each_other(all_three)
    for one in all_three:
        one.apply(one.wallet, give(one.wallet, "reads_instruments"))
        one.apply(one.wallet, {"action": "staff.add", "roles": ["clerk", "reads_instruments"],
                               "token": one.consent(one.clerk, f"organisation.{one.name}")})
    wait_for_each_other(all_three)
    wait_for("the keys for deposits", lambda: all(len(one.status()["private"]["members"]) == 2 for one in all_three))
    return all_three
