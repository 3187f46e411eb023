// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/sheet_extras.hpp"

#include <fmt/format.h>

#include <string>
#include <utility>

#include "sheets/references.hpp"

namespace tables {

namespace {

/// Returns the code of the note, and its subject.
std::pair<const char*, const char*> name_extra(sheets::Extra kind) {
    switch (kind) {
        case sheets::Extra::comment: return {"left_comments", "Comments"};
        case sheets::Extra::link: return {"left_links", "The addresses of links"};
        case sheets::Extra::drawing: return {"left_drawings", "Pictures and charts"};
        case sheets::Extra::validation: return {"left_validations", "Validation rules"};
        case sheets::Extra::conditional_format: return {"left_formats", "Conditional formats"};
    }
    std::unreachable();
}

/// Returns a text such as `2 (B3, C7)`.
std::string write_extra_places(const sheets::ExtraPlaces& places) {
    if (places.first.empty()) return std::to_string(places.count);
    std::vector<std::string> cells;
    cells.reserve(places.first.size() + 1);
    for (const auto& range : places.first)
        cells.push_back(sheets::write_address(range.first_row, range.first_column));
    if (places.count > std::ssize(cells)) cells.emplace_back("…");
    return fmt::format("{} ({})", places.count, fmt::join(cells, ", "));
}

}  // namespace

std::vector<RowNote> describe_extras(const sheets::Sheet& sheet, int header_row,
                                     std::initializer_list<sheets::Extra> kinds) {
    std::vector<RowNote> notes;
    for (const auto kind : kinds) {
        const auto found = sheet.extras.find(kind);
        if (found == sheet.extras.end()) continue;
        const auto [code, subject] = name_extra(kind);
        const auto places = write_extra_places(found->second);
        notes.push_back({header_row,
                         {code, fmt::format("{} are left behind: {}.", subject, places),
                          base::Json::object({{"places", places}})}});
    }
    return notes;
}

}  // namespace tables
