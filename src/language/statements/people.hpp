// SPDX-License-Identifier: Apache-2.0
// The wallets that a statement shows, with the names that they have had.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "statements/entry.hpp"
#include "statements/trail.hpp"

namespace statements {

struct Person {
    std::string name;
    std::string organisation;
    std::int64_t since = 0;  // a height
};

class People {
  public:
    /// Refuses a wallet of which only some entries are shown.
    explicit People(const Trail& wallets);

    /// Returns the wallet as it was after this block, or null if it is not shown.
    [[nodiscard]] const Person* find(const std::string& id, std::int64_t height) const;
    /// Returns true if a node has signed the transactions of the wallet in this block.
    [[nodiscard]] bool was_key_held(const std::string& id, std::int64_t height) const;
    void check_authors(const Trail& trail, const Entry& entry) const;

  private:
    std::map<std::string, std::vector<Person>> versions_;  // by id; empty if it is withheld
    std::map<std::string, base::Height> held_until_;       // by id
};

}  // namespace statements
