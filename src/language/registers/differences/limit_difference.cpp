// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/limit_difference.hpp"

#include <algorithm>
#include <array>

#include "base/loose_json.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

struct LimitWording {
    const char* keyword;  // of a schema
    Wording wording;
};

constexpr auto kLimitWordings = std::to_array<LimitWording>({
    {"maxLength", {"member.length_max", "{} takes up to {} characters instead of {}."}},
    {"minLength", {"member.length_min", "{} needs at least {} characters instead of {}."}},
    {"maximum", {"member.number_max", "{} takes numbers up to {} instead of {}."}},
    {"minimum", {"member.number_min", "{} takes numbers from {} instead of {}."}},
});

/// The limit of a decimal is a string.
std::string write_limit(const Json& limit) {
    return limit.string() != nullptr ? *limit.string() : base::write_json(limit);
}

/// Adds a sentence for each of the choices that `others` lacks.
void name_further_choices(Wording wording, const Sentence& subject, const Json& choices,
                          const Json& others, ContractDifference& result) {
    for (const Json& choice : loose::items_or_none(choices))
        if (!std::ranges::contains(loose::items_or_none(others), choice))
            result.say(wording, subject, base::write_json(choice));
}

Json list_retired_values(const Column& column) {
    Json::Array values;
    for (const auto& choice : column.choices)
        if (choice.is_retired) values.emplace_back(choice.value);
    return Json(std::move(values));
}

void describe_choices(const Sentence& subject, const Json& before, const Json& after,
                      ContractDifference& result) {
    const auto said = result.sentences.size();
    name_further_choices({"choice.added", "{} gets the choice {}."}, subject, after, before,
                         result);
    name_further_choices({"choice.removed", "{} loses the choice {}."}, subject, before, after,
                         result);
    if (said == result.sentences.size())
        result.say({"choice.order", "{} has its choices in another order."}, subject);
}

}  // namespace

void describe_limit_changes(const Sentence& subject, const std::string& path, Json before,
                            Json after, ContractDifference& result) {
    // What has a sentence of its own is taken out of both types.
    const auto compare = [&](const char* keyword, const auto& describe) {
        const auto name = path + ' ' + keyword;
        const Json* old = before.find(name);
        const Json* next = after.find(name);
        if (old == nullptr || next == nullptr || *old == *next) return;
        describe(*old, *next);
        before.erase(name);
        after.erase(name);
    };
    const bool has_choices = after.find(path + " enum") && before.find(path + " enum");
    compare("enum", [&](const Json& old, const Json& next) {
        describe_choices(subject, old, next, result);
    });
    for (const auto& limit : kLimitWordings)
        compare(limit.keyword, [&](const Json& old, const Json& next) {
            // The limits of choices only follow from their list.
            if (!has_choices)
                result.say(limit.wording, subject, write_limit(next), write_limit(old));
        });
    if (before != after) result.say({"member.type", "{} changes its type or its limits."}, subject);
}

void describe_retired_choices(const Sentence& subject, const Column& earlier, const Column& later,
                              ContractDifference& result) {
    const auto before = list_retired_values(earlier);
    const auto after = list_retired_values(later);
    name_further_choices(
        {"choice.retired", "{} no longer offers the choice {}. Records that have it keep it."},
        subject, after, before, result);
    name_further_choices({"choice.restored", "{} offers the choice {} again."}, subject, before,
                         after, result);
}

}  // namespace registers
