// SPDX-License-Identifier: Apache-2.0
// A record stores the name of a choice, but people see its label, and search for that.
#pragma once

#include <string>
#include <vector>

#include "read_model/selection.hpp"
#include "text/search.hpp"

namespace read_model {

class ChoiceSearch {
  public:
    explicit ChoiceSearch(const registers::Table& table);

    /// Returns the records with a choice that the caller may read, and of which a label in any
    /// language has the term.  Throws SortKeysMissing and PrivateTermsMissing.
    [[nodiscard]] RecordIds find(const Collection& collection, const text::SearchTerm& term,
                                 bool is_whole) const;

  private:
    struct Choice {
        std::string member;
        std::string value;
        std::string words;  // of one label, each between spaces
    };

    std::vector<Choice> choices_;
};

}  // namespace read_model
