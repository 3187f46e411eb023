// SPDX-License-Identifier: Apache-2.0
#include "api/records/private_items.hpp"

#include <optional>
#include <utility>

#include "contract/disclosure.hpp"

namespace api {

using base::Json;

namespace {

/// Allocates once.
std::string join_compact(const std::string& digest, const std::string& disclosure) {
    std::string text;
    text.reserve(digest.size() + 1 + disclosure.size());
    text.append(digest).append(1, '~').append(disclosure);
    return text;
}

}  // namespace

Json PrivateItem::to_json() && {
    if (has_value()) {
        auto value = contract::parse_disclosed_value(disclosure).value();
        details.set("disclosure", std::move(disclosure));
        details.set("value", std::move(value));
    }
    return std::move(details);
}

void PrivateItems::add(std::string digest, PrivateItem item) {
    Entry added{std::move(digest), std::move(item)};
    if (auto* known = items_.try_add(added); known != nullptr && added.item.has_value())
        known->item = std::move(added.item);
}

void PrivateItems::add_all(PrivateItems others) {
    if (items_.entries().empty()) std::swap(*this, others);
    for (auto& [digest, item] : others.items_.take_entries()) add(digest, std::move(item));
}

const PrivateItem* PrivateItems::find(std::string_view digest) const {
    const auto* found = items_.find(digest);
    return found == nullptr ? nullptr : &found->item;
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
    auto items = items_.take_entries();
    is_compact ? compact.reserve(items.size()) : whole.reserve(items.size());
    for (auto& [digest, item] : items) {
        if (is_compact && item.details.members()->empty())
            compact.emplace_back(join_compact(digest, item.disclosure));
        else
            whole.push_back({std::move(digest), std::move(item).to_json()});
    }
    answer.set("private", Json::object_of(std::move(whole)).value());
    if (is_compact) answer.set("disclosures", std::move(compact));
}

}  // namespace api
