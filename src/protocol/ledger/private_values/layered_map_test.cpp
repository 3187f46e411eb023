// SPDX-License-Identifier: Apache-2.0
#include "ledger/private_values/layered_map.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>

namespace ledger {

TEST(LayeredMap, answers_like_a_map_in_each_version_also_for_keys_with_one_prefix) {
    std::mt19937 random{1};
    const auto choose_key = [&] {
        auto key = base::sha256(std::to_string(random() % 500));
        if (key.back() % 4 == 0) std::fill_n(key.begin(), 16, key.front() % 2 == 0 ? 0 : 0xff);
        return key;
    };
    std::vector<std::pair<LayeredMap, std::map<base::Hash, std::string>>> versions(1);
    for (int step = 0; step < 100; ++step) {
        auto [map, model] = versions.back();
        const auto added =
            std::make_shared<LayeredMap::Entries>(random() % (step % 9 == 0 ? 90 : 4));
        for (auto& [key, text] : *added) {
            key = choose_key();
            model[key] = text = std::to_string(random());
        }
        versions.emplace_back(map.with(added), std::move(model));
    }
    for (auto& [map, model] : versions) {
        LayeredMap::Entries all;
        map.for_each([&](const auto& key, const auto& text) { all.emplace_back(key, text); });
        ASSERT_TRUE(all == LayeredMap::Entries(model.begin(), model.end()));
        const auto is_same = [end = model.end()](const LayeredMap::Entry* entry, auto expected) {
            return expected == end ? !entry : entry && entry->second == expected->second;
        };
        for (int i = 0; i < 20; ++i) {
            const auto key = choose_key();
            ASSERT_TRUE(is_same(map.lower_bound(key), model.lower_bound(key)));
            ASSERT_TRUE(is_same(map.upper_bound(key), model.upper_bound(key)));
            ASSERT_EQ(map.find(key) ? *map.find(key) : "", model.contains(key) ? model[key] : "");
        }
    }
}

}  // namespace ledger
