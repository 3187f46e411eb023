// SPDX-License-Identifier: Apache-2.0
// jotchain-bench-chain COUNT FILE writes a chain with this number of transactions, 200 in a block.
// `jotchain verify` can read the file.
#include <algorithm>
#include <charconv>
#include <cstdio>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

#include "bench/chain.hpp"

int main(int argc, char** argv) {
    constexpr std::int64_t kPerBlock = 200;
    const std::string_view typed = argc == 3 ? argv[1] : "";
    std::int64_t count = 0;
    const auto [end, error] = std::from_chars(typed.data(), typed.data() + typed.size(), count);
    if (error != std::errc{} || end != typed.data() + typed.size() || count < 1) {
        std::fputs("usage: jotchain-bench-chain COUNT FILE\n", stderr);
        return 2;
    }
    bench::Network network;
    for (std::int64_t done = 0; done < count; done += kPerBlock)
        network.add(network.block(network.transactions(std::min(kPerBlock, count - done))));
    std::ofstream file{argv[2], std::ios::binary};
    for (std::int64_t height = 0; height <= network.tip()->height().value; ++height)
        file << chain::block_text(network.tip()->ancestor({height})->content);
    file.close();
    return file ? 0 : 1;
}
