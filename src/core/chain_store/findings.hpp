// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "chain_store/chain_store.hpp"

namespace chain_store {

/// The damage that the parts of a store have found, and their repairs.  Any thread may call it.
class Findings {
  public:
    void add_damage(const Damage& damage) {
        const std::scoped_lock lock{mutex_};
        if (std::ranges::count(damage_, damage.path, &Damage::path) == 0) damage_.push_back(damage);
    }
    [[noreturn]] void throw_damage(const Damage& damage) {
        add_damage(damage);
        throw ledger::DamagedFile{"The file " + damage.path + " is damaged or missing."};
    }
    void remove_damage(const std::string& path) {
        const std::scoped_lock lock{mutex_};
        std::erase_if(damage_, [&](const Damage& damage) { return damage.path == path; });
    }
    [[nodiscard]] bool is_damaged(const std::string& path) const {
        const std::scoped_lock lock{mutex_};
        return std::ranges::count(damage_, path, &Damage::path) > 0;
    }
    [[nodiscard]] std::vector<Damage> damage() const {
        const std::scoped_lock lock{mutex_};
        return damage_;
    }

    void add_repair(Repair repair) {
        const std::scoped_lock lock{mutex_};
        if (repairs_.size() < kRepairsMax) repairs_.push_back(std::move(repair));
    }
    [[nodiscard]] std::vector<Repair> take_repairs() {
        const std::scoped_lock lock{mutex_};
        return std::exchange(repairs_, {});
    }

  private:
    static constexpr std::size_t kRepairsMax = 100;

    mutable std::mutex mutex_;
    std::vector<Damage> damage_;
    std::vector<Repair> repairs_;
};

}  // namespace chain_store
