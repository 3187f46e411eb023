// SPDX-License-Identifier: Apache-2.0
#include "private_data/item.hpp"

#include <algorithm>
#include <utility>

#include "ledger/base_format.hpp"

namespace private_data {

using base::Json;

namespace {

constexpr std::size_t kGroupBytes = 16;
constexpr std::size_t kKeyDigits = 2 * sizeof(base::Hash);

struct EncodedItem {
    Line line;
    Origin origin;
    base::WalletId wallet;  // the keeper of the copy, or the depositor
    base::Hash other{};     // the opener of the copy, or the value in the deposit
    base::Time confirmed;
    Item::Kind kind = Item::Kind::value;
    Copy::Kind copy_kind{};
    std::uint16_t has_copy = 0;
    std::uint16_t is_only_here = 0;
    std::uint16_t needs_copy = 0;
};
static_assert(sizeof(EncodedItem) == Item::kEncodedBytes);

base::Hash key_in_group(base::Hash group, const base::Hash& member) {
    std::copy_n(member.begin(), kGroupBytes, group.begin() + kGroupBytes);
    return group;
}

base::Hash hash_in(const Json& object, const char* name) {
    return *base::hash_from_hex(*object.find(name)->string());
}

Origin origin_in(const Json& content) {
    return {{hash_in(content, "transaction")}, {*content.find("received")->integer()}};
}

std::optional<Copy> read_copy(const Json* saved) {
    if (saved == nullptr) return std::nullopt;
    return Copy{static_cast<Copy::Kind>(*saved->find("kind")->integer()),
                {hash_in(*saved, "keeper")},
                {*saved->find("confirmed")->integer()},
                {hash_in(*saved, "opener")}};
}

}  // namespace

std::string Item::encode() const {
    const bool is_deposit = kind == Kind::deposit;
    const auto kept = copy.value_or(Copy{});
    const EncodedItem encoded{line,
                              origin,
                              is_deposit ? depositor : kept.keeper,
                              is_deposit ? id.hash : kept.opener.hash,
                              kept.confirmed,
                              kind,
                              kept.kind,
                              copy.has_value(),
                              is_only_here,
                              needs_copy};
    return std::string{ledger::stored_bytes(encoded)};
}

Item Item::decode(const base::Hash& key, std::string_view bytes) {
    const auto from = ledger::stored_value<EncodedItem>(bytes);
    if (from.kind == Kind::deposit)
        return {from.kind, key, from.line, {from.other}, from.origin, from.wallet};
    Item item{from.kind, key, from.line, {key}, from.origin};
    if (from.has_copy != 0)
        item.copy = Copy{from.copy_kind, from.wallet, from.confirmed, {from.other}};
    item.is_only_here = from.is_only_here != 0;
    item.needs_copy = from.needs_copy != 0;
    return item;
}

Content Content::of_value(const base::ValueId& id, const Origin& origin,
                          const std::string& disclosure, const std::optional<Copy>& copy,
                          bool is_only_here) {
    auto json = Json::object({{"disclosure", disclosure},
                              {"only_here", is_only_here},
                              {"received", origin.received.seconds},
                              {"transaction", origin.transaction.hex()}});
    if (copy)
        json.set("copy", Json::object({{"confirmed", copy->confirmed.seconds},
                                       {"keeper", copy->keeper.hex()},
                                       {"kind", static_cast<std::int64_t>(copy->kind)},
                                       {"opener", copy->opener.hex()}}));
    return {id.hash, std::move(json)};
}

Content Content::of_deposit(const wire::PrivateItem& deposit, const base::WalletId& from,
                            base::Time received) {
    return {base::sha256_of({base::view(deposit.id.hash), base::view(deposit.reader.hash),
                             base::view(from.hash)}),
            Json::object({{"deposit", deposit.text},
                          {"from", from.hex()},
                          {"id", deposit.id.hex()},
                          {"reader", deposit.reader.hex()},
                          {"received", received.seconds},
                          {"transaction", deposit.transaction.hex()}})};
}

Content Content::of_token(const wire::ReaderId& id, const std::string& token) {
    return {id.hash, Json::object({{"token", token}})};
}

std::optional<Item> Content::describe() const {
    if (json.find("token")) return Item{Item::Kind::token, token_key({key})};
    if (json.find("deposit")) {
        const base::ValueId id{hash_in(json, "id")};
        const base::WalletId from{hash_in(json, "from")};
        return Item{Item::Kind::deposit,
                    deposit_key(id, {hash_in(json, "reader")}, from),
                    {},
                    id,
                    origin_in(json),
                    from};
    }
    if (!json.find("disclosure")) return std::nullopt;
    Item item{Item::Kind::value, key, {}, {key}, origin_in(json), {}, read_copy(json.find("copy"))};
    item.needs_copy = *json.find("only_here")->boolean();
    item.is_only_here = item.needs_copy || !item.copy;
    return item;
}

const std::string& Content::text() const {
    for (const auto* name : {"disclosure", "deposit"})
        if (const auto* found = json.find(name)) return *found->string();
    return *json.find("token")->string();
}

std::string Content::encrypt(const jose::DataKeys& keys,
                             const jose::RandomBytes& random_bytes) const {
    const auto digits = base::hex(key);
    return digits + ' ' +
           jose::encrypt_directly(R"({"content":)" + base::write_json(json) + R"(,"key":")" +
                                      digits + R"("})",
                                  keys.store, random_bytes);
}

std::optional<Content> Content::decrypt(std::string_view line, const jose::DataKeys& keys) {
    const auto digits = line.substr(0, kKeyDigits);
    const auto key = base::hash_from_hex(digits);
    if (!key || line.size() == kKeyDigits) return std::nullopt;
    const auto entry = base::parse_json(
        jose::decrypt_directly(line.substr(kKeyDigits + 1), keys.store).value_or(""));
    // The JWE repeats the key of its line, so that nobody can exchange two values in the file.
    if (!entry || !base::has_members(*entry, {"content", "key"}) ||
        *entry->find("key") != Json{digits})
        return std::nullopt;
    return Content{*key, *entry->find("content")};
}

base::Hash first_deposit_key(const base::ValueId& id, const wire::ReaderId& reader) {
    return key_in_group(base::sha256_of({base::view(id.hash), base::view(reader.hash)}), {});
}

base::Hash deposit_key(const base::ValueId& id, const wire::ReaderId& reader,
                       const base::WalletId& from) {
    return key_in_group(first_deposit_key(id, reader), from.hash);
}

base::Hash token_key(const wire::ReaderId& id) { return key_in_group({}, id.hash); }

bool is_same_group(const base::Hash& a, const base::Hash& b) {
    return std::equal(a.begin(), a.begin() + kGroupBytes, b.begin());
}

}  // namespace private_data
