// SPDX-License-Identifier: Apache-2.0
// Decides which private values of one collection a caller may read on this node.
//
// The role `reads_COLLECTION` opens values wherever they are.  Without it, the `read` rights of the
// contract open some columns of some records.  `ReadRights::opens` is the only function that
// decides this.  PrivateReader asks it for each value that leaves the node, and the read model for
// each cell that it searches, sorts, filters or adds up.  A published view is such a right, which
// anybody holds.
#pragma once
#include <bitset>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "api/records/queries.hpp"
#include "api/rights/record_origins.hpp"
#include "engine/view.hpp"
#include "registers/register.hpp"

namespace api {

inline constexpr std::size_t kReadRulesMax = 64;
/// Has a bit for each of ReadRights::rules.
using RuleSet = std::bitset<kReadRulesMax>;

/// A column of a record that a condition reaches through a reference.
struct ReachedColumn {
    std::string collection = {};
    std::shared_ptr<const TableRights> table = {};
    std::size_t number = 0;

    [[nodiscard]] const registers::Column& column() const {
        return table->description.columns.at(number);
    }
    [[nodiscard]] const std::string& name() const { return column().name; }
    [[nodiscard]] bool is_private() const { return column().has_private_part(); }
};

/// A comparison about another record.
struct PathFilter {
    std::string reference;             // in the record that the right opens
    std::vector<ReachedColumn> steps;  // all but the last are references
    registers::Condition filter;       // of the last one
};

/// The comparisons about one record, for this caller and this day.
struct RowConditions {
    registers::Conditions filters = {};
    std::vector<PathFilter> paths = {};
    std::vector<std::size_t> tested = {};  // the columns of the filters, and those that begin paths
};

/// It holds for the records to which a row refers that meets its conditions.  All are public.
struct SearchFilter : RowConditions {
    ReachedColumn reference = {};
};

/// A `read` right that the caller holds.
struct ReadRule : RowConditions {
    registers::ColumnRight right = {};
    std::vector<bool> covered = {};  // by the number of the column
    std::vector<SearchFilter> searches = {};
    bool is_restricted = false;  // its table or one of its paths has values of organisations

    /// Whether its condition is also about other records.
    [[nodiscard]] bool has_links() const { return !paths.empty() || !searches.empty(); }
};

/// Says why values stay closed.
struct ReadObstacle {
    std::string_view code;  // `why` in GET /v1/rights
    std::string detail;
};

/// For api.key, it returns the wallet of the node.
std::optional<ledger::Wallet> find_caller_wallet(const engine::View& view, const Caller& caller);
std::optional<ledger::Wallet> find_node_wallet(const engine::View& view);
/// Returns the collections in which the wallet has the role of a `read` right.
std::set<std::string> list_partly_readable(const ledger::State& state,
                                           const std::optional<ledger::Wallet>& wallet);

/// Serves one request.
class ReadRights {
  public:
    /// Without `queries`, no `read` right counts.  With `person`, the rights are those of that
    /// wallet, as far as the role `reads_COLLECTION` of the caller reaches.
    ReadRights(const engine::View& view, const Caller& caller, std::string collection,
               Queries* queries, const std::optional<base::WalletId>& person = {});
    /// The rights with which the node reads a published view.  Their one rule also opens the inputs
    /// of derived columns.  The caller must apply the conditions on those columns, show only the
    /// published ones, and check that the view is switched on.
    ReadRights(const engine::View& view, const registers::PublishedView& published,
               Queries& queries);

    /// Returns nullopt if the caller may read any values.
    [[nodiscard]] std::optional<ReadObstacle> find_obstacle() const;
    /// Whether the roles of the node and the caller open the values that are not restricted.
    [[nodiscard]] bool reads_common() const { return by_role_.common; }
    /// Whether they open the values of the node's organisation.  Staff of other organisations get
    /// no restricted values here, even those that they may read on their own nodes.
    [[nodiscard]] bool reads_own() const { return by_role_.own; }
    /// Whether they open this value.  It may have moved here from another collection.
    [[nodiscard]] bool role_opens(const ledger::PrivateValue& value) const;
    /// Whether a list should compute this derived column.  A published view needs only its own.
    [[nodiscard]] bool needs_derived(const std::string& column) const {
        return !published_derived_ || published_derived_->contains(column);
    }

    /// Whether the caller reads by `read` rights.  The following functions require this.
    [[nodiscard]] bool is_partial() const { return by_rules_.common || by_rules_.own; }
    [[nodiscard]] const std::vector<ReadRule>& rules() const { return rules_; }
    [[nodiscard]] const TableRights& columns() const { return columns_.value(); }
    /// Whether any rule covers the column.
    [[nodiscard]] bool may_open_column(const std::string& column) const;
    /// Says why the rules open no value of an organisation.
    [[nodiscard]] const std::optional<ReadObstacle>& own_obstacle() const { return own_obstacle_; }
    [[nodiscard]] bool node_may_read(const ledger::PrivateValue& value) const;
    /// Whether the rule may use the values that the record has in the columns of its conditions.
    /// Otherwise the record does not match, because the result would tell something about them.
    [[nodiscard]] bool may_test(const ReadRule& rule, const RecordFacts& record) const;
    /// The same for a record on one of its paths.  It is true for each public column unless the
    /// rule is restricted, or the cell is not converted.
    [[nodiscard]] bool may_follow(const ReadRule& rule, const ReachedColumn& column,
                                  const RecordFacts& record) const;
    /// Whether staff of the node's organisation have written these columns of the record.  For a
    /// restricted rule, only such a row meets a search.
    [[nodiscard]] bool are_set_by_insiders(const RecordOrigins& record,
                                           const std::vector<std::size_t>& tested) const;
    /// Whether the caller may read `values`, which are or were in this column of the record.
    /// `passed` has the rules whose filters and paths the present record passes.
    [[nodiscard]] bool opens(const RecordFacts& record, RuleSet passed, std::size_t column,
                             CellFacts values) const;
    /// Whether a published view has this record.  It never has those of other organisations.
    [[nodiscard]] bool publishes(const RecordOrigins& record, RuleSet passed) const;
    /// Whether staff of the node's organisation have written all that a published view tests or
    /// follows in this record.  Otherwise an outsider could choose whose values it shows.
    [[nodiscard]] bool is_chosen_by_insiders(const RecordOrigins& record) const;

  private:
    /// The kinds of values that something opens.
    struct Reach {
        bool common = false;
        bool own = false;
    };
    [[nodiscard]] Reach find_role_reach(const std::optional<ledger::Wallet>& wallet,
                                        const std::string& collection) const;
    /// Sets `columns_`, and returns their register.  Returns null if none counts.
    registers::SharedRegister read_columns(Queries& queries);
    void add_rule(const registers::ColumnRight& right, const registers::SharedRegister& owner);
    /// These return false or nullopt for a malformed condition.
    bool add_comparisons(const registers::Conditions& where, const TableRights& table,
                         const registers::SharedRegister& owner, RowConditions& conditions);
    std::optional<SearchFilter> read_search(const registers::Condition& search,
                                            const registers::SharedRegister& owner);
    std::optional<PathFilter> read_path(registers::Condition filter, const TableRights& table,
                                        const registers::SharedRegister& owner);
    std::optional<ReachedColumn> reach(const std::string& collection, const std::string& column,
                                       const registers::SharedRegister& owner);
    void read_rules(Queries& queries, Reach limit);
    [[nodiscard]] std::optional<ReadObstacle> find_staff_obstacle() const;
    [[nodiscard]] bool reaches(const ReadRule& rule, const RecordFacts& record,
                               CellFacts values) const;
    [[nodiscard]] bool is_insider(const std::string& wallet) const;
    [[nodiscard]] bool is_set_by_insider(const RecordFacts& record, std::size_t column) const;

    const engine::View& view_;
    std::string collection_;
    std::optional<ledger::Wallet> node_;
    std::optional<ledger::Wallet> viewer_;    // who gets the answer
    std::optional<ledger::Wallet> reader_;    // whose rights count
    bool is_preview_ = false;                 // these two differ
    std::optional<ledger::Wallet> departed_;  // see departure.hpp; it opens no search or filter
    Reach by_role_;
    Reach by_rules_;
    std::optional<TableRights> columns_;
    std::map<std::string, std::shared_ptr<const TableRights>> reached_;  // by collection
    std::vector<ReadRule> rules_;
    std::optional<ReadObstacle> own_obstacle_;
    std::optional<std::set<std::string>> published_derived_;
    mutable std::map<std::string, bool> insiders_;
};

}  // namespace api
