// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "wire/messages.hpp"

namespace private_data {

/// The keeper of a copy with its opener, or a depositor.
struct Party {
    base::WalletId wallet;
    wire::ReaderId opener = {};

    bool operator==(const Party&) const = default;
};

/// Numbers the few parties of a Store, so that an entry of its index need not repeat their ids.  A
/// number is used again when no item has it any more.
class Parties {
  public:
    /// Returns the party of each number.  Later changes do not affect this list.
    [[nodiscard]] const std::shared_ptr<const std::vector<Party>>& list() const { return list_; }
    /// Counts one more item with this party, and returns its number.
    std::size_t add_use(const Party& party);
    void remove_use(const Party& party) { --uses_.at(find(party)); }

    [[nodiscard]] base::Json to_json() const;
    [[nodiscard]] static Parties from_json(const base::Json& json);

  private:
    [[nodiscard]] std::size_t find(const Party& party) const;

    std::shared_ptr<const std::vector<Party>> list_ = std::make_shared<const std::vector<Party>>();
    std::vector<std::int64_t> uses_;
};

}  // namespace private_data
