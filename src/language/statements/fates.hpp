// SPDX-License-Identifier: Apache-2.0
// What has become of each private value (SPEC 15, Missing values).
//
// It derives from the entries of a trail what ledger::DigestIndex derives from the calls.  The
// entries of one record are enough, unless a value has moved to another record, or a reason belongs
// to several.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "registers/table.hpp"
#include "statements/entry.hpp"

namespace statements {

struct Fate {
    /// `withheld` means that nodes still have the value, so only a reader can lack it.
    enum class Kind : std::uint8_t { withheld, erased, expired };
    Kind kind = Kind::withheld;
    std::int64_t erasure = 0;  // the number of its entry
};
const char* name_fate(Fate::Kind kind);

/// For how long one version of a contract keeps the earlier values of a collection.
struct Retention {
    std::int64_t height = 0;  // of its registration
    std::int64_t seconds = 0;

    static Retention read(std::int64_t height, const registers::Table& table);
};

class Fates {
  public:
    /// `retentions` has the oldest first.
    explicit Fates(std::vector<Retention> retentions) : retentions_{std::move(retentions)} {}
    Fates(const Fates&) = delete;
    Fates(Fates&&) = default;
    Fates& operator=(const Fates&) = delete;
    Fates& operator=(Fates&&) = default;
    ~Fates() = default;

    /// Takes writes, deletions and erasures with rising numbers.  `follows_gap` says that entries
    /// of this record directly before it may have been left out.
    void add(const Entry& entry, bool follows_gap = false);
    /// Returns the fate of a digest in the entry with this key and number.  `now` is a block's
    /// time.
    [[nodiscard]] Fate explain(const std::string& key, std::int64_t number,
                               const DigestPlace& place, base::Time now) const;
    /// No value that this entry replaces, and none of its reasons, expires before this time.
    [[nodiscard]] base::Time find_earliest_expiry(const Entry& entry) const;

  private:
    /// A reason, or a value for as long as one record has it without a break.
    struct Value {
        std::string member = {};     // that had it last
        std::int64_t since = 0;      // a height
        std::string gained_in = {};  // the id of a transaction
        std::string lost_in = {};    // the id of a transaction
        std::optional<base::Time> expiry = {};
        std::int64_t erasure = 0;
        bool outlasts_move = false;  // its period is longer than the one at its loss
    };
    struct History {
        /// By digest, and by the number of the entry that has brought it.
        std::map<std::pair<std::string, std::int64_t>, Value> values;
        std::map<std::string, Value*> held;       // by digest
        std::multimap<std::string, Value*> kept;  // by member
        std::vector<Value*> reasons;              // since the last erasure
        std::string last_transaction;
    };

    void add_write(const Entry& entry, bool follows_gap, History& history);
    static void add_erasure(const Entry& entry, bool follows_gap, History& history);
    [[nodiscard]] static Fate explain_one(const Value& value, base::Time now);
    [[nodiscard]] std::int64_t find_period(std::int64_t first, std::int64_t last) const;
    [[nodiscard]] const Value* find_value(const std::string& key, std::int64_t number,
                                          const std::string& digest) const;

    std::vector<Retention> retentions_;
    std::map<std::string, History> histories_;  // by key
    // These three are by the id of a transaction, followed by a digest.
    std::map<std::string, const Value*> gained_;
    std::map<std::string, const Value*> lost_;
    std::map<std::string, Value> reasons_;
    std::map<std::int64_t, std::string> transactions_;  // by the numbers of entries with reasons
};

}  // namespace statements
