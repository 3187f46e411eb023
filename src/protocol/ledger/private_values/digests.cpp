// SPDX-License-Identifier: Apache-2.0
#include "ledger/private_values/digests.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "contract/disclosure.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/trails/authorship.hpp"
#include "ledger/trails/head.hpp"

namespace ledger {

namespace {

constexpr std::string_view kReaderRolePrefix = "reads_";

std::set<std::string_view> digests_in(std::optional<std::string_view> json) {
    std::set<std::string_view> digests;
    for (const auto digest : contract::find_digests(json.value_or("")))
        if (digest.size() == contract::kDigestLength) digests.insert(digest);
    return digests;
}

/// Returns the members of at least these digests.  One without an entry is in no member.
std::map<std::string, std::string, std::less<>> find_members(
    std::string_view record, const std::set<std::string_view>& digests) {
    std::map<std::string, std::string, std::less<>> members;
    const auto json = *base::parse_json(record);
    if (json.members() == nullptr) return members;
    for (const auto& [name, value] : *json.members()) {
        if (value.array() == nullptr && value.members() == nullptr) continue;
        // A digest with an escape has another text in `digests`.
        if (const auto* only = contract::digest_in(value);
            only && only->size() == contract::kDigestLength && !digests.contains(*only))
            continue;
        const auto text = base::write_json(value);
        for (const auto digest : contract::find_digests(text))
            members.emplace(digest, name.substr(0, contract::kErasedMemberBytesMax));
    }
    return members;
}

void add_new_value(const DigestChange& change, const std::set<std::string>& organisations,
                   std::vector<DigestChange>& changes) {
    changes.push_back(change);
    for (const auto& id : organisations)
        changes.push_back(
            {DigestChange::Kind::restricted, change.record, change.digest, organisation_key(id)});
}

/// Returns an empty text unless the action has a private reason that nodes keep.
std::string_view find_private_reason(const base::Json& action, const contract::RecordView& state) {
    const auto* reason = find_reason(action);
    if (reason == nullptr || reason->array() == nullptr || !state.get(trails_beginning_key()))
        return {};
    return *reason->array()->front().find("...")->string();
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
    std::multimap<std::string_view, DigestChange> lost;
    for (const auto& [record, text] : diff) {
        const auto old_text = before.get(record);
        auto old = digests_in(old_text);
        for (const auto digest : digests_in(text))
            if (old.erase(digest) == 0) gained.emplace(digest, &record);
        if (old.empty()) continue;
        auto members = find_members(*old_text, old);
        for (const auto digest : old) {
            const std::string name{digest};
            lost.emplace(digest, DigestChange{removed, record, name, {}, members[name]});
        }
    }
    const auto arguments = gained.empty() ? "" : base::write_json(action);
    const auto given = digests_in(arguments);
    for (const auto& [digest, record] : gained) {
        if (given.contains(digest)) {
            add_new_value({written, *record, std::string{digest}}, organisations, changes);
        } else if (lost.contains(digest)) {
            auto& source = lost.lower_bound(digest)->second;
            changes.push_back({moved, *record, std::string{digest}, source.record});
            source.from = *record;
        }
    }
    if (const auto digest = find_private_reason(action, before);
        !digest.empty() && !gained.contains(digest))
        for (const auto& [record, text] : diff)
            if (before.get(record) != text)
                add_new_value({reason, record, std::string{digest}}, organisations, changes);
    for (auto& [digest, change] : lost) changes.push_back(std::move(change));
}

void add_erasures(std::span<const contract::Erasure> erasures, const Wallet& sender,
                  std::vector<DigestChange>& changes) {
    for (const auto& erasure : erasures)
        for (const auto& member : erasure.members)
            changes.push_back({DigestChange::Kind::erased, erasure.record, "",
                               organisation_key(sender.organisation()), member});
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
