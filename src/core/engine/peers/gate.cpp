// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/gate.hpp"

#include <algorithm>

#include "chain/genesis.hpp"
#include "engine/consensus/known_blocks.hpp"

namespace engine {
namespace {

/// The first 16 bytes of the salt.
constexpr std::string_view kBlindedMark = "jotchain blinded";
constexpr std::size_t kBlindedLocatorIds = 4;
/// The second hash is of a block whose height is a multiple of this.  So the receiver finds it with
/// few reads, however long ago it was.
constexpr std::int64_t kAnchorInterval = 256;
/// The receiver looks for the first hash among this many of its newest blocks.
constexpr std::int64_t kRecentBlocksSearched = 4'096;

base::BlockId blind_id(const base::BlockId& salt, std::string_view position,
                       const base::BlockId& id) {
    return {base::sha256_of({base::view(salt.hash), position, base::view(id.hash)})};
}

}  // namespace

bool accepts_from_stranger(const wire::Message& message) {
    return std::holds_alternative<wire::Identity>(message) ||
           std::holds_alternative<wire::Hello>(message) ||
           std::holds_alternative<wire::Headers>(message) ||
           std::holds_alternative<wire::Blocks>(message);
}

wire::Hello blank_hello(const base::NetworkId& network) {
    return {network, {}, 0, network, {}, {}, {}};
}

std::vector<base::BlockId> blind_locator(const chain::Chain& chain, base::Time now) {
    const auto& tip = *chain.tip();
    base::BlockId salt{base::sha256(std::to_string(now.seconds))};
    std::ranges::copy(kBlindedMark, salt.hash.begin());
    // A stranger knows block 0, and would recognise its hash.
    const auto id_or_tip = [&](base::Height height) {
        return height.value == 0 || is_before_snapshot(chain, height) ? tip.id()
                                                                      : tip.id_at(height);
    };
    const auto final = chain.final()->height();
    return {salt, blind_id(salt, "1", id_or_tip(final)),
            blind_id(salt, "2", id_or_tip({final.value - (final.value % kAnchorInterval)})),
            chain.genesis()->id()};
}

wire::GetHeaders resolve_locator(wire::GetHeaders request, const chain::Chain& chain, Work& work) {
    const auto& ids = request.locator;
    if (ids.size() != kBlindedLocatorIds || !base::view(ids[0].hash).starts_with(kBlindedMark))
        return request;
    const auto& tip = *chain.tip();
    const auto lowest_recent = tip.height().value - kRecentBlocksSearched;
    try {
        for (auto height = tip.height().value; height > 0 && !is_before_snapshot(chain, {height});
             height -= height > lowest_recent ? 1 : 1 + ((height - 1) % kAnchorInterval)) {
            const auto id = tip.id_at({height});
            if (height % 4 == 0) ++work.archive_reads;  // consecutive ids are cheap
            if (blind_id(ids[0], "1", id) == ids[1] ||
                (height % kAnchorInterval == 0 && blind_id(ids[0], "2", id) == ids[2]))
                return {{id}};
        }
    } catch (const ledger::DamagedFile&) {
        return {{tip.id()}};  // the store has noted the damage, and the peer asks again
    }
    return {{ids.back()}};
}

bool lacks_first_blocks(const chain::Chain& chain) {
    return chain.tip()->height().value < 2 && chain::is_closed(*chain.genesis());
}

}  // namespace engine
