// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contract/file_schema.hpp"
#include "workbench/session.hpp"

namespace workbench {

/// The names of the wallets that make random calls, and the ids of their organisations.
inline constexpr std::array<std::string_view, 3> kRandomWallets{"alice", "bob", "carol"};
inline constexpr std::array<std::string_view, 2> kRandomOrganisations{"alpha", "beta"};

/// SplitMix64 (Steele, Lea, Flood: Fast splittable pseudorandom number generators, 2014).
class Random {
  public:
    explicit Random(std::uint64_t seed) : state_{seed} {}
    /// Returns a number from 0 to n - 1.
    std::uint64_t below(std::uint64_t n) { return next() % n; }
    bool one_in(std::uint64_t n) { return below(n) == 0; }
    std::int64_t between(std::int64_t least, std::int64_t most);
    /// Requires: there is an item.
    const auto& pick(const auto& items) { return items.at(below(items.size())); }

  private:
    std::uint64_t next();

    std::uint64_t state_;
};

/// Makes arguments that match a schema, and that often name the records of a session.
class RandomValues {
  public:
    /// The arguments must outlive the object.
    RandomValues(Random& random, const Session& session) : random_{random}, session_{session} {}

    /// Returns plain arguments, or nothing if they are too large for a transaction.  Strings are
    /// often one of the `keys`.
    std::optional<base::Json> make_arguments(const base::Json& schema,
                                             std::vector<std::string> keys);

  private:
    base::Json make_value(const base::Json& schema);
    base::Json make_object(const base::Json& schema);
    base::Json make_file(const contract::FileLimits& limits);
    std::int64_t make_integer(std::int64_t least, std::int64_t most);
    std::int64_t make_length(std::int64_t least, std::int64_t most);
    std::string make_date();
    std::string make_decimal(int decimals);
    std::string make_string(const base::Json& schema);
    std::string make_text(std::int64_t least, std::int64_t most);
    std::string find_known_text();

    Random& random_;
    const Session& session_;
    std::vector<std::string> keys_;
    std::vector<std::string> seen_;
    std::int64_t parts_ = 0;  // values and characters of the current arguments
};

}  // namespace workbench
