// SPDX-License-Identifier: Apache-2.0
#include "service_accounts/account.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "registers/service_name.hpp"

namespace service_accounts {

namespace loose = base::loose;
using base::Json;

namespace {

Key read_saved_key(const Json& item) {
    Key key{base::hash_from_hex(loose::text_or_empty(item, "sha256")).value_or(base::Hash{}),
            {loose::number_or(item, "created", 0)}};
    if (item.find("expires")) key.expires = base::Time{loose::number_or(item, "expires", 0)};
    return key;
}

Json write_saved_key(const Key& key) {
    auto item = Json::object({{"created", key.created.seconds}, {"sha256", base::hex(key.hash)}});
    if (key.expires) item.set("expires", key.expires->seconds);
    return item;
}

}  // namespace

std::string Account::wallet_name() const {
    return name + std::string{registers::kServiceNameEnding};
}

const Key* Account::find_key(std::string_view id) const {
    const auto found = std::ranges::find(keys, id, &Key::id);
    return found == keys.end() ? nullptr : &*found;
}

std::optional<Accounts> read_accounts(std::string_view text) {
    const auto file = base::parse_json(text).value_or(Json{});
    Accounts accounts;
    for (const auto& [id, item] : loose::members_or_none(file)) {
        const auto wallet = base::id_from_text<base::WalletId>(id);
        if (!wallet) return std::nullopt;
        Account account{.wallet = *wallet,
                        .salt = loose::text_or_empty(item, "salt"),
                        .name = loose::text_or_empty(item, "name"),
                        .organisation = loose::text_or_empty(item, "organisation"),
                        .first_roles = loose::list_texts(item, "roles"),
                        .created = {loose::number_or(item, "created", 0)}};
        for (const Json& key : loose::items_or_none(loose::member_or_null(item, "keys")))
            account.keys.push_back(read_saved_key(key));
        accounts.emplace(*wallet, std::move(account));
    }
    // A missing, unknown or mistyped member makes a difference here.
    if (write_accounts(accounts) != base::write_json(file)) return std::nullopt;
    return accounts;
}

std::string write_accounts(const Accounts& accounts) {
    auto file = Json::object();
    for (const auto& [wallet, account] : accounts) {
        Json::Array keys;
        for (const auto& key : account.keys) keys.push_back(write_saved_key(key));
        file.set(base::text(wallet),
                 Json::object({{"created", account.created.seconds},
                               {"keys", std::move(keys)},
                               {"name", account.name},
                               {"organisation", account.organisation},
                               {"roles", ledger::strings_to_json(account.first_roles)},
                               {"salt", account.salt}}));
    }
    return base::write_json(file);
}

}  // namespace service_accounts
