// SPDX-License-Identifier: Apache-2.0
#include "api/contracts/contract_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "api/contracts/schema_members.hpp"
#include "contract/disclosure.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/registration.hpp"
#include "ledger/organisations/record_lists.hpp"

namespace api {

using base::Json;
using ledger::strings_in;

namespace {

// A client compares with the records of a node that it does not trust, so no member is assumed.

Json member_or_null(const Json& object, std::string_view name) {
    return object.find(name) ? *object.find(name) : Json{};
}

std::string text_or_empty(const Json& object, std::string_view name) {
    const auto member = member_or_null(object, name);
    return member.string() ? *member.string() : "";
}

std::int64_t version_in(const Json& record) {
    const auto version = member_or_null(record, "version");
    return version.integer() ? *version.integer() : 0;
}

Json read_record(const contract::RecordView& state, const contract::RecordKey& key) {
    return base::parse_json(state.get(key).value_or("null")).value_or(Json{});
}

std::string name_callers(const Json& function) {
    const auto roles = strings_in(function.find("roles"));
    return roles.empty() ? "every wallet"
                         : fmt::format("wallets with the role {}", fmt::join(roles, " or "));
}

std::string name_collections(const Json& function) {
    const auto names = strings_in(function.find("collections"));
    return names.empty() ? "no collection" : fmt::format("{}", fmt::join(names, ", "));
}

/// Who can read a value.  A later enumerator includes the readers of the earlier ones.
enum class Audience : std::uint8_t { owner, role, everyone };

/// The members of a collection, or the arguments of an action.
struct MemberSet {
    SchemaMembers members;
    bool is_for_owner = false;  // its private values are restricted to organisations

    static MemberSet of_collection(const Json& entry) {
        return {list_schema_members(entry.find("schema")),
                text_or_empty(entry, "private") == "owner"};
    }
    static MemberSet of_action(const Json& function) {
        const auto params = member_or_null(function, "params");
        return {list_schema_members(&params), contract::has_readers_argument(params)};
    }
    [[nodiscard]] Audience audience(const SchemaMember& member) const {
        if (!member.is_private) return Audience::everyone;
        return is_for_owner ? Audience::owner : Audience::role;
    }
};

/// The newest version of a function.
struct RegisteredFunction {
    Json record;           // functions/NAME@VERSION
    std::string contract;  // empty for a single function
    bool is_retired = false;
};

class ContractComparison {
  public:
    ContractComparison(const ContractDraft& draft, const contract::RecordView& state,
                       const std::vector<std::string>& functions)
        : state_{state},
          payload_{draft.payload},
          name_{text_or_empty(payload_, "name")},
          earlier_(read_record(state, ledger::contract_key(name_))) {
        for (const Json& function : draft.functions)
            actions_.emplace(text_or_empty(function, "name"), &function);
        for (const auto& name : functions) {
            const auto current = read_record(state, {"functions", name});
            registered_[name] = {
                read_record(state, {"functions", fmt::format("{}@{}", name, version_in(current))}),
                text_or_empty(current, "contract"), current.find("retired") != nullptr};
        }
    }

    ContractDifference run() && {
        check_version("the contract " + name_, earlier_);
        for (const auto& [name, action] : actions_) compare_action(name, *action);
        for (const auto& [name, function] : registered_)
            if (function.contract == name_ && !function.is_retired && !actions_.contains(name))
                say("The action " + name + " is retired.");
        const Json& collections = *payload_.find("collections");
        const auto described = member_or_null(earlier_, "collections");
        for (const auto& [name, entry] : *collections.members()) {
            compare_collection(name, entry, described.find(name));
            compare_access(name, entry);
        }
        if (described.members())
            for (const auto& collection : *described.members())
                if (!collections.find(collection.name))
                    say("The collection " + collection.name +
                        " is no longer used. Its records stay.");
        return std::move(result_);
    }

  private:
    void say(std::string sentence) { result_.sentences.push_back(std::move(sentence)); }
    void say_takeover(const std::string& sentence) {
        say(sentence);
        result_.takeovers.push_back(sentence);
    }

    void check_version(const std::string& what, const Json& record) {
        if (version_in(record) >= version_in(payload_))
            result_.obstacles.push_back(
                fmt::format("The network has version {} of {}, so this one must be higher.",
                            version_in(record), what));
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
    }

    void compare_versions(const std::string& name, const Json& old, const Json& action) {
        const auto differs = [&](const char* member) {
            return member_or_null(old, member) != member_or_null(action, member);
        };
        const auto said = result_.sentences.size();
        if (differs("roles"))
            say(fmt::format("The action {} is for {} instead of {}.", name, name_callers(action),
                            name_callers(old)));
        if (differs("collections"))
            say(fmt::format("The action {} uses {} instead of {}.", name, name_collections(action),
                            name_collections(old)));
        compare_members("argument", name, MemberSet::of_action(old), MemberSet::of_action(action));
        if (differs("image"))
            say("The program of the action " + name + " changes.");
        else if (said == result_.sentences.size() &&
                 (differs("cells") || differs("gas_max") || differs("params")))
            say("The limits or the texts of the action " + name + " change.");
    }

    void compare_collection(const std::string& name, const Json& entry, const Json* old) {
        const auto members = MemberSet::of_collection(entry);
        const auto said = result_.sentences.size();
        if (old == nullptr) say("The contract gets the collection " + name + '.');
        const auto compare_flag = [&](const char* flag, const char* if_on, const char* if_off) {
            const bool is_on = entry.find(flag) != nullptr;
            if (is_on != (old != nullptr && old->find(flag) != nullptr))
                say(fmt::format("The collection {} is {}.", name, is_on ? if_on : if_off));
        };
        compare_flag("owned", "owned: each record belongs to an organisation",
                     "no longer owned: its records are not protected from other organisations");
        compare_flag("shared", "shared: other contracts can read it", "no longer shared");
        if (old == nullptr) {
            for (const auto& [path, member] : members.members)
                if (member.is_private)
                    say(fmt::format("{} is {}.", name_member("member", name, path),
                                    name_audience(members.audience(member))));
            return;
        }
        compare_members("member", name, MemberSet::of_collection(*old), members);
        if (said == result_.sentences.size() && entry != *old)
            say("The description of the collection " + name + " changes.");
    }

    static std::string name_member(const char* kind, const std::string& owner,
                                   const std::string& path) {
        return path.empty() ? "Each value of " + owner
                            : fmt::format("The {} {} of {}", kind, path, owner);
    }

    static const char* name_audience(Audience audience) {
        switch (audience) {
            case Audience::owner:
                return "private, for its owner and the organisations that it names";
            case Audience::role: return "private, for all readers of its collection";
            case Audience::everyone: return "public";
        }
        std::unreachable();
    }

    void compare_members(const char* kind, const std::string& owner, const MemberSet& before,
                         const MemberSet& after) {
        auto narrowest_removed = Audience::everyone;
        for (const auto& [path, member] : before.members) {
            if (after.members.contains(path)) continue;
            say(name_member(kind, owner, path) + " is removed.");
            narrowest_removed = std::min(narrowest_removed, before.audience(member));
        }
        for (const auto& [path, member] : after.members) {
            const auto subject = name_member(kind, owner, path);
            const auto audience = after.audience(member);
            const auto old = before.members.find(path);
            // A new member may be a removed one under another name.
            auto earlier = narrowest_removed;
            if (old == before.members.end()) {
                say(fmt::format("{} is new, and {}.", subject, name_audience(audience)));
            } else {
                if (old->second.type != member.type)
                    say(subject + " changes its type or its limits.");
                if (old->second.is_required != member.is_required)
                    say(subject +
                        (member.is_required ? " becomes required." : " becomes optional."));
                earlier = before.audience(old->second);
                if (earlier != audience)
                    say(fmt::format("{} becomes {}. It was {}.", subject, name_audience(audience),
                                    name_audience(earlier)));
            }
            if (audience > earlier) result_.new_readers.push_back(result_.sentences.back());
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
            return std::ranges::count(strings_in(function.second.record.find("collections")),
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
    const Json& payload_;
    std::string name_;
    Json earlier_;  // the record of the contract, or null
    std::map<std::string, const Json*> actions_;
    std::map<std::string, RegisteredFunction> registered_;
    ContractDifference result_;
};

}  // namespace

ContractDifference compare_contract(const ContractDraft& draft, const contract::RecordView& state,
                                    const std::vector<std::string>& functions) {
    return ContractComparison{draft, state, functions}.run();
}

std::string announce_contract(const Json& payload, const contract::RecordView& state) {
    const auto name = text_or_empty(payload, "name");
    const auto earlier = read_record(state, ledger::contract_key(name));
    return fmt::format(
        "Register the contract {} version {}{}.", name, version_in(payload),
        earlier.is_null() ? "" : fmt::format(", which replaces version {}", version_in(earlier)));
}

}  // namespace api
