// SPDX-License-Identifier: Apache-2.0
#include "sim/twins/setup.hpp"

#include <algorithm>
#include <array>

#include "sim/random.hpp"

namespace sim {

namespace {

// The time for a run grows with the square of its nodes, and a long round costs as much as several
// runs.
constexpr auto kWitnessCounts =
    std::to_array<std::size_t>({3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 4, 4, 4, 4, 4, 4, 4, 5, 6, 7});
constexpr std::int64_t kLongRoundOneIn = 25;
constexpr std::int64_t kLowestTimeoutBlocks = 100;

}  // namespace

bool TwinsSetup::is_twin(std::size_t node) const {
    return std::ranges::contains(twins, wallet_of(node));
}

std::string TwinsSetup::name_of(std::size_t node) const {
    const std::string letter(1, static_cast<char>('A' + wallet_of(node)));
    return node < wallets ? letter : letter + "'";
}

TwinsSetup draw_twins_setup(std::uint64_t seed, std::int64_t protocol_version) {
    Random random{seed};
    TwinsSetup setup;
    setup.seed = random.next();
    const auto witnesses = kWitnessCounts.at(random.index_below(kWitnessCounts.size()));
    setup.genesis =
        with_version({.witnesses = witnesses, .lists_witnesses = true}, protocol_version);
    setup.genesis.params.finality_timeout_blocks = kLowestTimeoutBlocks;
    if (random.one_in(5)) setup.genesis.params.checkpoint_interval = 2;
    setup.wallets = witnesses + (random.one_in(3) ? 1 : 0);
    // Without a twin, the admin is free to replace all witnesses.
    if (!random.one_in(4)) setup.twins.resize((setup.wallets - 1) / 3);
    auto lowest = setup.count_permanent_witnesses();
    for (auto left = setup.twins.size(); auto& twin : setup.twins) {
        --left;
        twin = lowest + random.index_below(setup.wallets - left - lowest);
        lowest = twin + 1;
    }
    setup.rounds = random.between(2, 4);
    if (random.one_in(kLongRoundOneIn)) setup.long_round = random.between(1, setup.rounds);
    return setup;
}

}  // namespace sim
