// SPDX-License-Identifier: Apache-2.0
// jotchain-bench-long-chain BLOCKS KEY… prints a chain with this number of blocks of 1,000
// transactions, and with the votes that make them final.  Each KEY is the private key of a wallet,
// as DER in base64url.  bench/validation.py runs this program.
#include <algorithm>
#include <iostream>
#include <iterator>
#include <string>
#include <vector>

#include "bench/chain.hpp"
#include "testnet/testnet.hpp"

int main(int argc, char** argv) {
    if (argc < 2) {
        std::cerr << "usage: jotchain-bench-long-chain BLOCKS KEY…\n";
        return 2;
    }
    std::vector<std::unique_ptr<jose::Signer>> keys;
    for (int i = 2; i < argc; ++i)
        keys.push_back(
            std::move(jose::signer_from_der(base::base64url_decode(argv[i]).value()).value()));
    bench::Network network{std::move(keys)};
    std::cout << network.genesis_file();
    for (auto left = std::stoll(argv[1]); left > 0 && std::cout; --left) {
        auto entries = network.entries_for({}, 1);  // a vote, if one is due
        std::ranges::move(network.transactions(1'000), std::back_inserter(entries));
        auto draft = network.draft(entries);
        network.chain().keep_draft(draft);
        network.add(testnet::make_block(draft, network.signer(1)));
        std::cout << chain::block_text(network.tip()->content) << std::flush;
    }
    return std::cout ? 0 : 1;
}
