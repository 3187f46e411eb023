// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/contract_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "base/loose_json.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "registers/access/role_guards.hpp"
#include "registers/catalog.hpp"
#include "registers/differences/audit_difference.hpp"
#include "registers/differences/certificate_difference.hpp"
#include "registers/differences/collection_history.hpp"
#include "registers/differences/description_difference.hpp"
#include "registers/differences/form_difference.hpp"
#include "registers/differences/offers.hpp"
#include "registers/differences/published_difference.hpp"
#include "registers/differences/rights_difference.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;
using loose::member_or_null;
using loose::text_or_empty;

namespace {

Sentence name_callers(const Json& function) {
    return name_role_holders(loose::list_texts(function, "roles"));
}

std::string read_stored_source(const Json& record, const contract::RecordView& state) {
    return ledger::find_contract_source(state, text_or_empty(record, "source")).value_or("");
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
          draft_{draft},
          later_{*draft.parsed},
          name_{later_.name},
          record_(ledger::find_contract(state, name_).value_or(Json{})),
          earlier_{find_register(state, name_)} {
        for (const Json& function : draft.functions)
            actions_.emplace(text_or_empty(function, "name"), &function);
        for (const auto& name : functions) {
            const auto current = read_record(state, {"functions", name});
            registered_[name] = {read_last_function(state, name),
                                 text_or_empty(current, "contract"),
                                 current.find("retired") != nullptr};
        }
    }

    ContractDifference run() && {
        check_version(make_sentence({"object.contract", "the contract {}"}, name_), record_);
        check_generation();
        for (const auto& [name, action] : actions_) compare_action(name, *action);
        for (const auto& [name, function] : registered_)
            if (function.contract == name_ && !function.is_retired && !actions_.contains(name))
                result_.say({"action.retired", "The action {} is retired."}, name);
        for (const auto& table : later_.tables) {
            if (!is_index(table.name))
                describe_table_change(earlier_->find_table(table.name), table, result_);
            compare_access(table);
            check_records(table);
        }
        for (const auto& collection : earlier_->tables)
            if (!later_.find_table(collection.name) && !is_index(collection.name))
                result_.say({"collection.removed",
                             "The table {} is no longer used. Its records stay, "
                             "but no later version can use them."},
                            collection.name);
        describe_audit_changes(*earlier_, later_, result_);
        describe_certificate_changes(*earlier_, later_, result_);
        describe_form_changes(*earlier_, later_, result_);
        describe_views_and_labels(*earlier_, later_, result_);
        describe_published_views(*earlier_, later_, result_);
        const auto earlier = make_earlier_draft();
        describe_rights_changes(earlier, draft_, result_);
        describe_ended_offers(earlier, draft_, result_);
        return std::move(result_);
    }

  private:
    [[nodiscard]] ContractDraft make_earlier_draft() const {
        ContractDraft earlier{record_, {}, "", earlier_};
        for (const auto& [name, function] : registered_)
            if (function.contract == name_ && !function.is_retired)
                earlier.functions.push_back(Json::object(
                    {{"name", name}, {"roles", member_or_null(function.record, "roles")}}));
        if (!list_offers(*earlier_).empty()) earlier.source = read_stored_source(record_, state_);
        return earlier;
    }

    void say_takeover(Wording wording, const auto&... values) {
        result_.say(wording, values...);
        result_.takeovers.push_back(result_.sentences.back());
    }

    void check_version(const Sentence& what, const Json& record) {
        if (read_version(record) >= later_.version)
            result_.obstacles.push_back(
                make_sentence({"contract.version_too_low",
                               "The network has version {} of {}, so this one must be higher."},
                              read_version(record), what));
    }

    /// Older code does not know the authors that generation 4 has noted.
    void check_generation() {
        const auto is_signed = [](const Table& table) { return !table.sign_offs.empty(); };
        if (earlier_->generation >= 4 && later_.generation < 4 &&
            std::ranges::any_of(earlier_->tables, is_signed))
            result_.add_hazard(make_english_sentence("This version has the code of an earlier "
                                                     "release, which would weaken its sign-offs. "
                                                     "Propose it with a newer jotchain, or make it "
                                                     "smaller if the compiler warns of its size."));
    }

    /// `what` belongs to another contract.
    void take_from_contract(const Sentence& what, const std::string& owner) {
        if (read_record(state_, ledger::contract_key(owner)).find("retired"))
            say_takeover(
                {"takeover.from_retired", "It takes over {} from the retired contract {}."}, what,
                owner);
        else
            result_.obstacles.push_back(
                make_sentence({"contract.owns", "The contract {} owns {}."}, owner, what));
    }

    void compare_action(const std::string& name, const Json& action) {
        const auto found = registered_.find(name);
        const auto* old = found == registered_.end() ? nullptr : &found->second;
        if (old && old->contract != name_) {
            const auto what = make_sentence({"object.action", "the action {}"}, name);
            if (!old->contract.empty())
                take_from_contract(what, old->contract);
            else if (!old->is_retired)
                say_takeover({"takeover.function", "It takes over the single function {}."}, name);
            check_version(what, old->record);
        }
        if (old && !old->is_retired) return compare_versions(name, old->record, action);
        result_.say({"action.new", "The action {} is new. It is for {}, and uses {}."}, name,
                    name_callers(action), name_collections(action));
        describe_conditions(name, {}, later_.action(name), result_);
        describe_action_readers(name, {}, action, result_);
    }

    void compare_versions(const std::string& name, const Json& old, const Json& action) {
        const auto differs = [&](const char* member) {
            return member_or_null(old, member) != member_or_null(action, member);
        };
        const auto said = result_.sentences.size();
        if (differs("roles"))
            result_.say({"action.callers", "The action {} is for {} instead of {}."}, name,
                        name_callers(action), name_callers(old));
        if (name_collections(old).text != name_collections(action).text)
            result_.say({"action.collections", "The action {} uses {} instead of {}."}, name,
                        name_collections(action), name_collections(old));
        const auto& before = earlier_->action(name);
        const auto& after = later_.action(name);
        describe_conditions(name, before, after, result_);
        describe_action_readers(name, old, action, result_);
        // The arguments of a generated action are the members of its collection.
        if (after.verb == Verb::written || before.collection != after.collection)
            describe_argument_changes(name, old, action, result_);
        if (differs("image"))
            result_.say({"program.changed", "The program of the action {} changes."}, name);
        else if (said == result_.sentences.size() &&
                 (differs("cells") || differs("gas_max") || differs("params") ||
                  (earlier_->is_described && before.spelling != after.spelling)))
            result_.say({"program.limits", "The limits or the texts of the action {} change."},
                        name);
    }

    /// The index behind `unique` and `ref` follows from the other collections.
    [[nodiscard]] bool is_index(const std::string& name) const {
        return name == later_.name_index() && later_.table(name).is_hidden &&
               (earlier_->find_table(name) ? earlier_->table(name).is_hidden
                                           : later_.find_table(name) != nullptr);
    }

    [[nodiscard]] Sentence name_collections(const Json& function) const {
        auto names = loose::list_texts(function, "collections");
        std::erase_if(names, [&](const std::string& name) { return is_index(name); });
        return names.empty() ? make_sentence({"object.no_collection", "no table"})
                             : to_sentence_value(fmt::format("{}", fmt::join(names, ", ")));
    }

    void check_records(const Table& table) {
        LaterCollection later{table};
        for (const auto& [action, function] : actions_)
            if (later_.action(action).is_for_any_owner &&
                std::ranges::contains(loose::list_texts(*function, "collections"), table.name))
                later.has_action_for_any_owner = true;
        for (const auto& hazard : history_.find_hazards(name_, later))
            result_.add_hazard(make_english_sentence(hazard));
    }

    /// Finds the other functions that lose a right to the collection.
    void compare_access(const Table& table) {
        const auto& name = table.name;
        const auto record = read_record(state_, ledger::collection_owner_key(name));
        std::optional<ledger::CollectionOwner> old;
        if (!record.is_null())
            old = {text_or_empty(record, "contract"),
                   member_or_null(record, "shared") == Json{true}};
        const ledger::CollectionOwner owner{name_, table.is_shared};
        if (old && old->contract != name_)
            take_from_contract(make_sentence({"object.collection", "the table {}"}, name),
                               old->contract);
        const auto uses = [&](const auto& function) {
            return std::ranges::contains(loose::list_texts(function.second.record, "collections"),
                                         name);
        };
        if (!old && std::ranges::any_of(registered_, uses))
            say_takeover({"takeover.collection", "It takes over the table {} with its records."},
                         name);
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
        if (contract.empty())
            say_takeover(is_cut_off ? Wording{"function.cannot_use",
                                              "The single function {} can no longer use {}."}
                                    : Wording{"function.cannot_change",
                                              "The single function {} can no longer change {}."},
                         function, collection);
        else
            say_takeover(is_cut_off ? Wording{"action.cannot_use",
                                              "The action {} of {} can no longer use {}."}
                                    : Wording{"action.cannot_change",
                                              "The action {} of {} can no longer change {}."},
                         function, contract, collection);
        if (is_cut_off && contract.empty()) ledger::insert_sorted(result_.cut_off, function);
    }

    const contract::RecordView& state_;
    CollectionHistory history_;
    const ContractDraft& draft_;
    const Register& later_;
    std::string name_;
    Json record_;  // of the registered version, or null
    SharedRegister earlier_;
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

ContractDraft read_registered_version(const Json& record, const ledger::State& state) {
    ContractDraft version{
        ledger::join_contract(record, state), {}, read_stored_source(record, state)};
    for (const auto& name : version.parsed->functions) {
        // A function that the version has kept has a lower number.
        const auto prefix = name + '@';
        std::int64_t last = 0;
        state.for_each_from({"functions", prefix}, [&](auto collection, auto key, auto /*text*/) {
            if (collection != "functions" || !key.starts_with(prefix)) return false;
            const std::int64_t number = std::stoll(std::string{key.substr(prefix.size())});
            if (number <= version.parsed->version) last = std::max(last, number);
            return true;
        });
        version.functions.push_back(
            read_record(state, {"functions", prefix + std::to_string(last)}));
    }
    return version;
}

Sentence name_every_wallet() { return make_sentence({"callers.all", "every wallet"}); }

Sentence announce_contract(const Json& payload, const contract::RecordView& state) {
    const auto name = text_or_empty(payload, "name");
    const auto earlier = read_record(state, ledger::contract_key(name));
    if (earlier.is_null())
        return make_sentence({"contract.new", "Register the contract {} version {}."}, name,
                             read_version(payload));
    return make_sentence(
        {"contract.replaces", "Register the contract {} version {}, which replaces version {}."},
        name, read_version(payload), read_version(earlier));
}

}  // namespace registers
