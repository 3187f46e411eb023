// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "sim/random.hpp"

namespace lives {

/// Random choices without a state: each depends only on the seed and on its topic.  So the order of
/// the calls does not matter, and a step keeps its choices when the shrinker removes another one.
class Dice {
  public:
    explicit Dice(std::uint64_t seed) : seed_{sim::Random{seed}.next()} {}

    /// Returns independent dice for a topic.
    [[nodiscard]] Dice about(std::string_view topic) const {
        Dice dice = *this;
        for (const char letter : topic)
            dice = Dice{dice.seed_ ^ static_cast<unsigned char>(letter)};
        return dice;
    }
    [[nodiscard]] int between(std::string_view topic, int from, int to) const {
        return static_cast<int>(sim::Random{about(topic).seed_}.between(from, to));
    }
    [[nodiscard]] bool chance(std::string_view topic, int percent) const {
        return between(topic, 1, 100) <= percent;
    }
    /// Chooses by name, so the choice stays if other items go.  Requires: there is an item.
    template <class Item, class Name = std::identity>
    [[nodiscard]] Item pick(std::string_view topic, const std::vector<Item>& items,
                            Name name = {}) const {
        return *std::ranges::min_element(items, {}, [&](const Item& item) {
            return about(topic).about(std::invoke(name, item)).seed_;
        });
    }
    /// Each item has a `weight`.
    template <class Items>
    [[nodiscard]] const auto& pick_by_weight(std::string_view topic, const Items& items) const {
        int sum = 0;
        for (const auto& item : items) sum += item.weight;
        int rest = between(topic, 1, sum);
        auto item = items.begin();
        for (; rest > item->weight; ++item) rest -= item->weight;
        return *item;
    }

  private:
    std::uint64_t seed_;
};

}  // namespace lives
