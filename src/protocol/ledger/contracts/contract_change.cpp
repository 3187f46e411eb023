// SPDX-License-Identifier: Apache-2.0
#include "ledger/contracts/contract_change.hpp"

#include <algorithm>
#include <utility>

#include "contract/parts.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/functions.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/protocol.hpp"

namespace ledger {

using base::Json;

ContractChange::ContractChange(std::string name, const TxContext& context, Overlay& changes)
    : name_{std::move(name)},
      context_{context},
      changes_{changes},
      record_{find_contract_record(changes, name_)},
      is_in_use_{record_ && record_->find("retired") == nullptr} {
    if (!record_) return;
    if (!context.is_test)
        for (const auto& id : strings_in(record_->find("parts")))
            parts_[id] = *base::parse_json(changes.get(description_part_key(id)).value());
    if (!is_in_use_) return;
    for (const auto& function : strings_in(record_->find("functions"))) functions_[function];
    for (const auto& [id, part] : parts_)
        for (const auto& function : *part.find("functions")->members())
            functions_[function.name] = *function.value.string();
}

// Another contract can have taken the collections of a retired one, so that keeps nothing.
const Json* ContractChange::find_kept_part(const std::string& id) const {
    const auto found = parts_.find(id);
    return is_in_use_ && found != parts_.end() ? &found->second : nullptr;
}

bool ContractChange::keeps_function(const std::string& name, const std::string& id) const {
    const auto found = functions_.find(name);
    return found != functions_.end() && found->second == id;
}

void ContractChange::release_parts(const std::vector<std::string>& next) {
    for (const auto& [id, part] : parts_) {
        if (is_in_use_ && std::ranges::contains(next, id)) continue;
        for (const auto& collection : *part.find("collections")->members())
            if (auto owner = find_collection_owner(changes_, collection.name).value();
                owner.part == id) {
                owner.part.clear();
                put_collection_owner(changes_, collection.name, owner);
            }
    }
}

base::RuleResult<void> ContractChange::claim_collections(const Json& described,
                                                         const std::string& part) {
    for (const auto& [name, entry] : *described.find("collections")->members()) {
        const auto owner = find_collection_owner(changes_, name).value_or(CollectionOwner{});
        if (const auto is_free = check_free(name, owner.contract); !is_free) return is_free;
        put_collection_owner(
            changes_, name,
            {name_, entry.find("shared") != nullptr, entry.find("owned") != nullptr, part});
    }
    return {};
}

base::RuleResult<void> ContractChange::put_function(Json function, const Json& source) {
    const auto name = *function.find("name")->string();
    if (const auto is_free = check_free(name, function_owner(changes_, name)); !is_free)
        return is_free;
    function.set("contract", Json::object({{"id", source}, {"name", name_}}));
    return ledger::put_function(std::move(function), context_.height, changes_);
}

void ContractChange::retire_functions(const std::vector<std::string>& kept) {
    for (const auto& [name, id] : functions_)
        if (!std::ranges::binary_search(kept, name)) mark_retired(name, context_.height, changes_);
}

// The names of a retired contract are free for another one, but not for single functions.
base::RuleResult<void> ContractChange::check_free(const std::string& name,
                                                  const std::string& owner) const {
    if (owner.empty() || owner == name_) return {};
    const auto other = find_contract_record(changes_, owner).value();
    // A statement could not tell which of two descriptions with one height is the later one.
    const bool is_too_new =
        *other.find("height") == Json{context_.height.value} &&
        rules_at(context_.before, context_.height).version >= contract::kPartsVersion;
    if (other.find("retired") != nullptr && !is_too_new) return {};
    return base::Refusal{base::Fault::name_owned, name + " belongs to " + owner};
}

}  // namespace ledger
