// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/description_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "registers/access/reader_sources.hpp"
#include "registers/access/readers.hpp"
#include "registers/differences/limit_difference.hpp"
#include "registers/differences/schema_members.hpp"
#include "registers/table.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;
using loose::member_or_null;

namespace {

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

    static MemberSet of_table(const Table& table) {
        MemberSet set{list_schema_members(table.schema.is_null() ? nullptr : &table.schema),
                      table.is_for_owner(), table.history.has_value()};
        if (table.is_declared) set.members.erase("revision");
        // audit_difference.cpp describes the sign-offs.
        for (const auto& sign_off : table.sign_offs)
            std::erase_if(set.members, [&name = sign_off.name](auto& one) {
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

void rename_column(Table& table, const std::string& from, const std::string& to) {
    std::ranges::find(table.columns, from, &Column::name)->name = to;
    auto properties = member_or_null(table.schema, "properties");
    properties.set(to, Json{*properties.find(from)});
    properties.erase(from);
    table.schema.set("properties", std::move(properties));
    if (auto* required = table.schema.find_mutable("required"); required && required->array())
        std::ranges::replace(*required->array(), Json{from}, Json{to});
    for (auto* names : {&table.initial, &table.readers}) std::ranges::replace(*names, from, to);
    auto& lineage = table.lineage;
    if (const auto value = lineage.defaults.extract(from)) lineage.defaults[to] = value.mapped();
    for (auto& old : lineage.replaced | std::views::values)
        if (old == from) old = to;
    for (auto& check : table.checks)
        if (check.purpose == Check::Purpose::requires_column && check.column == from)
            check.source.replace(check.source.rfind(from), from.size(), to);
}

/// Says which columns get a new name, and returns the earlier table with these names.
Table describe_renames(Table before, const Table& after, ContractDifference& result) {
    for (const auto& [name, former] : after.lineage.former_names)
        for (const auto& old : former) {
            if (!before.has_objects || before.find(name) || !before.find(old)) continue;
            result.say({"member.renamed", "{} is renamed to {}."}, name_member(after.name, old),
                       name);
            rename_column(before, old, name);
        }
    return before;
}

/// Returns the stored columns in the order of their names.
std::vector<std::string> list_sorted_columns(const Table& table) {
    auto names = table.has_objects ? table.list_names() : std::vector<std::string>{};
    std::ranges::sort(names);
    return names;
}

/// One column of one version.  It is empty if the version lacks it.
struct ColumnVersion {
    ColumnVersion(const Table& table, const std::string& name)
        : column{table.find(name) != nullptr ? *table.find(name) : Column{}},
          stored_default(table.lineage.defaults.contains(name) ? table.lineage.defaults.at(name)
                                                               : Json{}),
          other_default(column.default_value == stored_default ? Json{} : column.default_value),
          successor{table.lineage.find_successor(name)},
          is_initial{std::ranges::contains(table.initial, name)} {}

    Column column;
    Json stored_default;
    Json other_default;  // for new records; null if they get the same
    std::string successor;
    bool is_initial;
};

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

void describe_column_rules(const Sentence& subject, const ColumnVersion& before,
                           const ColumnVersion& after, ContractDifference& result) {
    if (before.stored_default != after.stored_default)
        describe_default(subject, before.stored_default, after.stored_default, result);
    if (!after.stored_default.is_null() && after.other_default != before.other_default)
        result.say({"member.default_for_new",
                    "{} has the default {} in new records. Stored records stay as they are."},
                   subject, base::write_json(after.column.default_value));
    describe_retired_choices(subject, before.column, after.column, result);
    if (after.successor != before.successor && after.successor.empty())
        result.say({"member.restored", "{} can get new values again."}, subject);
    else if (after.successor != before.successor)
        result.say({"member.replaced", "{} is replaced by {}, and gets no new values."}, subject,
                   after.successor);
    if (before.column.is_unique != after.column.is_unique)
        result.say(after.column.is_unique ? Wording{"member.unique", "{} is unique."}
                                          : Wording{"member.not_unique", "{} is no longer unique."},
                   subject);
    if (before.is_initial != after.is_initial)
        result.say(after.is_initial
                       ? Wording{"member.initial", "{} is not set by callers of create and update."}
                       : Wording{"member.not_initial",
                                 "{} can now be set by callers of create and update."},
                   subject);
}

constexpr Wording kFormulaChanged{"formula.changed", "{} is computed as `{}` instead of `{}`."};

std::map<std::string, const Column*> list_derived_by_name(const Table& table) {
    std::map<std::string, const Column*> columns;
    for (const auto& column : table.derived) columns.emplace(column.name, &column);
    return columns;
}

void describe_derived_changes(const Table& before, const Table& after, ContractDifference& result) {
    const auto& collection = after.name;
    const auto old = list_derived_by_name(before);
    const auto columns = list_derived_by_name(after);
    for (const auto& column : old)
        if (!columns.contains(column.first))
            result.say({"derived.removed", "{} is no longer computed when it is read."},
                       name_member(collection, column.first));
    for (const auto& [name, column] : columns) {
        const auto& formula = column->formula;
        if (!old.contains(name)) {
            result.say({"derived.new", "{} is computed as `{}` when it is read, and is not stored. "
                                       "Statements and sign-offs cover only its inputs."},
                       name_member(collection, name), formula);
            continue;
        }
        if (const auto& earlier = old.at(name)->formula; earlier != formula)
            result.say(kFormulaChanged, name_member(collection, name), formula, earlier);
        if (column->type.decimals != old.at(name)->type.decimals)
            result.say({"derived.decimals", "{} is rounded to {} decimals."},
                       name_member(collection, name), column->type.decimals);
    }
}

void describe_formulas(const Table& before, const Table& after, ContractDifference& result) {
    const auto& collection = after.name;
    bool is_outdated = false;
    for (const auto& name : list_sorted_columns(after)) {
        const auto* earlier = before.find(name);
        const auto old = earlier != nullptr ? earlier->formula : "";
        const auto& formula = after.column(name).formula;
        if (old == formula) continue;
        const auto subject = name_member(collection, name);
        if (formula.empty())
            result.say(
                {"formula.removed", "{} is no longer computed. Records keep its last values."},
                subject);
        else if (!old.empty())
            result.say(kFormulaChanged, subject, formula, old);
        else
            result.say({"formula.new", "{} is computed as `{}`."}, subject, formula);
        if (old.empty() && earlier != nullptr)
            result.say_also({"formula.replaces_values", "That replaces its stored values."});
        is_outdated = is_outdated || !formula.empty();
    }
    if (!is_outdated) return;
    result.say({"formula.outdated", "The records of {} are outdated until they are recomputed."},
               collection);
    if (!after.sign_offs.empty())
        result.say_also(
            {"formula.needs_sign_offs", "A record whose values change then needs new sign-offs."});
}

void describe_numbers(const Table& before, const Table& after, ContractDifference& result) {
    const auto& collection = after.name;
    for (const auto& column : after.columns)
        if (const auto& pattern = column.number_pattern;
            pattern && pattern != before.column(column.name).number_pattern)
            result.say({"number.office", "New records get a number in {}, of the form {}."},
                       name_member(collection, column.name),
                       base::quote_json(pattern->empty() ? "{0}" : *pattern));
    if (!before.number_pattern || after.number_pattern == before.number_pattern) return;
    const auto pattern = after.number_pattern.value_or("");
    if (!after.number_pattern)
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
        if (!std::ranges::contains(after, text)) result.say(if_removed, subject, text);
    for (const auto& text : after)
        if (!std::ranges::contains(before, text))
            added.push_back(make_sentence(if_added, subject, text));
    result.sentences.insert(result.sentences.end(), added.begin(), added.end());
    return added;
}

void describe_table_readers(const Table& before, const Table& after, ContractDifference& result) {
    const auto added =
        describe_list_change(after.name, before.readers, after.readers,
                             {"collection.reader_added",
                              "New private values of {} are also for the organisation in {}."},
                             {"collection.reader_removed",
                              "New private values of {} need not be for the organisation in {}."},
                             result);
    if (!before.name.empty())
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

void describe_checks(const Table& before, const Table& after, ContractDifference& result) {
    const auto& collection = after.name;
    if (before.is_closed() != after.is_closed())
        result.say(after.is_closed()
                       ? Wording{"collection.closed",
                                 "The table {} is closed, so that its private values can be erased "
                                 "and it can be retired. Nobody can add or change a record."}
                       : Wording{"collection.reopened", "The table {} is open again."},
                   collection);
    const auto list_other_checks = [](const Table& table) {
        std::vector<std::string> checks;
        for (const auto& check : table.checks)
            if (check.purpose != Check::Purpose::closes_table) checks.push_back(check.source);
        return checks;
    };
    describe_list_change(collection, list_other_checks(before), list_other_checks(after),
                         {"collection.check_added",
                          "The table {} now checks `{}`. A stored record that fails this must "
                          "be corrected with its next change."},
                         {"collection.check_removed", "The table {} no longer checks `{}`."},
                         result);
}

std::map<std::string, Json> list_views_by_name(const Register& contract) {
    std::map<std::string, Json> views;
    for (const auto& view : contract.views) views.emplace(view.name, view.spelling);
    return views;
}

}  // namespace

void describe_table_change(const Table* before, const Table& after, ContractDifference& result) {
    const auto& name = after.name;
    const auto& sentences = result.sentences;
    const auto members = MemberSet::of_table(after);
    const auto said = sentences.size();
    if (before == nullptr) result.say({"collection.new", "The contract gets the table {}."}, name);
    const auto compare_flag = [&](bool Table::* flag, Wording if_on, Wording if_off) {
        if (after.*flag != (before != nullptr && before->*flag))
            result.say(after.*flag ? if_on : if_off, name);
    };
    compare_flag(
        &Table::is_owned,
        {"collection.owned", "The table {} is owned: each record belongs to an organisation."},
        {"collection.not_owned", "The table {} is no longer owned: its records are not "
                                 "protected from other organisations."});
    compare_flag(&Table::is_shared,
                 {"collection.shared", "The table {} is shared: other contracts can read it."},
                 {"collection.not_shared", "The table {} is no longer shared."});
    if (before == nullptr) {
        for (const auto& [path, member] : members.members)
            if (member.is_private)
                result.say({"member.audience", "{} is {}."}, name_member(name, path),
                           name_audience(members.audience(member)));
        describe_table_readers({}, after, result);
        return;
    }
    const auto renamed = describe_renames(*before, after, result);
    compare_member_sets(MemberKind::stored, name, MemberSet::of_table(renamed), members, result);
    for (const auto& column : list_sorted_columns(after))
        if (column != "revision")
            describe_column_rules(name_member(name, column), {renamed, column}, {after, column},
                                  result);
    describe_checks(renamed, after, result);
    describe_formulas(renamed, after, result);
    describe_derived_changes(renamed, after, result);
    describe_numbers(renamed, after, result);
    describe_table_readers(renamed, after, result);
    if (before->key.empty() && !after.key.empty())
        result.say({"collection.key", "The table {} has the key ({}). Generated actions find "
                                      "only the records that are stored under it."},
                   name, fmt::format("{}", fmt::join(after.key, ", ")));
    if (said == sentences.size() && after.spelling != before->spelling)
        result.say({"collection.description", "The description of the table {} changes."}, name);
}

void describe_argument_changes(const std::string& action, const Json& before, const Json& after,
                               ContractDifference& result) {
    compare_member_sets(MemberKind::argument, action, MemberSet::of_action(before),
                        MemberSet::of_action(after), result);
}

void describe_conditions(const std::string& action, const Action& before, const Action& after,
                         ContractDifference& result) {
    const auto& old = before.condition;
    const auto& condition = after.condition;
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
    if (const bool needs_reason = after.reason == Reason::required;
        needs_reason != (before.reason == Reason::required))
        result.say(needs_reason
                       ? Wording{"action.reason", "The action {} needs a reason."}
                       : Wording{"action.no_reason", "The action {} no longer needs a reason."},
                   action);
    if (after.needs_own_key != before.needs_own_key)
        result.say(after.needs_own_key
                       ? Wording{"action.own_key", "The action {} needs an own key."}
                       : Wording{"action.no_own_key", "The action {} no longer needs an own key."},
                   action);
    if (after.is_for_any_owner != before.is_for_any_owner)
        result.say(
            after.is_for_any_owner
                ? Wording{"action.any_owner",
                          "The action {} can change the records of all organisations."}
                : Wording{"action.not_any_owner",
                          "The action {} can no longer change the records of other organisations."},
            action);
    const auto list_parties = [](const Action& version) {
        auto names = version.parties;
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

void describe_views_and_labels(const Register& before, const Register& after,
                               ContractDifference& result) {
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
    if (said == result.sentences.size() &&
        !std::ranges::equal(before.views, after.views, {}, &View::spelling, &View::spelling))
        result.say({"view.order", "The order of the views changes."});
    if (!before.is_described) return;
    if (before.label_spelling != after.label_spelling)
        result.say({"contract.labels", "The labels change."});
    if (before.time_zone != after.time_zone && after.time_zone.empty())
        result.say({"contract.no_time_zone", "The contract no longer names a time zone."});
    else if (before.time_zone != after.time_zone)
        result.say({"contract.time_zone", "Times are typed and shown in the time zone {}."},
                   after.time_zone);
    if (before.utc_offset.minutes != after.utc_offset.minutes)
        result.say(
            {"contract.utc_offset", "The day of the contract follows UTC{} instead of UTC{}."},
            after.utc_offset.write(), before.utc_offset.write());
}

}  // namespace registers
