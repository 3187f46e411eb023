// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "published/selection.hpp"
#include "text/time_zones.hpp"

namespace published {

/// The matches of one request, with the labels of its language.  The references must outlive it.
class Listing {
  public:
    struct Column {
        std::string name;
        std::string label = {};
        const registers::ValueType* kind = nullptr;
        std::vector<registers::Choice> choices = {};
        bool has_pictures = false;
        std::string csv_header = {};  // programs rely on it, so it has the label of each step
    };

    Listing(const Publication& publication, const Extract& extract, const Selection& selection,
            const Matches& matches);

    [[nodiscard]] const std::string& title() const { return title_; }
    [[nodiscard]] const std::vector<Column>& columns() const { return columns_; }
    [[nodiscard]] const Selection& selection() const { return selection_; }
    [[nodiscard]] const Matches& matches() const { return matches_; }
    /// Returns the texts that people read.
    [[nodiscard]] std::vector<std::string> write_cells(const Row& row) const;

    /// It has all pages.
    [[nodiscard]] std::string write_csv() const;
    /// Returns a PublishedPage of openapi/schemas.json.
    [[nodiscard]] base::Json describe() const;
    /// Returns its member `cells`.
    [[nodiscard]] base::Json::Array describe_cells() const;

  private:
    [[nodiscard]] std::string write_cell(const Column& column, const base::Json& value) const;
    /// Spells the dates and the decimals in the result of `write_cell` as the language does.
    [[nodiscard]] std::string localise(const Column& column, std::string cell) const;

    const Selection& selection_;
    const Matches& matches_;
    std::string title_;
    text::TimeZone zone_;  // empty unless the contract names one
    std::vector<Column> columns_;
};

}  // namespace published
