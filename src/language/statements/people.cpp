// SPDX-License-Identifier: Apache-2.0
#include "statements/people.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/loose_json.hpp"
#include "ledger/organisations/held_keys.hpp"

namespace statements {

namespace loose = base::loose;

People::People(const Trail& wallets) {
    wallets.read_entries([&](const Entry& entry) {
        const auto [found, is_first] = versions_.try_emplace(entry.label.key);
        auto& versions = found->second;
        if (!is_first && versions.empty() != entry.is_withheld())
            wallets.refuse(entry.number, "is of a wallet whose entries are only partly shown.");
        if (entry.is_withheld()) return;
        const auto& value = loose::member_or_null(entry.body, "value");
        held_until_[entry.label.key] = ledger::read_held_until(value);
        Person now{loose::text_or_empty(value, "name"), loose::text_or_empty(value, "organisation"),
                   loose::number_or(entry.body, "height", 0)};
        if (is_first || now.name != versions.back().name ||
            now.organisation != versions.back().organisation)
            versions.push_back(std::move(now));
    });
}

const Person* People::find(const std::string& id, std::int64_t height) const {
    const auto found = versions_.find(id);
    if (found == versions_.end() || found->second.empty()) return nullptr;
    const auto& versions = found->second;
    return &*std::prev(
        std::ranges::find_if(std::next(versions.begin()), versions.end(),
                             [height](const Person& version) { return version.since > height; }));
}

bool People::was_key_held(const std::string& id, std::int64_t height) const {
    const auto found = held_until_.find(id);
    return found != held_until_.end() && height <= found->second.value;
}

void People::check_authors(const Trail& trail, const Entry& entry) const {
    for (const auto& id : entry.list_authors())
        if (find(id, 0) == nullptr)
            trail.refuse(entry.number, "has an author whose wallet is withheld.");
}

}  // namespace statements
