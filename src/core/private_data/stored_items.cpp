// SPDX-License-Identifier: Apache-2.0
#include "private_data/stored_items.hpp"

#include <utility>

namespace private_data {

using base::Json;

std::optional<Item> StoredItems::find(const base::Hash& key) const {
    work_.searches.add();
    const auto bytes = index_.find(key);
    return bytes.empty() ? std::nullopt : std::optional{Item::decode(key, bytes, *parties_)};
}

std::optional<Item> StoredItems::find_value(const base::ValueId& id) const {
    const auto item = find(id.hash);
    return item && item->kind == Item::Kind::value ? item : std::nullopt;
}

std::vector<Item> StoredItems::find_group(const base::Hash& first) const {
    std::vector<Item> items;
    hash_index::Cursor cursor{index_.narrowed_to(first), first};
    for (auto at = cursor.next(); at && is_same_group(at->key, first); at = cursor.next())
        if (!at->value.empty()) items.push_back(Item::decode(at->key, at->value, *parties_));
    return items;
}

std::vector<Item> StoredItems::list(std::optional<base::Hash>& next, std::size_t max) const {
    std::vector<Item> items;
    hash_index::Cursor cursor{index_, next.value_or(base::Hash{})};
    auto at = cursor.next();
    for (; at && max > 0; at = cursor.next(), --max)
        if (!at->value.empty()) items.push_back(Item::decode(at->key, at->value, *parties_));
    next = at ? std::optional{at->key} : std::nullopt;
    return items;
}

std::optional<std::string> StoredItems::read(const Item& item) const {
    auto content = decrypt(item, log_->read_at(item.line.offset, item.line.length));
    return content ? std::optional{std::move(content->text)} : std::nullopt;
}

std::optional<std::string> StoredItems::read_disclosure(const base::ValueId& id) const {
    const auto item = find_value(id);
    return item ? read(*item) : std::nullopt;
}

std::optional<Content> StoredItems::decrypt(const Item& item, std::string_view line) const {
    work_.decryptions.add();
    auto content = Content::decrypt(line, *keys_);
    if (content && (!content->kind || content->describe(item.line).key != item.key))
        content.reset();
    return content;
}

void Totals::add(const Item& item, std::int64_t sign) {
    const auto line_bytes = sign * static_cast<std::int64_t>(item.line.length + 1);
    bytes += line_bytes;
    if (item.kind == Item::Kind::value) values += sign;
    if (item.needs_copy) need_copy += sign;
    if (item.kind != Item::Kind::deposit) return;
    deposits += sign;
    if ((deposited_bytes[item.depositor] += line_bytes) == 0) deposited_bytes.erase(item.depositor);
}

Json Totals::to_json() const {
    auto deposited = Json::object();
    for (const auto& [wallet, sum] : deposited_bytes) deposited.set(wallet.hex(), sum);
    return Json::object({{"bytes", bytes},
                         {"deposited_bytes", std::move(deposited)},
                         {"deposits", deposits},
                         {"need_copy", need_copy},
                         {"values", values}});
}

Totals Totals::from_json(const Json& json) {
    const auto number = [&](const char* name) { return *json.find(name)->integer(); };
    Totals totals{number("bytes"), number("values"), number("need_copy"), number("deposits"), {}};
    for (const auto& [wallet, sum] : *json.find("deposited_bytes")->members())
        totals.deposited_bytes[*base::id_from_hex<base::WalletId>(wallet)] = *sum.integer();
    return totals;
}

}  // namespace private_data
