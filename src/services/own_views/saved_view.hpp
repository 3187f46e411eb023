// SPDX-License-Identifier: Apache-2.0
// A view that a person has saved with filters of private columns.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "ledger/state.hpp"

namespace own_views {

struct FilterValue {
    base::Json value;
    std::optional<base::ValueId> original = {};  // see originals.hpp
    ledger::RecordKey record = {};  // of the original; empty in a file of an earlier release
    bool operator==(const FilterValue&) const = default;
};

struct SavedFilter {
    std::string member;
    std::string op;  // in, ge, le or empty
    std::vector<FilterValue> values = {};
    bool operator==(const SavedFilter&) const = default;
};

struct SavedView {
    base::WalletId owner;
    std::string id;
    std::string collection;
    std::string name;
    // Only the web application interprets these two.
    std::string base_view;
    std::string query;
    std::vector<SavedFilter> filters = {};

    /// Reads the schema `OwnView` of the API.
    static std::optional<SavedView> parse(const base::WalletId& wallet, const base::Json& json);
    [[nodiscard]] base::Json to_json() const;
    /// Returns the values of all filters, in their order.
    [[nodiscard]] std::vector<FilterValue> list_values() const;
    bool operator==(const SavedView&) const = default;
};

using SavedViews = std::vector<SavedView>;

}  // namespace own_views
