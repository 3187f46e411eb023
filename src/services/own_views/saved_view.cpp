// SPDX-License-Identifier: Apache-2.0
#include "own_views/saved_view.hpp"

#include <utility>

#include "base/loose_json.hpp"

namespace own_views {

namespace loose = base::loose;
using base::Json;

namespace {

registers::Condition read_saved_filter(const Json& json) {
    using enum registers::Operator;
    const auto op = registers::parse_operator(loose::text_or_empty(json, "op"));
    auto values = loose::items_or_none(loose::member_or_null(json, "values"));
    std::erase_if(values, [](const Json& one) {
        return one.string() == nullptr && one.integer() == nullptr && one.boolean() == nullptr;
    });
    return {loose::text_or_empty(json, "member"), op == ge || op == le || op == empty ? op : in,
            Json(std::move(values))};
}

}  // namespace

std::optional<SavedView> SavedView::parse(const base::WalletId& wallet, const Json& json) {
    const auto text = [&](const char* member) { return loose::text_or_empty(json, member); };
    SavedView view{wallet,       text("id"),   text("collection"),
                   text("name"), text("base"), text("query")};
    for (const Json& filter : loose::items_or_none(loose::member_or_null(json, "filters"))) {
        const auto& values = view.filters.emplace_back(read_saved_filter(filter)).value;
        view.originals.resize(view.originals.size() + values.array()->size());
    }
    // Any part that is missing, unknown or of a wrong type makes a difference.
    if (view.id.empty() || view.to_json() != json) return std::nullopt;
    return view;
}

Json SavedView::to_json() const {
    Json::Array written;
    written.reserve(filters.size());
    for (const auto& filter : filters)
        written.push_back(Json::object({{"member", filter.column},
                                        {"op", registers::name_operator(filter.op)},
                                        {"values", filter.value}}));
    return Json::object({{"base", base_view},
                         {"collection", collection},
                         {"filters", std::move(written)},
                         {"id", id},
                         {"name", name},
                         {"query", query}});
}

std::vector<FilterValue> SavedView::list_values() const {
    std::vector<FilterValue> all;
    for (std::size_t filter = 0; filter < filters.size(); ++filter)
        for (const Json& value : loose::items_or_none(filters[filter].value))
            all.push_back({filter, value, originals.at(all.size())});
    return all;
}

void SavedView::set_values(const std::vector<FilterValue>& values) {
    originals.clear();
    for (auto& filter : filters) filter.value = Json::Array{};
    for (const auto& [filter, value, original] : values) {
        if (value.is_null()) {
            name.clear();
            continue;
        }
        filters.at(filter).value.array()->push_back(value);
        originals.push_back(original);
    }
}

}  // namespace own_views
