// SPDX-License-Identifier: Apache-2.0
// What the user has decided about a proposal.  An empty value leaves the decision to the cells.
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "design/retiring/retired_names.hpp"
#include "lang/utc_offset.hpp"

namespace design {

struct ColumnChoices {
    std::string label = {};
    std::string type = {};  // one of `ProposedColumn::types`; another one is ignored
    std::optional<bool> is_public = {};
    std::optional<bool> is_optional = {};
    bool is_key = false;  // if no column of the sheet is, the key is proposed
    bool is_left_out = false;
    std::size_t decimals = 0;  // the nearest number that keeps all values is taken
};

struct SheetChoices {
    std::string label = {};
    std::optional<bool> is_left_out = {};
    int header_row = 0;
    std::string date_order = {};
    std::string decimal_mark = {};
    std::map<std::size_t, ColumnChoices> columns = {};  // by index
    std::optional<bool> has_number = {};                // the key is a running number
    std::string role = {};   // that may write, instead of that of the register
    std::string range = {};  // such as A1:D40
    bool lacks_header = false;
    std::set<int> kept_rows = {};      // they are records, even if they are odd
    std::set<int> omitted_rows = {};   // they are none, even if they look so
    bool joins_siblings = false;       // it becomes one table with the sheets that have its columns
    std::set<int> new_tables = {};     // each of these rows begins a further table
    std::set<int> headings = {};       // their texts become a column
    std::set<int> unfolded_rows = {};  // see tables/layout/sheet_picture.hpp
    std::optional<bool> stacks_lists = {};  // see tables/layout/stacked_lists.hpp

    [[nodiscard]] ColumnChoices of(std::size_t column) const {
        const auto found = columns.find(column);
        return found == columns.end() ? ColumnChoices{} : found->second;
    }
};

/// It may erase unless the user names another role, because the clerk must not end a history.
inline constexpr const char* kDefaultEraseRole = "admin";

struct SignOffChoices {
    std::string meaning = {};
    std::string role = "reviewer";
    bool excludes_authors = false;
    bool locks = false;
};

/// They apply to all sheets.
struct AuditChoices {
    /// The page, the API and the command all get this default unless the user declines it.
    bool keeps_history = true;
    std::int64_t years = 0;  // 0: until the values are erased
    std::string erase_role = kDefaultEraseRole;
    bool needs_reasons = false;
    std::optional<SignOffChoices> sign_off = {};
    bool has_erase_right = false;  // `erase_role` also applies without a history
};

/// What the user has stated.  For the rest, a table that is added to a register follows that.
struct StatedChoices {
    bool role = false;
    bool history = false;
    bool erase_role = false;
    bool reasons = false;
};

struct Choices {
    std::string title = {};      // of the register, from which the contract gets its name
    std::string role = "clerk";  // that may write
    std::string encoding = {};
    std::map<std::string, SheetChoices> sheets = {};  // by name, which is empty for CSV
    SheetChoices other_sheets = {};
    lang::UtcOffset utc_offset = {};  // of the user
    AuditChoices audit = {};
    std::string number_label = "No.";  // of a running number
    /// The user sees each list of choices and confirms it, so private columns can get one too.
    bool takes_drop_downs = false;
    std::string add_to = {};  // a contract of the register that gets the sheets
    StatedChoices stated = {};
    RetiredNames retired = {};
    std::string time_zone = {};  // of the user, such as Europe/Berlin
    /// Only a dense series becomes a key without a question, and the contract continues it.
    /// Each other id raises a question.  So it is no default: without a user, the headers decide.
    bool finds_keys_by_values = false;
    /// The user sees a picture of each sheet, so rows after the end of a table stay if they fit.
    bool keeps_doubtful_rows = false;
    bool wants_pictures = false;
    std::string heading_label = {};  // of the column that headings become

    [[nodiscard]] const SheetChoices& of(const std::string& sheet) const {
        const auto found = sheets.find(sheet);
        return found == sheets.end() ? other_sheets : found->second;
    }
};

}  // namespace design
