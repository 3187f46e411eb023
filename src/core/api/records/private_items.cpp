// SPDX-License-Identifier: Apache-2.0
#include "api/records/private_items.hpp"

#include <optional>
#include <utility>

#include "contract/disclosure.hpp"

namespace api {

using base::Json;

Json PrivateItem::to_json() && {
    if (has_value()) {
        auto value = contract::parse_disclosed_value(disclosure).value();
        details.set("disclosure", std::move(disclosure));
        details.set("value", std::move(value));
    }
    return std::move(details);
}

void PrivateItems::add(std::string digest, PrivateItem item) {
    auto& [name, added] = items_.emplace_back(std::move(digest), std::move(item));
    const auto [known, is_new] = by_digest_.try_emplace(name, &added);
    if (is_new) return;
    if (added.has_value()) *known->second = std::move(added);
    items_.pop_back();
}

void PrivateItems::add_all(PrivateItems others) {
    if (items_.empty()) std::swap(*this, others);
    for (auto& [digest, item] : others.items_) add(digest, std::move(item));
}

const PrivateItem* PrivateItems::find(std::string_view digest) const {
    const auto found = by_digest_.find(digest);
    return found == by_digest_.end() ? nullptr : found->second;
}

bool PrivateItems::has_value(std::string_view digest) const {
    const auto* item = find(digest);
    return item != nullptr && item->has_value();
}

Json PrivateItems::reveal(const Json& record) const {
    return contract::reveal(record, [this](const std::string& digest) -> std::optional<Json> {
        if (!has_value(digest)) return std::nullopt;
        return contract::parse_disclosed_value(find(digest)->disclosure).value();
    });
}

void PrivateItems::write(Json& answer, bool is_compact) && {
    Json::Object whole;
    Json::Array compact;
    is_compact ? compact.reserve(items_.size()) : whole.reserve(items_.size());
    for (auto& [digest, item] : items_) {
        if (is_compact && item.details.members()->empty())
            compact.emplace_back(std::move(digest) + '~' + item.disclosure);
        else
            whole.push_back({std::move(digest), std::move(item).to_json()});
    }
    answer.set("private", Json::object_of(std::move(whole)).value());
    if (is_compact) answer.set("disclosures", std::move(compact));
}

}  // namespace api
