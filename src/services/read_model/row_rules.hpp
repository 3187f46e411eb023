// SPDX-License-Identifier: Apache-2.0
// Applies the `read` rights of one caller to many records.  Their conditions become filters, so a
// list under a rule uses the same indexes as a filtered one.  api::ReadRights decides.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "api/rights/read_rights.hpp"
#include "read_model/linked/path_selector.hpp"
#include "read_model/selection.hpp"

namespace read_model {

/// Serves one query.  Its functions throw SortKeysMissing and PrivateTermsMissing.
class RowRules {
  public:
    /// Requires: the rights are partial, and the collection has no rules yet.
    RowRules(Collection collection, const api::ReadRights& rights, PathSelector paths);

    /// Returns false if a rule has no condition.
    [[nodiscard]] bool leaves_out_rows() const;
    /// Returns a filter that selects the same records, if one public column decides.
    [[nodiscard]] std::optional<SortKeyFilter> join_filters() const;
    /// Returns at least the number of matches, and less than the count of any private filter.
    [[nodiscard]] std::int64_t estimate_count();
    /// Returns those of the selected records, or of all, that the condition of a rule matches.
    /// Afterwards, no condition opens a record that was not selected.
    RecordIds select(const std::optional<RecordIds>& selected);

    /// Whether the caller may use the sort keys of this member.
    bool shows(std::int64_t record, const PrivateTerms& terms, const std::string& member);
    bool shows_all(std::int64_t record, const PrivateTerms& terms) {
        return decide(record, terms).shows_all;
    }
    /// Whether the words of a column that the caller may read contain the text.  Requires: the
    /// words of the record do.
    bool shows_text(std::int64_t record, const PrivateTerms& terms, std::string_view text);

  private:
    struct Rule {
        std::vector<SortKeyFilter> filters;
        bool is_private = false;        // a filter needs private values
        bool is_indexed = true;         // otherwise no record passes
        std::vector<bool> passed = {};  // by the number of the record
        bool has_paths = false;
        std::optional<RecordIds> by_paths = {};  // the result of `select_by_paths`

        [[nodiscard]] bool has_condition() const { return has_paths || !filters.empty(); }
    };
    /// Returns nullopt if the rule has none.
    const std::optional<RecordIds>& select_by_paths(std::size_t number);
    /// What the caller may read of each record that has these facts and passes these rules.
    struct Decision {
        const api::RecordFacts* facts = nullptr;
        api::RuleSet passed = {};
        std::vector<bool> shown = {};  // by the number of the column
        bool shows_all = false;
    };
    const Decision& decide(std::int64_t record, const PrivateTerms& terms);

    Collection collection_;  // with the rights of the node
    std::int64_t first_record_ = collection_.first_record();
    const api::ReadRights& rights_;
    PathSelector paths_;
    std::vector<Rule> rules_;  // in the order of `rights_`
    bool has_selected_ = false;
    std::unordered_multimap<const api::RecordFacts*, Decision> decisions_;
    const Decision* last_decision_ = nullptr;
    std::string last_member_;  // a scan asks about the same member for each record
    std::optional<std::size_t> last_column_;
};

}  // namespace read_model
