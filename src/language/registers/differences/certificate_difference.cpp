// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/certificate_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "base/loose_json.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

void describe_certificate_change(const std::string& collection, const Json& before,
                                 const Json& after, ContractDifference& result) {
    const auto differs = [&](const char* member) {
        return loose::member_or_null(before, member) != loose::member_or_null(after, member);
    };
    const auto say = [&](const std::string& text) {
        result.sentences.push_back(fmt::format("The certificate of {} {}", collection, text));
    };
    const auto shown = loose::list_texts(after, "show");
    if (before.is_null())
        return say(fmt::format("is new. It shows {} to its holder.", fmt::join(shown, ", ")));
    if (differs("title"))
        say("is called " + base::quote_json(loose::text_or_empty(after, "title")) + '.');
    if (differs("show"))
        say(fmt::format("shows {}. Those that are issued keep their members.",
                        fmt::join(shown, ", ")));
    if (differs("where")) say("has another `while`, which also applies to those that are issued.");
    if (differs("until")) say("has another `until`. Those that are issued keep their last day.");
}

}  // namespace

void describe_certificate_changes(const Json& before, const Json& after,
                                  ContractDifference& result) {
    for (const auto& [name, entry] : loose::members_or_none(after))
        if (const Json* certificate = entry.find("certificate"))
            describe_certificate_change(name, loose::part_or_null(before, {name, "certificate"}),
                                        *certificate, result);
    for (const auto& [name, entry] : loose::members_or_none(before)) {
        if (!entry.find("certificate") || loose::member_or_null(after, name).find("certificate"))
            continue;
        result.hazards.push_back("The certificate of " + name +
                                 " is missing, so nobody could withdraw or publish those that are "
                                 "issued. Keep it, if only with a role that nobody has.");
        result.obstacles.push_back(result.hazards.back());
    }
}

}  // namespace registers
