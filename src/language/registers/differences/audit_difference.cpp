// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/audit_difference.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "base/loose_json.hpp"
#include "lang/compiler.hpp"
#include "registers/closed_tables.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::int64_t kUntilErased = INT64_MAX;

/// Returns 0 if the collection keeps no history.
std::int64_t read_kept_years(const Json& entry) {
    const Json* history = entry.find("history");
    return history == nullptr ? 0 : loose::number_or(*history, "years", kUntilErased);
}

Sentence name_kept_period(std::int64_t years) {
    if (years == kUntilErased)
        return make_sentence({"period.until_erased", "until they are erased"});
    return make_sentence(years == 1 ? Wording{"period.year", "for {} year"}
                                    : Wording{"period.years", "for {} years"},
                         years);
}

/// An `erase` of an older generation clears only the present values.
bool can_erase_earlier_values(const Json& contract, const std::string& collection) {
    return lang::read_generation(contract) >= 3 &&
           std::ranges::any_of(
               loose::members_or_none(loose::part_or_null(contract, {"description", "actions"})),
               [&](const auto& action) {
                   return loose::text_or_empty(action.value, "collection") == collection &&
                          loose::text_or_empty(action.value, "verb") == "erase";
               });
}

std::map<std::string, Json> list_sign_offs_by_name(const Json& entry) {
    std::map<std::string, Json> all;
    for (const Json& one : loose::items_or_none(loose::member_or_null(entry, "signs")))
        all.emplace(loose::text_or_empty(one, "name"), one);
    return all;
}

void describe_history_change(const std::string& collection, const Json& before, const Json& after,
                             ContractDifference& result) {
    const auto old = read_kept_years(before);
    const auto years = read_kept_years(after);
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

void describe_sign_off_changes(const std::string& collection, const Json& before, const Json& after,
                               ContractDifference& result) {
    auto earlier = list_sign_offs_by_name(before);
    const auto later = list_sign_offs_by_name(after);
    for (const auto& one : earlier)
        if (!later.contains(one.first))
            result.say(
                {"sign_off.removed", "The sign-off {} of {} is removed, also from signed records."},
                one.first, collection);
    for (const auto& item : later) {
        const auto& sign_off = item.second;
        const auto& old = earlier[item.first];
        const auto meaning = base::quote_json(loose::text_or_empty(sign_off, "meaning"));
        if (old.is_null())
            result.say({"sign_off.new", "The sign-off {} of {} is new, and means {}."}, item.first,
                       collection, meaning);
        else if (loose::text_or_empty(old, "meaning") != loose::text_or_empty(sign_off, "meaning"))
            result.say({"sign_off.meaning",
                        "The sign-off {} of {} means {}. Signed records keep their meaning."},
                       item.first, collection, meaning);
        const auto compare_flag = [&](const char* flag, Wording if_on, Wording if_off) {
            const bool is_on = sign_off.find(flag) != nullptr;
            if (is_on != (old.find(flag) != nullptr))
                result.say(is_on ? if_on : if_off, item.first, collection);
        };
        compare_flag(
            "not_author",
            before.is_null()
                ? Wording{"sign_off.refuses_authors",
                          "The sign-off {} of {} refuses the authors of a record."}
                : Wording{"sign_off.refuses_new_authors",
                          "The sign-off {} of {} refuses those who write a record from now on."},
            {"sign_off.allows_authors",
             "The sign-off {} of {} no longer refuses the authors of a record."});
        compare_flag("locks", {"sign_off.locks", "The sign-off {} of {} locks a record."},
                     {"sign_off.unlocks", "The sign-off {} of {} no longer locks a record."});
    }
}

}  // namespace

void describe_audit_changes(const Json& before, const Json& after, ContractDifference& result) {
    for (const auto& [name, entry] : loose::members_or_none(after, "collections")) {
        const auto& old = loose::part_or_null(before, {"collections", name});
        describe_history_change(name, old, entry, result);
        describe_sign_off_changes(name, old, entry, result);
    }
    for (const auto& [name, entry] : loose::members_or_none(before, "collections")) {
        if (!can_erase_earlier_values(before, name) || can_erase_earlier_values(after, name))
            continue;
        // The node takes this version only when the values are erased.
        if (is_closed_table(entry) && loose::part_or_null(after, {"collections", name}).is_null())
            continue;
        if (entry.find("history") == nullptr) {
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
