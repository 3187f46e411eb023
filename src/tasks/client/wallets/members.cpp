// SPDX-License-Identifier: Apache-2.0
#include "client/wallets/members.hpp"

#include <set>

#include "base/base64url.hpp"
#include "base/nearest.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/lists/collections.hpp"
#include "contract/ports.hpp"
#include "jose/jws.hpp"
#include "oisc/image.hpp"
#include "text/saved_text.hpp"

namespace client {

using base::Json;

namespace {

/// Adds the roles that a program checks itself: each constant that it moves to the port ROLE.
void add_roles_in(const oisc::Image& image, std::set<std::string>& used) {
    const auto& cells = image.cells;
    const auto item = [](const auto& list, std::int64_t index) {
        const auto at = static_cast<std::size_t>(index);
        return index >= 0 && at < list.size() ? &list[at] : nullptr;
    };
    for (std::size_t i = 0; i + 1 < cells.size(); ++i) {
        if (cells[i + 1] != static_cast<std::int64_t>(contract::Port::ROLE)) continue;
        const auto* handle = item(cells, cells[i]);
        const Json* role = handle == nullptr ? nullptr : item(image.constants, *handle - 1);
        if (role != nullptr && role->string() != nullptr) used.insert(*role->string());
    }
}

/// Adds the roles that may call a function, those that its program checks, and those that may read
/// the private values in its collections.
void add_roles_of(const Json& function, std::set<std::string>& used) {
    // The record NAME has only the version.  NAME@VERSION has the rest.
    if (function.find("roles") == nullptr) return;
    for (const auto& role : texts_of(function, "roles")) used.insert(role);
    for (const auto& name : texts_of(function, "collections")) used.insert("reads_" + name);
    const auto bytes = base::base64url_decode(text_of(function, "image"));
    if (!bytes) return;
    if (const auto image = oisc::decode(*bytes)) add_roles_in(*image, used);
}

}  // namespace

std::string find_wallet_id(const Node& node, const std::string& wallet) {
    const auto wallets = node.get("/v1/state/wallets");
    if (wallets.find(wallet) != nullptr) return wallet;
    std::vector<std::string> found;
    std::vector<std::string> names;
    for (const auto& [id, record] : members_of(wallets)) {
        names.push_back(text_of(record, "name"));
        if (names.back() == wallet) found.push_back(id);
    }
    if (found.size() == 1) return found.front();
    if (found.empty()) {
        if (auto id = text::unwrap_token(wallet); wallets.find(id) != nullptr) return id;
        // After a replacement, `wallet show` and `status` name the wallet by its present key.
        for (const auto& [id, record] : members_of(wallets)) {
            const auto key = jose::PublicKey::from_jwk(member_of(record, "jwk"));
            if (key && base::text(key->id()) == wallet) return id;
        }
        const auto meant = base::closest_match(wallet, names);
        throw UsageError{"No registered wallet has the id or name " + wallet + '.' +
                         (meant.empty() ? " `jotchain wallet list` shows all wallets."
                                        : " Did you mean " + meant + '?')};
    }
    std::string ids;
    for (const auto& id : found)
        ids += ' ' + id + (wallets.find(id)->find("revoked") ? " (revoked)" : "");
    throw UsageError{std::to_string(found.size()) + " wallets have the name " + wallet +
                     ". Use the id of the right one:" + ids};
}

std::map<std::string, VotingKeys> find_voting_keys(const Node& node) {
    const auto finality = node.get("/v1/state/finality/now");
    const auto keys = node.get("/v1/state/keys");
    std::map<std::string, VotingKeys> by_wallet;
    for (const char* list : {"voters", "witnesses"}) {
        for (const auto& key : texts_of(finality, list)) {
            const auto& record = member_of(keys, key);
            auto& voting = by_wallet[text_of(record, "wallet")];
            (record.find("jwk") == nullptr ? voting.present : voting.old) = true;
        }
    }
    return by_wallet;
}

void check_roles(const Node& node, const std::vector<std::string>& roles) {
    std::set<std::string> used{"admin", "miner", "witness"};
    const auto functions = node.get("/v1/state/functions");
    for (const auto& [name, function] : members_of(functions)) add_roles_of(function, used);
    for (const auto& contract : request_registers(node)) used.merge(contract->list_reading_roles());
    for (const auto& role : roles) {
        if (used.contains(role)) continue;
        const auto meant = base::closest_match(role, {used.begin(), used.end()});
        throw UsageError{"No function and no rule uses the role " + role + '.' +
                         (meant.empty() ? "" : " Did you mean " + meant + '?') +
                         " To use this role anyway, add --new-role."};
    }
}

}  // namespace client
