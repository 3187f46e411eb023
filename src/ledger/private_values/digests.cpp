// SPDX-License-Identifier: Apache-2.0
#include "ledger/private_values/digests.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "contract/disclosure.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"

namespace ledger {

namespace {

constexpr std::string_view kReaderRolePrefix = "reads_";

std::set<std::string_view> digests_in(std::optional<std::string_view> json) {
    std::set<std::string_view> digests;
    for (const auto digest : contract::find_digests(json.value_or("")))
        if (digest.size() == contract::kDigestLength) digests.insert(digest);
    return digests;
}

}  // namespace

ValueId value_id(const base::EntryId& transaction, std::string_view digest) {
    return {base::sha256_of({base::view(transaction.hash), digest})};
}

std::set<std::string> organisations_of_values(const base::Json& action,
                                              const contract::Function& function,
                                              const Wallet& sender,
                                              const contract::RecordView& state) {
    if (!sender.staff || !contract::has_readers_argument(function.params.document())) return {};
    std::set organisations{sender.staff->organisation};
    auto named = strings_in(action.find(contract::kReadersArgument));
    named.resize(std::min<std::size_t>(named.size(), contract::kFurtherReadersMax));
    // The admins could create an organisation with an unknown id later.
    for (auto& id : named)
        if (contract::is_name(id) && state.get(organisation_key(id)))
            organisations.insert(std::move(id));
    return organisations;
}

void find_digest_changes(const base::Json& action, const contract::RecordView& before,
                         const RecordDiff& diff, std::vector<DigestChange>& changes,
                         const std::set<std::string>& organisations) {
    using enum DigestChange::Kind;
    std::multimap<std::string_view, const RecordKey*> gained;
    std::multimap<std::string_view, const RecordKey*> lost;
    for (const auto& [record, text] : diff) {
        auto old = digests_in(before.get(record));
        for (const auto digest : digests_in(text))
            if (old.erase(digest) == 0) gained.emplace(digest, &record);
        for (const auto digest : old) lost.emplace(digest, &record);
    }
    const auto arguments = gained.empty() ? "" : base::write_json(action);
    const auto given = digests_in(arguments);
    for (const auto& [digest, record] : gained) {
        if (given.contains(digest)) {
            changes.push_back({written, *record, std::string{digest}});
            for (const auto& id : organisations)
                changes.push_back({restricted, *record, std::string{digest}, organisation_key(id)});
        } else if (lost.contains(digest)) {
            changes.push_back(
                {moved, *record, std::string{digest}, *lost.lower_bound(digest)->second});
        }
    }
    for (const auto& [digest, record] : lost)
        changes.push_back({removed, *record, std::string{digest}});
}

bool may_read(const Wallet& wallet, std::string_view collection) {
    return !wallet.revoked && wallet.has_role("reads_" + std::string{collection});
}

bool may_read_own(const Wallet& wallet, std::string_view collection) {
    return !wallet.revoked && wallet.staff &&
           std::ranges::binary_search(wallet.staff->roles, "reads_" + std::string{collection});
}

std::vector<std::string> readable_collections(const Wallet& wallet) {
    std::vector<std::string> collections;
    for (const auto& role : wallet.listed_roles())
        if (!wallet.revoked && role.starts_with(kReaderRolePrefix))
            collections.push_back(role.substr(kReaderRolePrefix.size()));
    return collections;
}

bool may_read(const Wallet& wallet, const PrivateValue& value) {
    if (value.organisations.empty())
        return std::ranges::any_of(
            value.collections, [&](const auto& entry) { return may_read(wallet, entry.first); });
    return wallet.staff && value.organisations.contains(wallet.staff->organisation) &&
           std::ranges::any_of(value.first_collections, [&](const std::string& collection) {
               return may_read_own(wallet, collection);
           });
}

std::string reading_rights(const Wallet* wallet) {
    if (wallet == nullptr) return {};
    std::string rights;
    for (const auto& collection : readable_collections(*wallet))
        rights += collection + (may_read(*wallet, collection) ? '+' : ' ');
    return rights.append(wallet->organisation());
}

bool may_give(const base::WalletId& node, const Wallet& wallet, const PrivateValue& value) {
    return may_read(wallet, value) &&
           (value.organisations.empty() || is_confirmed_for(node, wallet));
}

}  // namespace ledger
