// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/contract_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "base/loose_json.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/registration.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "registers/collection_description.hpp"
#include "registers/differences/audit_difference.hpp"
#include "registers/differences/certificate_difference.hpp"
#include "registers/differences/collection_history.hpp"
#include "registers/differences/description_difference.hpp"
#include "registers/role_guards.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;
using loose::member_or_null;
using loose::text_or_empty;

namespace {

std::string name_callers(const Json& function) {
    const auto roles = loose::list_texts(function, "roles");
    return roles.empty() ? "every wallet"
                         : fmt::format("wallets with the role {}", fmt::join(roles, " or "));
}

/// What the description of a contract says about one of its actions.
const Json& find_action_entry(const Json& contract, const std::string& name) {
    return member_or_null(member_or_null(member_or_null(contract, "description"), "actions"), name);
}

/// The newest version of a function.
struct RegisteredFunction {
    Json record;           // functions/NAME@VERSION
    std::string contract;  // empty for a single function
    bool is_retired = false;
};

class ContractComparison {
  public:
    ContractComparison(const ContractDraft& draft, const contract::RecordView& state,
                       const std::vector<std::string>& functions, const FunctionSources& sources)
        : state_{state},
          history_{state, functions, sources},
          payload_{draft.payload},
          name_{text_or_empty(payload_, "name")},
          earlier_(read_record(state, ledger::contract_key(name_))) {
        for (const Json& function : draft.functions)
            actions_.emplace(text_or_empty(function, "name"), &function);
        for (const auto& name : functions) {
            const auto current = read_record(state, {"functions", name});
            registered_[name] = {
                read_record(state,
                            {"functions", fmt::format("{}@{}", name, read_version(current))}),
                text_or_empty(current, "contract"), current.find("retired") != nullptr};
        }
    }

    ContractDifference run() && {
        check_version("the contract " + name_, earlier_);
        for (const auto& [name, action] : actions_) compare_action(name, *action);
        for (const auto& [name, function] : registered_)
            if (function.contract == name_ && !function.is_retired && !actions_.contains(name))
                say("The action " + name + " is retired.");
        const auto& collections = member_or_null(payload_, "collections");
        const auto& described = member_or_null(earlier_, "collections");
        for (const auto& [name, entry] : loose::members_or_none(collections)) {
            if (!is_index(name))
                describe_collection_change(name, described.find(name), entry, result_);
            compare_access(name, entry);
            check_records(name, entry);
        }
        for (const auto& collection : loose::members_or_none(described))
            if (!collections.find(collection.name) && !is_index(collection.name))
                say("The collection " + collection.name +
                    " is no longer used. Its records stay, but no later version can use them.");
        describe_audit_changes(earlier_, payload_, result_);
        describe_certificate_changes(described, collections, result_);
        describe_views_and_labels(member_or_null(earlier_, "description"),
                                  member_or_null(payload_, "description"), result_);
        return std::move(result_);
    }

  private:
    void say(std::string sentence) { result_.sentences.push_back(std::move(sentence)); }
    void say_takeover(const std::string& sentence) {
        say(sentence);
        result_.takeovers.push_back(sentence);
    }

    void check_version(const std::string& what, const Json& record) {
        if (read_version(record) >= read_version(payload_))
            result_.obstacles.push_back(
                fmt::format("The network has version {} of {}, so this one must be higher.",
                            read_version(record), what));
    }

    /// `what` belongs to another contract.
    void take_from_contract(const std::string& what, const std::string& owner) {
        if (read_record(state_, ledger::contract_key(owner)).find("retired"))
            say_takeover(
                fmt::format("It takes over {} from the retired contract {}.", what, owner));
        else
            result_.obstacles.push_back(fmt::format("The contract {} owns {}.", owner, what));
    }

    void compare_action(const std::string& name, const Json& action) {
        const auto found = registered_.find(name);
        const auto* old = found == registered_.end() ? nullptr : &found->second;
        if (old && old->contract != name_) {
            if (!old->contract.empty())
                take_from_contract("the action " + name, old->contract);
            else if (!old->is_retired)
                say_takeover("It takes over the single function " + name + '.');
            check_version("the action " + name, old->record);
        }
        if (old && !old->is_retired) return compare_versions(name, old->record, action);
        say(fmt::format("The action {} is new. It is for {}, and uses {}.", name,
                        name_callers(action), name_collections(action)));
        describe_conditions(name, {}, find_action_entry(payload_, name), result_);
        describe_action_readers(name, {}, action, result_);
    }

    void compare_versions(const std::string& name, const Json& old, const Json& action) {
        const auto differs = [&](const char* member) {
            return member_or_null(old, member) != member_or_null(action, member);
        };
        const auto said = result_.sentences.size();
        if (differs("roles"))
            say(fmt::format("The action {} is for {} instead of {}.", name, name_callers(action),
                            name_callers(old)));
        if (name_collections(old) != name_collections(action))
            say(fmt::format("The action {} uses {} instead of {}.", name, name_collections(action),
                            name_collections(old)));
        const auto& before = find_action_entry(earlier_, name);
        const auto& after = find_action_entry(payload_, name);
        describe_conditions(name, before, after, result_);
        describe_action_readers(name, old, action, result_);
        // The arguments of a generated action are the members of its collection.
        if (!after.find("verb") ||
            member_or_null(before, "collection") != member_or_null(after, "collection"))
            describe_argument_changes(name, old, action, result_);
        if (differs("image"))
            say("The program of the action " + name + " changes.");
        else if (said == result_.sentences.size() &&
                 (differs("cells") || differs("gas_max") || differs("params") ||
                  (earlier_.find("description") && before != after)))
            say("The limits or the texts of the action " + name + " change.");
    }

    /// The index behind `unique` and `ref` follows from the other collections.
    [[nodiscard]] bool is_index(const std::string& name) const {
        const auto is_visible = [&](const Json& version) {
            const Json* entry = member_or_null(version, "collections").find(name);
            return entry != nullptr && !CollectionDescription::parse(*entry).is_hidden;
        };
        return name == name_ + "_index" && !is_visible(payload_) && !is_visible(earlier_) &&
               (member_or_null(payload_, "collections").find(name) ||
                member_or_null(earlier_, "collections").find(name));
    }

    [[nodiscard]] std::string name_collections(const Json& function) const {
        auto names = loose::list_texts(function, "collections");
        std::erase_if(names, [&](const std::string& name) { return is_index(name); });
        return names.empty() ? "no collection" : fmt::format("{}", fmt::join(names, ", "));
    }

    void check_records(const std::string& name, const Json& entry) {
        LaterCollection later{name, entry};
        for (const auto& [action, function] : actions_)
            if (find_action_entry(payload_, action).find("any_owner") &&
                std::ranges::count(loose::list_texts(*function, "collections"), name) > 0)
                later.has_action_for_any_owner = true;
        for (const auto& hazard : history_.find_hazards(name_, later)) {
            result_.hazards.push_back(hazard);
            result_.obstacles.push_back(hazard);
        }
    }

    /// Finds the other functions that lose a right to the collection.
    void compare_access(const std::string& name, const Json& entry) {
        const auto record = read_record(state_, ledger::collection_owner_key(name));
        std::optional<ledger::CollectionOwner> old;
        if (!record.is_null())
            old = {text_or_empty(record, "contract"),
                   member_or_null(record, "shared") == Json{true}};
        const ledger::CollectionOwner owner{name_, entry.find("shared") != nullptr};
        if (old && old->contract != name_)
            take_from_contract("the collection " + name, old->contract);
        const auto uses = [&](const auto& function) {
            return std::ranges::count(loose::list_texts(function.second.record, "collections"),
                                      name) > 0;
        };
        if (!old && std::ranges::any_of(registered_, uses))
            say_takeover("It takes over the collection " + name + " with its records.");
        for (const auto& item : registered_) {
            const auto& [other, function] = item;
            if (function.is_retired || function.contract == name_ || actions_.contains(other))
                continue;
            const auto access = ledger::access_of(function.contract, owner);
            if (uses(item) && access < ledger::access_of(function.contract, old))
                report_lost_access(other, function.contract, name, access);
        }
    }

    void report_lost_access(const std::string& function, const std::string& contract,
                            const std::string& collection, ledger::CollectionAccess access) {
        const bool is_cut_off = access == ledger::CollectionAccess::none;
        say_takeover(fmt::format("The {} can no longer {} {}.",
                                 contract.empty() ? "single function " + function
                                                  : "action " + function + " of " + contract,
                                 is_cut_off ? "use" : "change", collection));
        if (is_cut_off && contract.empty()) ledger::insert_sorted(result_.cut_off, function);
    }

    const contract::RecordView& state_;
    CollectionHistory history_;
    const Json& payload_;
    std::string name_;
    Json earlier_;  // the record of the contract, or null
    std::map<std::string, const Json*> actions_;
    std::map<std::string, RegisteredFunction> registered_;
    ContractDifference result_;
};

}  // namespace

ContractDifference compare_contract(const ContractDraft& draft, const contract::RecordView& state,
                                    const std::vector<std::string>& functions,
                                    const FunctionSources& sources) {
    auto difference = ContractComparison{draft, state, functions, sources}.run();
    difference.guards = make_role_guards(draft, state);
    return difference;
}

std::string announce_contract(const Json& payload, const contract::RecordView& state) {
    const auto name = text_or_empty(payload, "name");
    const auto earlier = read_record(state, ledger::contract_key(name));
    return fmt::format(
        "Register the contract {} version {}{}.", name, read_version(payload),
        earlier.is_null() ? "" : fmt::format(", which replaces version {}", read_version(earlier)));
}

}  // namespace registers
