"""SPEC section 6: votes, their effect, and the list of witnesses. All lists contain thumbprints of
keys."""
import collections

from authority import read_wallet
from encoding import canonical, from_base64url, require, sha256_hex
from tokens import key_of_modulus

FIRST_ROLE_HEIGHT = 2  # block 2 registers the wallets of the first witnesses

# `has_role`: whether it is the current key of a wallet with the role `witness`.
VotingKey = collections.namedtuple("VotingKey", ("key", "wallet_id", "has_role"))


def sort_ids(ids):
    """Sorts ids of wallets or thumbprints of keys by their 32 bytes."""
    return sorted(ids, key=from_base64url)


def find_wallet_by_key(state, kid):
    """The id and the record of the wallet with this key. (None, None) if there is none, if the
    wallet has replaced the key, or if the wallet is revoked."""
    key = state.get("keys", kid)
    if key is None or "jwk" in key:
        return None, None
    wallet = read_wallet(state, key["wallet"])
    return (None, None) if "revoked" in wallet else (key["wallet"], wallet)


def find_voting_key(state, kid):
    """None if the key was never registered, or if its wallet is revoked. The wallet can have
    replaced the key."""
    record = state.get("keys", kid)
    if record is None:
        return None
    wallet = read_wallet(state, record["wallet"])
    if "revoked" in wallet:
        return None
    jwk = record.get("jwk", wallet["jwk"])
    return VotingKey(key_of_modulus(jwk["n"]), record["wallet"],
                     "jwk" not in record and "witness" in wallet["roles"])


def has_witness_role(state, kid):
    voting_key = find_voting_key(state, kid)
    return voting_key is not None and voting_key.has_role


def has_role(state, wallet_id, role):
    wallet = read_wallet(state, wallet_id)
    return wallet is not None and "revoked" not in wallet and role in wallet["roles"]


def voters_of(checkpoint):
    return checkpoint.finality()["voters"]


def source_of(checkpoint):
    """The checkpoint that a vote for this one must name as its source."""
    return checkpoint.ancestor(checkpoint.finality()["justified"])


def finality_hash(checkpoint):
    """The hash that a vote for this checkpoint must name."""
    return sha256_hex(canonical(checkpoint.finality()))


def vote_payload(checkpoint):
    """The payload of the only valid vote for this checkpoint."""
    source = source_of(checkpoint)
    return {"aud": checkpoint.network, "source": {"height": source.height, "id": source.id},
            "target": {"finality": finality_hash(checkpoint), "height": checkpoint.height,
                       "id": checkpoint.id}}


def is_two_thirds(votes, voters):
    return votes > 0 and 3 * votes >= 2 * voters


def validate_vote(vote, parent, state, network, interval):
    """Rules 6.01 to 6.04 and 6.06 in the order of section 6. Returns the target."""
    payload = vote.payload
    height = payload["target"]["height"]
    target = parent.ancestor(height)
    require(target is not None and target.id == payload["target"]["id"]
            and height > state.get("finality", "now")["final"], "6.01")
    require(payload["aud"] == network, "4.02")
    require(height % interval == 0 and height > 0, "6.01")
    expected = vote_payload(target)
    require(payload["source"] == expected["source"], "6.02")
    require(payload["target"] == expected["target"], "6.06")
    voting_key = find_voting_key(target.state, vote.kid)
    require(voting_key and (voting_key.has_role or vote.kid in voters_of(target)), "6.03")
    require(voting_key.key.signed(vote), "2.09")
    require(vote.kid not in votes_in_chain(state, height), "6.04")
    return target


def votes_in_chain(state, height):
    record = state.get("finality", str(height))
    return record["votes"] if record else []


def apply_vote(vote, parent, state, network, interval):
    target = validate_vote(vote, parent, state, network, interval)
    votes = sort_ids([*votes_in_chain(state, target.height), vote.kid])
    state.set("finality", str(target.height), {"votes": votes})
    now = dict(state.get("finality", "now"))
    voters = voters_of(target)
    if is_two_thirds(len(set(votes) & set(voters)), len(voters)):
        now["justified"] = max(now["justified"], target.height)
        source = source_of(target)
        if target.height == source.height + interval and source.height > now["final"]:
            for height in range(now["final"] // interval * interval, source.height + 1, interval):
                state.delete("finality", str(height))
            now["final"] = source.height
            now["voters"] = source.finality()["witnesses"]
    if vote.kid not in now["witnesses"] and vote.kid not in now["candidates"]:
        now["candidates"] = sort_ids([*now["candidates"], vote.kid])
    state.set("finality", "now", now)


def update_witnesses(state, height, timeout):
    """The changes of the list of witnesses after the last entry of a block."""
    if height < FIRST_ROLE_HEIGHT:
        return
    before = state.get("finality", "now")
    now = dict(before)
    now["candidates"] = [kid for kid in now["candidates"] if has_witness_role(state, kid)]
    is_stalled = height > now["final"] + timeout
    may_change = is_stalled or now["witnesses_changed"] <= now["final"]
    while may_change and change_one_witness(state, now):
        now["witnesses_changed"] = height
        may_change = is_stalled
    if is_stalled and now["voters"] != now["witnesses"]:
        now["voters"] = now["witnesses"]
        now["restarts"] += 1
    if now != before:
        state.set("finality", "now", now)


def change_one_witness(state, now):
    """Removes a key from the list or adds one. Returns False if nothing has to change."""
    without_role = [kid for kid in now["witnesses"] if not has_witness_role(state, kid)]
    if without_role and len(now["witnesses"]) > 1:
        now["witnesses"] = [kid for kid in now["witnesses"] if kid != without_role[0]]
        return True
    if now["candidates"]:
        now["witnesses"] = sort_ids([*now["witnesses"], now["candidates"][0]])
        now["candidates"] = now["candidates"][1:]
        return True
    return False
