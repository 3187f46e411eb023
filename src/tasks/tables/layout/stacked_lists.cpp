// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/stacked_lists.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <vector>

#include "tables/layout/table_selection.hpp"
#include "tables/remark.hpp"
#include "text/spellings.hpp"

namespace tables {

namespace {

constexpr std::string_view kTitleHeading = "List";

struct RepeatedList {
    std::string title;
    std::vector<std::size_t> columns;
    std::span<const sheets::Row> rows;
};

/// Returns the number of headings of one list.
std::size_t find_period(const std::vector<std::string>& names) {
    for (std::size_t period = 2; period * 2 <= names.size(); ++period)
        if (names.size() % period == 0 && names[0] != names[1] &&
            std::equal(names.begin() + static_cast<std::ptrdiff_t>(period), names.end(),
                       names.begin()))
            return period;
    return names.size();
}

class ListFinder {
  public:
    ListFinder(const sheets::Rows& rows, int header_row) : area_{rows, kWholeSheet} {
        const auto header = std::ranges::find(area_.rows, header_row, &sheets::Row::number);
        if (header == area_.rows.end()) return;
        columns_ = area_.grid().list_filled(*header);
        const auto names = read_names(*header);
        period_ = find_period(names);
        for (auto row = header; row != area_.rows.end(); ++row)
            if ((*row)[columns_[0]].shown == (*header)[columns_[0]].shown &&
                read_names(*row) == names)
                headers_.push_back(static_cast<std::size_t>(row - area_.rows.begin()));
    }

    /// The result is valid as long as the object.
    [[nodiscard]] std::vector<RepeatedList> list() const {
        std::vector<RepeatedList> lists;
        for (std::size_t at = 0; at < headers_.size() && period_ > 1; ++at) {
            const auto header = headers_[at];
            const auto end = at + 1 == headers_.size()
                                 ? area_.rows.size()
                                 : headers_[at + 1] - (has_titles(headers_[at + 1]) ? 1 : 0);
            for (std::size_t first = 0; first < columns_.size(); first += period_) {
                const auto own = std::span{columns_}.subspan(first, period_);
                // Without a title, it continues the list above it.
                const auto above = lists.size() - (columns_.size() / period_);
                lists.push_back({has_titles(header) ? read_title(header, own)
                                 : at > 0           ? lists[above].title
                                                    : "",
                                 {own.begin(), own.end()},
                                 std::span{area_.rows}.subspan(header + 1, end - header - 1)});
            }
        }
        const auto has_first_title = [&](const auto& one) { return one.title == lists[0].title; };
        if (period_ == columns_.size() && std::ranges::all_of(lists, has_first_title)) return {};
        if (!lists.empty() && !has_only_these_lists()) return {};
        return lists;
    }

    [[nodiscard]] sheets::Row header() const { return area_.rows[headers_.front()]; }

  private:
    [[nodiscard]] std::vector<std::string> read_names(sheets::Row row) const {
        std::vector<std::string> names;
        names.reserve(columns_.size());
        for (const auto column : columns_) names.push_back(text::fold_name(row[column].shown));
        return names;
    }

    /// Otherwise one table would lose records, or have cells under a wrong heading.
    [[nodiscard]] bool has_only_these_lists() const {
        const auto names = read_names(header());
        for (std::size_t at = 0; at < area_.rows.size(); ++at) {
            const auto filled = area_.grid().list_filled(area_.rows[at]);
            if (std::ranges::contains(headers_, at)) continue;
            if (at < headers_.front()) {
                if (filled.size() > 1 && (at + 1 < headers_.front() || !has_titles(at + 1)))
                    return false;
                continue;
            }
            const auto is_name = [&names](const std::string& one) {
                return std::ranges::contains(names, one);
            };
            if (!std::ranges::includes(columns_, filled) ||
                std::ranges::count_if(read_names(area_.rows[at]), is_name) > 1)
                return false;
        }
        return true;
    }

    /// Returns an empty text if the row above has several texts there.  A merged cell has one.
    [[nodiscard]] std::string read_title(std::size_t header,
                                         std::span<const std::size_t> columns) const {
        std::string_view title;
        for (const auto column : columns) {
            const auto shown = area_.rows[header - 1][column].shown;
            if (!title.empty() && !shown.empty() && shown != title) return {};
            if (!shown.empty()) title = shown;
        }
        return std::string{title};
    }

    [[nodiscard]] bool has_titles(std::size_t header) const {
        if (header == 0 || std::ranges::contains(headers_, header - 1)) return false;
        for (std::size_t first = 0; first < columns_.size(); first += period_)
            if (read_title(header, std::span{columns_}.subspan(first, period_)).empty())
                return false;
        return true;
    }

    Area area_;
    std::vector<std::size_t> columns_;  // that have a heading
    std::size_t period_ = 0;
    std::vector<std::size_t> headers_;  // indexes of rows
};

}  // namespace

std::size_t count_repeated_lists(const sheets::Rows& rows, int header_row) {
    return std::max<std::size_t>(ListFinder{rows, header_row}.list().size(), 1);
}

std::optional<StackedName> StackedName::parse(const std::string& name) {
    const auto mark = name.rfind(kStackMark);
    if (mark == std::string::npos) return std::nullopt;
    return StackedName{name.substr(0, mark),
                       parse_header_row(name.substr(mark + kStackMark.size()))};
}

std::string StackedName::write() const {
    return fmt::format("{}{}{}", sheet, kStackMark, header_row);
}

void stack_lists(sheets::Sheet& sheet, int header_row) try {
    const ListFinder finder{sheet.rows, header_row};
    const auto lists = finder.list();
    if (lists.empty())
        throw ImportError{
            {"bad_choice",
             fmt::format("The sheet does not consist of lists with the headings of row {}.",
                         header_row),
             base::Json::object({{"option", "sheet"}, {"value", sheet.name}})}};
    const bool has_titles =
        std::ranges::any_of(lists, [](const RepeatedList& one) { return !one.title.empty(); });
    sheets::Sheet stacked;
    int number = 0;
    const auto add_row = [&](sheets::Row row, const RepeatedList& list, std::string_view title) {
        if (std::ranges::all_of(list.columns, [row](auto at) { return row[at].shown.empty(); }))
            return;
        ++number;
        for (std::size_t next = 0; const auto column : list.columns)
            stacked.rows.add_cell(number, next++, row[column]);
        if (has_titles) stacked.rows.add_cell(number, list.columns.size(), {title, title});
        stacked.rows.end_row(number, list.columns.size() + (has_titles ? 1 : 0), row.is_hidden());
    };
    add_row(finder.header(), lists.front(), kTitleHeading);
    for (const auto& list : lists)
        for (const auto row : list.rows) add_row(row, list, list.title);
    stacked.format = sheet.format;
    stacked.separator = sheet.separator;
    stacked.encoding = sheet.encoding;
    stacked.name = StackedName{sheet.name, header_row}.write();
    sheet = std::move(stacked);
} catch (const sheets::Refusal& refusal) {
    refuse_unreadable(refusal);
}

}  // namespace tables
