// SPDX-License-Identifier: Apache-2.0
#include "own_views/saved_view.hpp"

#include <utility>

#include "base/loose_json.hpp"

namespace own_views {

namespace loose = base::loose;
using base::Json;

namespace {

SavedFilter read_saved_filter(const Json& json) {
    SavedFilter filter{loose::text_or_empty(json, "member"), "in"};
    for (const char* op : {"ge", "le", "empty"})
        if (loose::text_or_empty(json, "op") == op) filter.op = op;
    for (const Json& value : loose::items_or_none(loose::member_or_null(json, "values")))
        if (value.string() != nullptr || value.integer() != nullptr || value.boolean() != nullptr)
            filter.values.push_back({value});
    return filter;
}

}  // namespace

std::optional<SavedView> SavedView::parse(const base::WalletId& wallet, const Json& json) {
    const auto text = [&](const char* member) { return loose::text_or_empty(json, member); };
    SavedView view{wallet,       text("id"),   text("collection"),
                   text("name"), text("base"), text("query")};
    for (const Json& filter : loose::items_or_none(loose::member_or_null(json, "filters")))
        view.filters.push_back(read_saved_filter(filter));
    // Any part that is missing, unknown or of a wrong type makes a difference.
    if (view.id.empty() || view.to_json() != json) return std::nullopt;
    return view;
}

Json SavedView::to_json() const {
    Json::Array written;
    for (const auto& filter : filters) {
        Json::Array values;
        values.reserve(filter.values.size());
        for (const auto& one : filter.values) values.push_back(one.value);
        written.push_back(Json::object(
            {{"member", filter.member}, {"op", filter.op}, {"values", std::move(values)}}));
    }
    return Json::object({{"base", base_view},
                         {"collection", collection},
                         {"filters", std::move(written)},
                         {"id", id},
                         {"name", name},
                         {"query", query}});
}

std::vector<FilterValue> SavedView::list_values() const {
    std::vector<FilterValue> all;
    for (const auto& filter : filters)
        all.insert(all.end(), filter.values.begin(), filter.values.end());
    return all;
}

}  // namespace own_views
