// SPDX-License-Identifier: Apache-2.0
// The succession of witnesses.
//
// A proof must hold for decades, but witnesses are replaced.  The keys of 2031 do not verify a
// proof of 2026, and nobody can tell an honest old list of keys from a forged one.  So a proof
// begins with a block whose id the verifier knows, such as block 0.  The state after this block
// names the first known witnesses.  Each step shows that the known witnesses have made a later
// checkpoint final, and names the next witnesses.  Light clients of Tendermint follow validators in
// this way.
//
// A step contains votes from a checkpoint S to the next checkpoint T, and the record `finality/now`
// after T, which the votes name by its hash.  These checks are necessary:
// 1.  Two thirds of the known witnesses signed.  Otherwise anyone could invent the next ones.
// 2.  Two thirds of the voters in T's own state signed too.  Otherwise two honest witnesses of an
//     old list of three could prove a branch that lost, although the current witnesses voted for
//     another one.
// 3.  `restarts` is that of the start.  If the network was split for longer than
//     `finality_timeout_blocks`, each side has replaced its list, and both could be proven.
// 4.  T lies exactly one interval above S.  Other votes do not make S final.
// 5.  The list in T's state becomes the known one only if its last change is not above S. Otherwise
//     it is not final yet.
// 6.  Each step is above the one before.  Otherwise a step could lead back to retired witnesses,
//     whose keys may have been stolen since.
//
// If fewer than a third of the keys of each list since the start are ever in wrong hands, each
// block that is proven in this way belongs to the one final chain.
#include "chain/succession.hpp"

#include <algorithm>
#include <functional>

#include "base/assert.hpp"
#include "ledger/limits.hpp"

namespace chain {

using base::Fault;
using base::Height;
using base::Json;
using base::KeyId;
using base::Refusal;

namespace {

constexpr int kCheckpointsTried = 8;  // by prove_succession, for one step

Refusal bad(std::string detail) { return {Fault::bad_proof, std::move(detail)}; }

/// Reads a sorted list of different keys.
std::optional<std::vector<KeyId>> read_keys(const Json& value) {
    const auto* list = value.array();
    if (list == nullptr || list->size() > 2 * ledger::kWitnessesMax) return std::nullopt;
    std::vector<KeyId> keys;
    for (const Json& item : *list) {
        const auto id = base::id_from_text<KeyId>(item.string() == nullptr ? "" : *item.string());
        if (!id || (!keys.empty() && keys.back() >= *id)) return std::nullopt;
        keys.push_back(*id);
    }
    return keys;
}

/// Reads a record `finality/now` that may be forged.
std::optional<ledger::Finality> read_record(std::string_view text) {
    const auto json = base::parse_json(text);
    if (!json ||
        !base::has_members(*json, {"candidates", "checkpoint_interval", "final", "justified",
                                   "restarts", "voters", "witnesses", "witnesses_changed"}))
        return std::nullopt;
    const auto number = [&](const char* name) {
        const auto* value = json->find(name)->integer();
        return value == nullptr ? -1 : *value;
    };
    const auto voters = read_keys(*json->find("voters"));
    const auto witnesses = read_keys(*json->find("witnesses"));
    ledger::Finality read;
    read.witnesses_changed = {number("witnesses_changed")};
    read.checkpoint_interval = number("checkpoint_interval");
    read.restarts = number("restarts");
    if (!voters || !witnesses || read.witnesses_changed.value < 0 || read.checkpoint_interval < 1 ||
        read.restarts < 0)
        return std::nullopt;
    read.voters = *voters;
    read.witnesses = *witnesses;
    return read;
}

/// Returns true if two thirds of these keys have signed.
template <class Signatures>
bool have_signed(const std::vector<KeyId>& keys, const Signatures& signatures) {
    const auto count =
        std::ranges::count_if(keys, [&](const KeyId& key) { return signatures.contains(key); });
    return ledger::two_thirds(static_cast<std::size_t>(count), keys.size());
}

}  // namespace

base::RuleResult<Succession> Succession::begin(const base::NetworkId& network, Height start,
                                               std::string_view finality) {
    auto known = read_record(finality);
    if (!known) return bad("start: the record finality/now is malformed");
    return Succession{network, start, std::move(*known)};
}

base::RuleResult<void> Succession::follow(const SuccessionStep& step, const Keys& keys,
                                          jose::Verifier& verifier) {
    const auto next = read_record(step.finality);
    if (!next) return bad("steps: the record finality/now is malformed");
    const auto source = step.source.height;
    if (source < lowest_source_) return bad("steps: a step is not above the one before");
    if (step.target.height.value != source.value + known_.checkpoint_interval)
        return bad("steps: the target is not the checkpoint after the source");
    if (next->restarts != known_.restarts)
        return bad("steps: the list of witnesses was replaced without votes");
    const auto payload =
        ledger::vote_payload(network_, step.source, step.target, base::sha256(step.finality));
    for (const auto& [id, signature] : step.signatures) {
        const auto key = keys.find(id);
        if (key == keys.end()) return bad("keys: the key of a signature is missing");
        const auto input = jose::signing_input(jose::Typ::vote, id, payload);
        if (!verifier.verify(input, signature, key->second))
            return Refusal{Fault::bad_signature, "steps"};
    }
    if (!have_signed(known_.witnesses, step.signatures))
        return bad("steps: fewer than two thirds of the known witnesses signed");
    if (!have_signed(next->voters, step.signatures))
        return bad("steps: fewer than two thirds of the voters signed");
    if (next->witnesses_changed <= source) known_.witnesses = next->witnesses;
    lowest_source_ = source.next();
    return {};
}

namespace {

/// Returns the first block of the chain for which `is_reached` is true, if any.  Requires: it is
/// also true for all blocks above.
std::optional<BlockSummary> first_block(
    const ValidBlock& tip, const std::function<bool(const BlockSummary&)>& is_reached) {
    if (!is_reached(tip)) return std::nullopt;
    std::int64_t below = tip.first_height().value - 1;
    std::int64_t reached = tip.height().value;
    while (reached - below > 1) {
        const auto middle = below + (reached - below) / 2;
        (is_reached(tip.summary_at({middle})) ? reached : below) = middle;
    }
    return tip.summary_at({reached});
}

/// Returns the step to the first checkpoint from `height` on that the chain made final.
std::optional<SuccessionStep> find_step(const ValidBlock& tip, Height height) {
    const auto last =
        first_block(tip, [&](const BlockSummary& block) { return block.finality.final >= height; });
    if (!last) return std::nullopt;
    const auto source = tip.summary_at(last->finality.final);
    const auto interval = source.params().checkpoint_interval;
    const auto target = tip.summary_at({source.height().value + interval});
    SuccessionStep step{{source.height(), source.id()},
                        {target.height(), target.id()},
                        *target.finality_proof.text,
                        {}};
    // Some witnesses vote a little later.  Their votes may be needed for the known list.
    const auto end = std::min(tip.height().value, last->height().value + interval);
    for (Height next{end}; next > target.height(); --next.value) {
        const auto block = tip.block_at(next);
        for (std::size_t i = 0; i < block.receipts.size(); ++i) {
            if (ledger::is_transaction(block.receipts[i])) continue;
            const auto vote = ledger::parse_vote(block.content.entries[i]);
            JOT_ASSERT(vote.has_value());
            if (vote->target.id == target.id())
                step.signatures.emplace(vote->jws.kid, vote->jws.signature);
        }
    }
    return step;
}

/// The key with this thumbprint, which signed a valid vote.
jose::PublicKey key_of(const ledger::State& state, const KeyId& id) {
    ledger::ValidationCache cache;
    const auto found = ledger::find_registered_key(state, id, cache);
    JOT_ASSERT(found.has_value());
    return *found;
}

}  // namespace

std::optional<ProvenSuccession> prove_succession(const ValidBlock& tip, const BlockSummary& start,
                                                 Height height) {
    ProvenSuccession proven;
    auto known = start.finality.witnesses;
    auto changed = start.finality.witnesses_changed;
    auto last = start.height();
    const auto may_follow = [&](const SuccessionStep& step) {
        const auto target = tip.summary_at(step.target.height);
        return have_signed(known, step.signatures) &&
               have_signed(target.finality.voters, step.signatures) &&
               target.finality.restarts == start.finality.restarts;
    };
    const auto follow = [&](SuccessionStep step) {
        const auto target = tip.summary_at(step.target.height);
        if (target.finality.witnesses_changed <= step.source.height) {
            known = target.finality.witnesses;
            changed = target.finality.witnesses_changed;
        }
        last = step.source.height;
        for (const auto& [id, signature] : step.signatures)
            if (!proven.keys.contains(id)) proven.keys.emplace(id, key_of(tip.state, id));
        proven.steps.push_back(std::move(step));
    };
    // The first final checkpoint may not do: after a change of the list, some votes of the next
    // checkpoints can still be those of the old one.
    const auto find_next = [&](Height from) -> std::optional<SuccessionStep> {
        for (int i = 0; i < kCheckpointsTried; ++i) {
            auto step = find_step(tip, from);
            if (!step || may_follow(*step)) return step;
            from = step->source.height.next();
        }
        return std::nullopt;
    };
    auto goal = find_next(height);
    while (!goal) {
        // Skip as many changes of the list as the votes of the known witnesses allow.
        std::optional<SuccessionStep> farthest;
        for (auto after = changed;;) {
            const auto change = first_block(tip, [&](const BlockSummary& block) {
                return block.finality.witnesses_changed > after;
            });
            if (!change) break;
            auto step = find_next(std::max(change->height(), last.next()));
            if (!step) break;
            farthest = std::move(step);
            after = change->height();
        }
        if (!farthest) return std::nullopt;
        follow(std::move(*farthest));
        goal = find_next(std::max(height, last.next()));
    }
    proven.final = goal->source.height;
    follow(std::move(*goal));
    return proven;
}

}  // namespace chain
