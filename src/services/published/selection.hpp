// SPDX-License-Identifier: Apache-2.0
// What a reader asks of an extract.  Words, filters and the order mean the same as in lists.
#pragma once
#include <cstdint>
#include <expected>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "api/records/list_parameters.hpp"
#include "published/extract.hpp"

namespace published {

enum class Format : std::uint8_t { html, csv, json };

struct Selection {
    std::optional<Format> format = {};
    std::string language = {};
    std::string search = {};
    std::string sort = {};  // COLUMN, -COLUMN, or empty for the order of the view
    registers::Conditions filters = {};
    std::int64_t page = 1;
    std::int64_t limit = 50;
    api::ListParameters::Pairs parameters = {};   // for the links of the page
    std::vector<std::string> foreign_names = {};  // of unknown parameters, not decoded
    std::optional<api::Response> mistake = {};

    static Selection parse(std::string_view query);
};

/// The rows that match, in their order.  It is valid as long as the extract.
struct Matches {
    std::vector<const Row*> rows = {};
    std::string sort = {};
    std::int64_t pages = 1;

    /// A page after the last one is empty.
    [[nodiscard]] std::span<const Row* const> cut_page(const Selection& selection) const;
};

/// The error names only published columns.
std::expected<Matches, std::string> find_matches(const Extract& extract, const Selection& selection,
                                                 const std::string& default_sort);

}  // namespace published
