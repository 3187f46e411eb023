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
    const auto shown = fmt::format("{}", fmt::join(loose::list_texts(after, "show"), ", "));
    if (before.is_null())
        return result.say(
            {"certificate.new", "The certificate of {} is new. It shows {} to its holder."},
            collection, shown);
    if (differs("title"))
        result.say({"certificate.title", "The certificate of {} is called {}."}, collection,
                   base::quote_json(loose::text_or_empty(after, "title")));
    if (differs("show"))
        result.say({"certificate.shows",
                    "The certificate of {} shows {}. Those that are issued keep their columns."},
                   collection, shown);
    if (differs("where"))
        result.say({"certificate.while", "The certificate of {} has another `while`, which also "
                                         "applies to those that are issued."},
                   collection);
    if (differs("until"))
        result.say({"certificate.until", "The certificate of {} has another `until`. Those that "
                                         "are issued keep their last day."},
                   collection);
}

void describe_shown_rows_change(const std::string& collection, const Json& before,
                                const Json& after, ContractDifference& result) {
    const auto differs = [&](const char* member) {
        return loose::member_or_null(before, member) != loose::member_or_null(after, member);
    };
    if (!before.is_null() && after.is_null())
        return result.add_hazard(make_sentence(
            {"certificate.rows_missing", "The certificate of {} lacks its linked rows, which those "
                                         "that are issued still show. Keep its `show … by …`."},
            collection));
    if (!before.is_null() && differs("collection"))
        result.say({"certificate.rows_ended",
                    "The certificate of {} no longer shows rows of {}. Those that are issued with "
                    "such rows become out of date."},
                   collection, loose::text_or_empty(before, "collection"));
    else if (!before.is_null() && (differs("where") || differs("by")))
        result.say({"certificate.rows_where",
                    "The certificate of {} has another condition for its rows, which also applies "
                    "to those that are issued."},
                   collection);
    if (differs("collection") || differs("show"))
        result.say({"certificate.rows", "New certificates of {} show linked rows of {} with {}."},
                   collection, loose::text_or_empty(after, "collection"),
                   fmt::format("{}", fmt::join(loose::list_texts(after, "show"), ", ")));
    if (!before.is_null() && differs("formulas"))
        result.say({"certificate.formulas",
                    "The certificate of {} has other formulas. Those that are issued keep theirs."},
                   collection);
}

}  // namespace

void describe_certificate_changes(const Json& before, const Json& after,
                                  ContractDifference& result) {
    for (const auto& [name, entry] : loose::members_or_none(after))
        if (const Json* certificate = entry.find("certificate")) {
            const Json& old = loose::part_or_null(before, {name, "certificate"});
            describe_certificate_change(name, old, *certificate, result);
            describe_shown_rows_change(name, loose::member_or_null(old, "rows"),
                                       loose::member_or_null(*certificate, "rows"), result);
        }
    for (const auto& [name, entry] : loose::members_or_none(before)) {
        if (!entry.find("certificate") || loose::member_or_null(after, name).find("certificate"))
            continue;
        result.add_hazard(
            make_sentence({"certificate.missing",
                           "The certificate of {} is missing, so nobody could withdraw or publish "
                           "those that are issued. Keep it, if only with a role that nobody has."},
                          name));
    }
}

}  // namespace registers
