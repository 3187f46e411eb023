// SPDX-License-Identifier: Apache-2.0
// A view that a person has saved with filters of private columns.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "ledger/state.hpp"
#include "registers/condition.hpp"

namespace own_views {

/// Where the value of a filter came from; see originals.hpp.
struct Original {
    std::optional<base::ValueId> id = {};  // nullopt if the value has no original
    ledger::RecordKey record = {};         // empty in a file of an earlier release
    bool operator==(const Original&) const = default;
};

struct FilterValue {
    std::size_t filter = 0;  // in SavedView::filters
    base::Json value;
    Original original = {};
};

struct SavedView {
    base::WalletId owner;
    std::string id;
    std::string collection;
    std::string name;
    // Only the web application interprets these two.
    std::string base_view;
    std::string query;
    /// Each has the operator in, ge, le or empty, and a list as its value.
    registers::Conditions filters = {};
    std::vector<Original> originals = {};  // one for each item of these lists

    /// Reads the schema `OwnView` of the API.
    static std::optional<SavedView> parse(const base::WalletId& wallet, const base::Json& json);
    [[nodiscard]] base::Json to_json() const;
    /// Returns the values of all filters, in their order.
    [[nodiscard]] std::vector<FilterValue> list_values() const;
    /// Replaces the values of all filters, in the same order.  It leaves out those that are null,
    /// and then also forgets the name of the view.
    void set_values(const std::vector<FilterValue>& values);
    bool operator==(const SavedView&) const = default;
};

using SavedViews = std::vector<SavedView>;

}  // namespace own_views
