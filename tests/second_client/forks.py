"""SPEC section 3, Fork choice."""
from encoding import RuleBroken
from finality import find_voting_key, is_two_thirds, source_of, vote_payload, voters_of
from tokens import check_vote, open_token, split_token


def all_votes(blocks, extra_votes):
    """The votes in the blocks of all branches, and `extra_votes`, which are not in a block."""
    texts = [text for block in blocks for text in block.content.entries
             if split_token(text, ("vote+jwt", "transaction+jwt")).typ == "vote+jwt"]
    for text in dict.fromkeys([*texts, *extra_votes]):
        vote = open_token(text, ("vote+jwt",))
        check_vote(vote)
        yield vote


def voters_by_target(chain, votes):
    """For the id of each checkpoint, the keys of its voters that have voted for it."""
    found, interval = {}, checkpoint_interval(chain)
    for vote in votes:
        target = chain.blocks.get(vote.payload["target"]["id"])
        if target is None or target.height % interval or not target.height:
            continue
        voting_key = find_voting_key(target.state, vote.kid)
        if (voting_key and vote.payload == vote_payload(target)
                and vote.kid in voters_of(target) and voting_key.key.signed(vote)):
            found.setdefault(target.id, set()).add(vote.kid)
    return found


def checkpoint_interval(chain):
    return chain.last.state.get("params", "now")["params"]["checkpoint_interval"]


def choose_head(chain, extra_votes=()):
    """Returns the last block of the preferred chain, and the last final block."""
    votes = voters_by_target(chain, all_votes(chain.blocks.values(), extra_votes))
    justified = [chain.blocks[target] for target, keys in votes.items()
                 if is_two_thirds(len(keys), len(voters_of(chain.blocks[target])))]
    interval = checkpoint_interval(chain)
    final = max((source_of(block) for block in justified
                 if block.height == source_of(block).height + interval),
                key=lambda block: block.height, default=chain.last.ancestor(0))
    candidates = [block for block in chain.blocks.values()
                  if block.ancestor(final.height) is final]
    if not candidates:
        raise RuleBroken("6.05")

    def preference(block):
        highest = max((c.height for c in justified if block.ancestor(c.height) is c), default=0)
        return -highest, -block.work, block.work_hash, block.id
    return min(candidates, key=preference), final
