// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tables {

/// How the user wants a file to be read.  An empty value leaves the decision to the file.
struct ImportChoices {
    std::string sheet = {};
    std::string encoding = {};
    std::string date_order = {};    // dmy, mdy or ymd
    std::string decimal_mark = {};  // point or comma
    int header_row = 0;
    /// A COLUMN is the name of a column, or `#N` for column N, from 1.
    std::vector<std::string> maps = {};   // COLUMN=FIELD, or COLUMN= to ignore it
    std::vector<std::string> joins = {};  // COLUMN+COLUMN=FIELD
    /// Texts that replace cells, by the number of the row and the index of the column.
    std::map<std::pair<int, std::size_t>, std::string> edits = {};
    std::set<int> left_out = {};  // numbers of rows
    /// The zone of times that name none, as zones::find takes it.
    std::string time_zone = {};
    std::string own_time_zone = {};  // of the user; it is proposed if `time_zone` is empty
    /// The cells of the table, such as A1:D40.  Its first row is the header, unless `header_row`
    /// names another.  All rows below the header are then records, whatever they look like.
    std::string range = {};
    std::string omitted_rows = {};  // such as 2,8-10; unlike `left_out`, they are not read at all
    bool lacks_header = false;      // the columns are then called `Column 1` and so on
    std::vector<std::string> rounded = {};  // fields whose numbers may have too many decimals
    /// Fields in which an error value, or a word in place of a number or a date, counts as empty.
    std::vector<std::string> emptied = {};
    /// FIELD=COLUMN: the cells of a reference are values of this unique column, or with `key` keys.
    std::vector<std::string> find_by = {};
    std::string kept_rows = {};  // they are records, even if they look like totals or notes
    std::string headings = {};   // rows whose texts become a column of the records below them
    /// If it is set, the import draws its sheet: see layout/sheet_picture.hpp.
    std::optional<std::set<int>> unfolded_rows = {};
};

}  // namespace tables
