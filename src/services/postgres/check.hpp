// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base_format.hpp"
#include "postgres/schema.hpp"

namespace postgres {

/// Computes the two roots of a state (SPEC section 3, State roots) from records in any order.  It
/// needs 64 bytes for each record.
class RootBuilder {
  public:
    void add(std::string_view collection, std::string_view key, std::string_view text);
    [[nodiscard]] std::int64_t count() const;
    /// Both return nullopt if a record was added twice.
    [[nodiscard]] std::optional<base::Hash> state_root();
    [[nodiscard]] std::optional<base::Hash> ledger_root();

  private:
    std::vector<ledger::StoredLeaf> of_contracts_;
    std::vector<ledger::StoredLeaf> of_protocol_;
};

/// One snapshot of a database that may lie.  It proves nothing until the caller has compared the
/// roots with a block from another source.
class Snapshot {
  public:
    /// Begins a transaction that only reads, so it also works on a replica.
    explicit Snapshot(Connection& database);

    [[nodiscard]] const Cursor& cursor() const { return cursor_; }
    RootBuilder read_records();

    struct Difference {
        std::string record;  // COLLECTION/KEY
        std::string kind;    // `changed`, `missing` or `added`
    };
    /// Returns up to 20 rows of `records` that differ from their last version.  This is only a
    /// hint, because `versions` can be wrong too.
    std::vector<Difference> find_differences();

  private:
    Connection& database_;
    Cursor cursor_;
};

}  // namespace postgres
