// SPDX-License-Identifier: Apache-2.0
#include "vouchers/voucher_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "chain/test_network.hpp"
#include "disk/memory_disk.hpp"

namespace vouchers {

TEST(VoucherPlaces, each_outsider_gets_one_before_any_gets_two_and_the_earliest_comes_first) {
    const chain::TestNetwork net;
    const auto& tip = *net.chain->tip();
    disk::MemoryDisk disk;
    {
        VoucherFile file{disk};
        const auto add = [&](const std::string& unit, int time, const char* issuer,
                             const Supplier& from) {
            file.add({{{0}, tip.id_at({0})}, unit, unit, {time}, base::Json::object(), issuer},
                     from);
        };
        for (int unit = 0; unit < 20; ++unit) {
            add("a" + std::to_string(unit), 100 - unit, unit % 2 == 0 ? "A1" : "A2",
                {true, "url a"});
            add("c" + std::to_string(unit), 100 + unit, "C", {false, "member"});
        }
        add("b", 500, "B", {true, "url b"});
        add("d", 500, "D", {false, "member"});
    }
    std::vector<std::string> names;
    for (const auto& voucher : VoucherFile{disk}.find(tip, {0})) names.push_back(voucher.by);
    EXPECT_THAT(names,
                testing::ElementsAre("a19", "b", "c0", "d", "a18", "c1", "a17", "c2", "a16", "c3"));
}

}  // namespace vouchers
