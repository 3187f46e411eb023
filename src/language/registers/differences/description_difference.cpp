// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/description_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "lang/utc_offset.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "registers/closed_tables.hpp"
#include "registers/differences/limit_difference.hpp"
#include "registers/differences/schema_members.hpp"
#include "registers/reader_sources.hpp"
#include "registers/schema.hpp"
#include "registers/table.hpp"
#include "registers/time_zone.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;
using loose::member_or_null;

namespace {

/// Who can read a value.  A later enumerator includes the readers of the earlier ones.
enum class Audience : std::uint8_t { owner, role, everyone };

Sentence name_audience(Audience audience) {
    switch (audience) {
        case Audience::owner:
            return make_sentence(
                {"audience.owner", "private, for its owner and the organisations that it names"});
        case Audience::role:
            return make_sentence({"audience.role", "private, for all readers of its table"});
        case Audience::everyone: return make_sentence({"audience.everyone", "public"});
    }
    std::unreachable();
}

/// The members of a collection, or the arguments of an action.
struct MemberSet {
    SchemaMembers members;
    bool is_for_owner = false;  // its private values are restricted to organisations
    bool keeps_history = false;

    static MemberSet of_collection(const Json& entry) {
        const auto description = Table::parse(entry);
        MemberSet set{list_schema_members(entry.find("schema")), description.is_for_owner,
                      entry.find("history") != nullptr};
        if (description.is_declared) set.members.erase("revision");
        // audit_difference.cpp describes the sign-offs.
        for (const Json& sign_off : loose::items_or_none(member_or_null(entry, "signs")))
            std::erase_if(set.members, [name = loose::text_or_empty(sign_off, "name")](auto& one) {
                return one.first == name || one.first.starts_with(name + '.');
            });
        return set;
    }
    static MemberSet of_action(const Json& function) {
        const auto& params = member_or_null(function, "params");
        return {list_schema_members(&params), contract::has_readers_argument(params)};
    }
    [[nodiscard]] Audience audience(const SchemaMember& member) const {
        if (!member.is_private) return Audience::everyone;
        return is_for_owner ? Audience::owner : Audience::role;
    }
};

enum class MemberKind : std::uint8_t { stored, argument };

Sentence name_member(const std::string& owner, const std::string& path,
                     MemberKind kind = MemberKind::stored) {
    if (path.empty()) return make_sentence({"subject.each_value", "Each value of {}"}, owner);
    return make_sentence(kind == MemberKind::stored
                             ? Wording{"subject.member", "The column {} of {}"}
                             : Wording{"subject.argument", "The argument {} of {}"},
                         path, owner);
}

void compare_member_sets(MemberKind kind, const std::string& owner, const MemberSet& before,
                         const MemberSet& after, ContractDifference& result) {
    auto narrowest_removed = Audience::everyone;
    for (const auto& [path, member] : before.members) {
        if (after.members.contains(path)) continue;
        result.say({"member.removed", "{} is removed."}, name_member(owner, path, kind));
        if (member.is_private && kind == MemberKind::stored)
            result.say_also(
                after.keeps_history
                    ? Wording{"member.stays_in_history",
                              "Its private values stay in the history, and can still be erased."}
                    : Wording{"member.erase_first", "Records keep its private values until their "
                                                    "next change. Erase them first."});
        narrowest_removed = std::min(narrowest_removed, before.audience(member));
    }
    for (const auto& [path, member] : after.members) {
        const auto subject = name_member(owner, path, kind);
        const auto audience = after.audience(member);
        const auto old = before.members.find(path);
        // A new member may be a removed one under another name.
        auto earlier = narrowest_removed;
        if (old == before.members.end()) {
            result.say({"member.new", "{} is new, and {}."}, subject, name_audience(audience));
        } else {
            describe_limit_changes(subject, path, old->second.type, member.type, result);
            if (old->second.is_required != member.is_required)
                result.say(member.is_required ? Wording{"member.required", "{} becomes required."}
                                              : Wording{"member.optional", "{} becomes optional."},
                           subject);
            earlier = before.audience(old->second);
            if (earlier != audience)
                result.say({"member.audience_changed", "{} becomes {}. It was {}."}, subject,
                           name_audience(audience), name_audience(earlier));
        }
        if (audience > earlier) result.new_readers.push_back(result.sentences.back());
    }
}

/// Says which members get a new name, and returns the earlier entry with these names.
Json describe_renames(const std::string& collection, Json before, const Json& after,
                      ContractDifference& result) {
    const auto move_member = [](Json& parent, const char* part, const std::string& from,
                                const std::string& to) {
        auto object = member_or_null(parent, part);
        if (!object.find(from)) return;
        object.set(to, *object.find(from));
        object.erase(from);
        parent.set(part, std::move(object));
    };
    const auto rename_item = [](Json& parent, const char* part, const std::string& from,
                                const std::string& to) {
        auto names = loose::list_texts(parent, part);
        std::ranges::replace(names, from, to);
        if (!names.empty()) parent.set(part, ledger::strings_to_json(names));
    };
    for (const auto& [name, former] : loose::members_or_none(after, "was"))
        for (const auto& old : loose::list_texts(former)) {
            auto schema = member_or_null(before, "schema");
            const auto& members = member_or_null(schema, "properties");
            if (members.find(name) || !members.find(old)) continue;
            result.say({"member.renamed", "{} is renamed to {}."}, name_member(collection, old),
                       name);
            move_member(schema, "properties", old, name);
            rename_item(schema, "required", old, name);
            before.set("schema", std::move(schema));
            for (const char* part :
                 {"computed", "create_defaults", "defaults", "replaced", "retired"})
                move_member(before, part, old, name);
            for (const char* list : {"initial", "readers", "unique"})
                rename_item(before, list, old, name);
            rename_item(before, "checks", "exists(" + old + ')', "exists(" + name + ')');
        }
    return before;
}

void describe_default(const Sentence& subject, const Json& before, const Json& after,
                      ContractDifference& result) {
    if (after.is_null())
        result.say({"member.default_removed", "{} no longer has the default {}."}, subject,
                   base::write_json(before));
    else if (before.is_null())
        result.say(
            {"member.default_new", "{} has the default {}, also in stored records that lack it."},
            subject, base::write_json(after));
    else
        result.say({"member.default_changed",
                    "{} has the default {} instead of {}, also in stored records that lack it."},
                   subject, base::write_json(after), base::write_json(before));
}

void describe_member_rules(const std::string& collection, const Json& before, const Json& after,
                           ContractDifference& result) {
    for (const auto& member : list_member_schemas(member_or_null(after, "schema"))) {
        const auto& name = member.name;
        if (name == "revision") continue;
        const auto subject = name_member(collection, name);
        const auto& old = member_or_null(member_or_null(before, "defaults"), name);
        const auto& value = member_or_null(member_or_null(after, "defaults"), name);
        if (old != value) describe_default(subject, old, value, result);
        if (const auto& next = loose::part_or_null(after, {"create_defaults", name});
            !value.is_null() && next != loose::part_or_null(before, {"create_defaults", name}))
            result.say({"member.default_for_new",
                        "{} has the default {} in new records. Stored records stay as they are."},
                       subject, base::write_json(next.is_null() ? value : next));
        describe_retired_choices(subject, loose::part_or_null(before, {"retired", name}),
                                 loose::part_or_null(after, {"retired", name}), result);
        const auto compare_list = [&](const char* list, Wording if_in, Wording if_out) {
            const auto has = [&](const Json& entry) {
                return std::ranges::count(loose::list_texts(entry, list), name) > 0;
            };
            if (has(before) != has(after)) result.say(has(after) ? if_in : if_out, subject);
        };
        const auto& successor = loose::part_or_null(after, {"replaced", name});
        if (successor != loose::part_or_null(before, {"replaced", name})) {
            if (successor.string() == nullptr)
                result.say({"member.restored", "{} can get new values again."}, subject);
            else
                result.say({"member.replaced", "{} is replaced by {}, and gets no new values."},
                           subject, *successor.string());
        }
        compare_list("unique", {"member.unique", "{} is unique."},
                     {"member.not_unique", "{} is no longer unique."});
        compare_list("initial",
                     {"member.initial", "{} is not set by callers of create and update."},
                     {"member.not_initial", "{} can now be set by callers of create and update."});
    }
}

constexpr Wording kFormulaChanged{"formula.changed", "{} is computed as `{}` instead of `{}`."};

std::map<std::string, Json> list_derived_by_name(const Json& entry) {
    std::map<std::string, Json> columns;
    for (const Json& column : loose::items_or_none(member_or_null(entry, "derived")))
        columns.emplace(loose::text_or_empty(column, "name"), column);
    return columns;
}

void describe_derived_changes(const std::string& collection, const Json& before, const Json& after,
                              ContractDifference& result) {
    const auto count_decimals = [](const Json& column) {
        return read_member_type(member_or_null(column, "schema")).decimals;
    };
    const auto old = list_derived_by_name(before);
    const auto columns = list_derived_by_name(after);
    for (const auto& column : old)
        if (!columns.contains(column.first))
            result.say({"derived.removed", "{} is no longer computed when it is read."},
                       name_member(collection, column.first));
    for (const auto& [name, column] : columns) {
        const auto formula = loose::text_or_empty(column, "formula");
        if (!old.contains(name)) {
            result.say({"derived.new", "{} is computed as `{}` when it is read, and is not stored. "
                                       "Statements and sign-offs cover only its inputs."},
                       name_member(collection, name), formula);
            continue;
        }
        if (const auto earlier = loose::text_or_empty(old.at(name), "formula"); earlier != formula)
            result.say(kFormulaChanged, name_member(collection, name), formula, earlier);
        if (count_decimals(column) != count_decimals(old.at(name)))
            result.say({"derived.decimals", "{} is rounded to {} decimals."},
                       name_member(collection, name), count_decimals(column));
    }
}

void describe_formulas(const std::string& collection, const Json& before, const Json& after,
                       ContractDifference& result) {
    bool is_outdated = false;
    for (const auto& member : list_member_schemas(member_or_null(after, "schema"))) {
        const auto old = loose::text_or_empty(member_or_null(before, "computed"), member.name);
        const auto formula = loose::text_or_empty(member_or_null(after, "computed"), member.name);
        if (old == formula) continue;
        const auto subject = name_member(collection, member.name);
        if (formula.empty())
            result.say(
                {"formula.removed", "{} is no longer computed. Records keep its last values."},
                subject);
        else if (!old.empty())
            result.say(kFormulaChanged, subject, formula, old);
        else
            result.say({"formula.new", "{} is computed as `{}`."}, subject, formula);
        if (old.empty() &&
            !find_member_schema(member_or_null(before, "schema"), member.name).is_null())
            result.say_also({"formula.replaces_values", "That replaces its stored values."});
        is_outdated = is_outdated || !formula.empty();
    }
    if (!is_outdated) return;
    result.say({"formula.outdated", "The records of {} are outdated until they are recomputed."},
               collection);
    if (after.find("signs") != nullptr)
        result.say_also(
            {"formula.needs_sign_offs", "A record whose values change then needs new sign-offs."});
}

void describe_numbers(const std::string& collection, const Json& before, const Json& after,
                      ContractDifference& result) {
    const auto& number = member_or_null(after, "number");
    if (before.find("number") == nullptr || number == *before.find("number")) return;
    const auto pattern = loose::text_or_empty(number, "pattern");
    if (number.is_null())
        result.say({"number.removed", "The table {} no longer gives running numbers."}, collection);
    else
        result.say({"number.changed",
                    "New records of {} get numbers of the form {}. Stored ones keep theirs."},
                   collection, base::quote_json(pattern.empty() ? "{0}" : pattern));
}

/// Says which texts were added and removed.  Each wording takes the subject and one of the texts.
/// Returns the sentences about the added ones.
std::vector<Sentence> describe_list_change(const std::string& subject,
                                           const std::vector<std::string>& before,
                                           const std::vector<std::string>& after, Wording if_added,
                                           Wording if_removed, ContractDifference& result) {
    std::vector<Sentence> added;
    for (const auto& text : before)
        if (std::ranges::count(after, text) == 0) result.say(if_removed, subject, text);
    for (const auto& text : after)
        if (std::ranges::count(before, text) == 0)
            added.push_back(make_sentence(if_added, subject, text));
    result.sentences.insert(result.sentences.end(), added.begin(), added.end());
    return added;
}

void describe_collection_readers(const std::string& collection, const Json& before,
                                 const Json& after, ContractDifference& result) {
    const auto added = describe_list_change(
        collection, loose::list_texts(before, "readers"), loose::list_texts(after, "readers"),
        {"collection.reader_added",
         "New private values of {} are also for the organisation in {}."},
        {"collection.reader_removed",
         "New private values of {} need not be for the organisation in {}."},
        result);
    if (!before.is_null())
        result.new_readers.insert(result.new_readers.end(), added.begin(), added.end());
}

/// Names each place in which clients find a reader, such as `buyer` or `lots[lot].buyer`.
std::vector<std::string> name_reader_sources(const Json& function) {
    std::vector<std::string> names;
    for (const auto& source : read_reader_sources(member_or_null(function, "params"))) {
        if (!source.argument.empty()) names.push_back(source.argument);
        if (!source.collection.empty())
            names.push_back(fmt::format("{}[{}].{}", source.collection, source.key, source.member));
    }
    return names;
}

void describe_checks(const std::string& collection, const Json& before, const Json& after,
                     ContractDifference& result) {
    if (is_closed_table(before) != is_closed_table(after))
        result.say(is_closed_table(after)
                       ? Wording{"collection.closed",
                                 "The table {} is closed, so that its private values can be erased "
                                 "and it can be retired. Nobody can add or change a record."}
                       : Wording{"collection.reopened", "The table {} is open again."},
                   collection);
    const auto list_other_checks = [](const Json& entry) {
        auto checks = loose::list_texts(entry, "checks");
        std::erase(checks, kClosingCheck);
        return checks;
    };
    describe_list_change(collection, list_other_checks(before), list_other_checks(after),
                         {"collection.check_added",
                          "The table {} now checks `{}`. A stored record that fails this must "
                          "be corrected with its next change."},
                         {"collection.check_removed", "The table {} no longer checks `{}`."},
                         result);
}

std::map<std::string, Json> list_views_by_name(const Json& description) {
    std::map<std::string, Json> views;
    if (const auto* list = member_or_null(description, "views").array())
        for (const Json& view : *list) views.emplace(loose::text_or_empty(view, "name"), view);
    return views;
}

}  // namespace

void describe_collection_change(const std::string& name, const Json* before, const Json& after,
                                ContractDifference& result) {
    const auto& sentences = result.sentences;
    const auto members = MemberSet::of_collection(after);
    const auto said = sentences.size();
    if (before == nullptr) result.say({"collection.new", "The contract gets the table {}."}, name);
    const auto compare_flag = [&](const char* flag, Wording if_on, Wording if_off) {
        const bool is_on = after.find(flag) != nullptr;
        if (is_on != (before != nullptr && before->find(flag) != nullptr))
            result.say(is_on ? if_on : if_off, name);
    };
    compare_flag(
        "owned",
        {"collection.owned", "The table {} is owned: each record belongs to an organisation."},
        {"collection.not_owned", "The table {} is no longer owned: its records are not "
                                 "protected from other organisations."});
    compare_flag("shared",
                 {"collection.shared", "The table {} is shared: other contracts can read it."},
                 {"collection.not_shared", "The table {} is no longer shared."});
    if (before == nullptr) {
        for (const auto& [path, member] : members.members)
            if (member.is_private)
                result.say({"member.audience", "{} is {}."}, name_member(name, path),
                           name_audience(members.audience(member)));
        describe_collection_readers(name, {}, after, result);
        return;
    }
    const auto renamed = describe_renames(name, *before, after, result);
    compare_member_sets(MemberKind::stored, name, MemberSet::of_collection(renamed), members,
                        result);
    describe_member_rules(name, renamed, after, result);
    describe_checks(name, renamed, after, result);
    describe_formulas(name, renamed, after, result);
    describe_derived_changes(name, renamed, after, result);
    describe_numbers(name, renamed, after, result);
    describe_collection_readers(name, renamed, after, result);
    if (!before->find("key") && after.find("key"))
        result.say({"collection.key", "The table {} has the key ({}). Generated actions find "
                                      "only the records that are stored under it."},
                   name, fmt::format("{}", fmt::join(loose::list_texts(after, "key"), ", ")));
    const auto without_announced = [](Json entry) {
        for (const char* part : {"certificate", "history", "rights", "signs"}) entry.erase(part);
        return entry;
    };
    if (said == sentences.size() && without_announced(after) != without_announced(*before))
        result.say({"collection.description", "The description of the table {} changes."}, name);
}

void describe_argument_changes(const std::string& action, const Json& before, const Json& after,
                               ContractDifference& result) {
    compare_member_sets(MemberKind::argument, action, MemberSet::of_action(before),
                        MemberSet::of_action(after), result);
}

void describe_conditions(const std::string& action, const Json& before, const Json& after,
                         ContractDifference& result) {
    const auto old = loose::text_or_empty(before, "condition");
    const auto condition = loose::text_or_empty(after, "condition");
    if (condition.empty() && !old.empty())
        result.say({"action.condition_removed", "The action {} no longer has the condition `{}`."},
                   action, old);
    else if (old.empty() && !condition.empty())
        result.say({"action.condition_new", "The action {} has the condition `{}`."}, action,
                   condition);
    else if (condition != old)
        result.say(
            {"action.condition_changed", "The action {} has the condition `{}` instead of `{}`."},
            action, condition, old);
    if (const bool needs_reason = loose::text_or_empty(after, "reason") == "required";
        needs_reason != (loose::text_or_empty(before, "reason") == "required"))
        result.say(needs_reason
                       ? Wording{"action.reason", "The action {} needs a reason."}
                       : Wording{"action.no_reason", "The action {} no longer needs a reason."},
                   action);
    if (const bool needs_own_key = after.find("own_key") != nullptr;
        needs_own_key != (before.find("own_key") != nullptr))
        result.say(needs_own_key
                       ? Wording{"action.own_key", "The action {} needs an own key."}
                       : Wording{"action.no_own_key", "The action {} no longer needs an own key."},
                   action);
    if (const bool is_for_any = after.find("any_owner") != nullptr;
        is_for_any != (before.find("any_owner") != nullptr))
        result.say(
            is_for_any
                ? Wording{"action.any_owner",
                          "The action {} can change the records of all organisations."}
                : Wording{"action.not_any_owner",
                          "The action {} can no longer change the records of other organisations."},
            action);
    const auto list_parties = [](const Json& entry) {
        auto names = loose::list_texts(entry, "for");
        std::erase(names, "owner");
        return names;
    };
    describe_list_change(
        action, list_parties(before), list_parties(after),
        {"action.party_added",
         "The action {} lets the organisation in {} change the record of another owner."},
        {"action.party_removed",
         "The action {} no longer lets the organisation in {} change a record."},
        result);
}

void describe_action_readers(const std::string& action, const Json& before, const Json& after,
                             ContractDifference& result) {
    const auto added = describe_list_change(
        action, name_reader_sources(before), name_reader_sources(after),
        {"action.reader_added",
         "The action {} shares its private values with the organisation in {}."},
        {"action.reader_removed",
         "The action {} no longer shares its private values with the organisation in {}."},
        result);
    if (!before.is_null())
        result.new_readers.insert(result.new_readers.end(), added.begin(), added.end());
}

/// Returns the other labels of a description.
Json omit_zone(const Json& description) {
    auto labels = member_or_null(description, "labels");
    if (labels.find(kZoneLanguage) == nullptr) return labels;
    labels.erase(kZoneLanguage);
    return labels.members()->empty() ? Json{} : labels;
}

void describe_time_zone(const Json& before, const Json& after, ContractDifference& result) {
    const auto zone = read_time_zone(Json::object({{"description", after}}));
    if (zone == read_time_zone(Json::object({{"description", before}}))) return;
    if (zone.empty())
        result.say({"contract.no_time_zone", "The contract no longer names a time zone."});
    else
        result.say({"contract.time_zone", "Times are typed and shown in the time zone {}."}, zone);
}

void describe_views_and_labels(const Json& before, const Json& after, ContractDifference& result) {
    const auto say = [&](const std::string& view, Wording wording) {
        result.say(wording, base::quote_json(view));
    };
    const auto said = result.sentences.size();
    const auto old = list_views_by_name(before);
    const auto views = list_views_by_name(after);
    for (const auto& view : old)
        if (!views.contains(view.first))
            say(view.first, {"view.removed", "The view {} is removed."});
    for (const auto& [name, view] : views) {
        if (!old.contains(name))
            say(name, {"view.new", "The view {} is new."});
        else if (old.at(name) != view)
            say(name, {"view.changed", "The view {} changes."});
    }
    const auto differs = [&](const char* part) {
        return member_or_null(before, part) != member_or_null(after, part);
    };
    if (said == result.sentences.size() && differs("views"))
        result.say({"view.order", "The order of the views changes."});
    if (!before.is_null() && omit_zone(before) != omit_zone(after))
        result.say({"contract.labels", "The labels change."});
    if (!before.is_null()) describe_time_zone(before, after, result);
    if (!before.is_null() && differs("utc_offset")) {
        const auto name_offset = [](const Json& description) {
            return lang::read_utc_offset(Json::object({{"description", description}})).write();
        };
        result.say(
            {"contract.utc_offset", "The day of the contract follows UTC{} instead of UTC{}."},
            name_offset(after), name_offset(before));
    }
}

}  // namespace registers
