// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/audit_difference.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace registers {

namespace {

constexpr std::int64_t kUntilErased = INT64_MAX;

/// Returns 0 if the table keeps no history.
std::int64_t count_kept_years(const Table& table) {
    return table.history ? table.history->years.value_or(kUntilErased) : 0;
}

Sentence name_kept_period(std::int64_t years) {
    if (years == kUntilErased)
        return make_sentence({"period.until_erased", "until they are erased"});
    return make_sentence(years == 1 ? Wording{"period.year", "for {} year"}
                                    : Wording{"period.years", "for {} years"},
                         years);
}

/// An `erase` of an older generation clears only the present values.
bool can_erase_earlier_values(const Register& contract, const std::string& collection) {
    return contract.generation >= 3 && contract.find_action(collection, Verb::erase) != nullptr;
}

std::map<std::string, SignOff> list_sign_offs_by_name(const Table& table) {
    std::map<std::string, SignOff> all;
    for (const auto& one : table.sign_offs) all.emplace(one.name, one);
    return all;
}

void describe_history_change(const Table& before, const Table& after, ContractDifference& result) {
    const auto& collection = after.name;
    const auto old = count_kept_years(before);
    const auto years = count_kept_years(after);
    if (old == years) return;
    if (years == 0)
        result.say(
            {"history.ended", "The table {} no longer keeps earlier private values and files."},
            collection);
    else
        result.say({"history.kept", "The table {} keeps earlier private values and files {}."},
                   collection, name_kept_period(years));
    if (years < old)
        result.say_also({"history.existing_stay", "Those that exist already stay {}."},
                        name_kept_period(old));
}

void describe_sign_off_changes(const Table& before, const Table& after,
                               ContractDifference& result) {
    const auto& collection = after.name;
    auto earlier = list_sign_offs_by_name(before);
    const auto later = list_sign_offs_by_name(after);
    for (const auto& one : earlier)
        if (!later.contains(one.first))
            result.say(
                {"sign_off.removed", "The sign-off {} of {} is removed, also from signed records."},
                one.first, collection);
    for (const auto& item : later) {
        const auto& sign_off = item.second;
        const bool is_new = !earlier.contains(item.first);
        const auto& old = earlier[item.first];
        const auto meaning = base::quote_json(sign_off.meaning);
        if (is_new)
            result.say({"sign_off.new", "The sign-off {} of {} is new, and means {}."}, item.first,
                       collection, meaning);
        else if (old.meaning != sign_off.meaning)
            result.say({"sign_off.meaning",
                        "The sign-off {} of {} means {}. Signed records keep their meaning."},
                       item.first, collection, meaning);
        const auto compare_flag = [&](bool SignOff::* flag, Wording if_on, Wording if_off) {
            if (sign_off.*flag != old.*flag)
                result.say(sign_off.*flag ? if_on : if_off, item.first, collection);
        };
        compare_flag(
            &SignOff::excludes_authors,
            before.name.empty()
                ? Wording{"sign_off.refuses_authors",
                          "The sign-off {} of {} refuses the authors of a record."}
                : Wording{"sign_off.refuses_new_authors",
                          "The sign-off {} of {} refuses those who write a record from now on."},
            {"sign_off.allows_authors",
             "The sign-off {} of {} no longer refuses the authors of a record."});
        compare_flag(&SignOff::locks, {"sign_off.locks", "The sign-off {} of {} locks a record."},
                     {"sign_off.unlocks", "The sign-off {} of {} no longer locks a record."});
    }
}

}  // namespace

void describe_audit_changes(const Register& before, const Register& after,
                            ContractDifference& result) {
    for (const auto& table : after.tables) {
        describe_history_change(before.table(table.name), table, result);
        describe_sign_off_changes(before.table(table.name), table, result);
    }
    for (const auto& table : before.tables) {
        const auto& name = table.name;
        if (!can_erase_earlier_values(before, name) || can_erase_earlier_values(after, name))
            continue;
        // The node takes this version only when the values are erased.
        if (table.is_closed() && after.find_table(name) == nullptr) continue;
        if (!table.history) {
            result.say({"history.erase_first",
                        "If an earlier version has kept private values of {}, no "
                        "action can erase them any more. Erase them first."},
                       name);
            continue;
        }
        result.add_hazard(make_sentence({"history.needs_erase",
                                         "The table {} keeps earlier private values, and nobody "
                                         "could erase them. Keep it, and its right `erase`."},
                                        name));
    }
}

}  // namespace registers
