// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/certificate_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>

namespace registers {

namespace {

std::string join_shown(const std::vector<std::string>& paths) {
    return fmt::format("{}", fmt::join(paths, ", "));
}

void describe_certificate_change(const std::string& collection,
                                 const std::optional<Certificate>& before, const Certificate& after,
                                 ContractDifference& result) {
    const auto shown = join_shown(after.shown);
    if (!before)
        return result.say(
            {"certificate.new", "The certificate of {} is new. It shows {} to its holder."},
            collection, shown);
    if (before->title != after.title)
        result.say({"certificate.title", "The certificate of {} is called {}."}, collection,
                   base::quote_json(after.title));
    if (before->shown != after.shown)
        result.say({"certificate.shows",
                    "The certificate of {} shows {}. Those that are issued keep their columns."},
                   collection, shown);
    if (before->where != after.where)
        result.say({"certificate.while", "The certificate of {} has another `while`, which also "
                                         "applies to those that are issued."},
                   collection);
    if (before->until != after.until && !after.is_until_stated)
        result.say({"certificate.until", "The certificate of {} has another `until`. Those that "
                                         "are issued keep their last day."},
                   collection);
}

void describe_stated_day(const Table& table, const std::optional<Certificate>& before,
                         ContractDifference& result) {
    const auto& after = table.certificate.value();
    if (!after.is_until_stated ||
        (before && table.lineage.current_name(before->until) == after.until))
        return;
    result.say({"certificate.stated",
                "A certificate of {} ends on the day in {}, which becomes public when it is "
                "issued. One that was issued without a last day is out of date after that day."},
               table.name, after.until);
}

void describe_shown_rows_change(const std::string& collection,
                                const std::optional<Certificate::Rows>& before,
                                const std::optional<Certificate::Rows>& after,
                                ContractDifference& result) {
    if (!before && !after) return;
    if (!after)
        return result.add_hazard(make_sentence(
            {"certificate.rows_missing", "The certificate of {} lacks its linked rows, which those "
                                         "that are issued still show. Keep its `show … by …`."},
            collection));
    if (before && before->table != after->table)
        result.say({"certificate.rows_ended",
                    "The certificate of {} no longer shows rows of {}. Those that are issued with "
                    "such rows become out of date."},
                   collection, before->table);
    else if (before && (before->where != after->where || before->reference != after->reference))
        result.say({"certificate.rows_where",
                    "The certificate of {} has another condition for its rows, which also applies "
                    "to those that are issued."},
                   collection);
    if (!before || before->table != after->table || before->shown != after->shown ||
        before->fallbacks != after->fallbacks)
        result.say({"certificate.rows", "New certificates of {} show linked rows of {} with {}."},
                   collection, after->table, join_shown(after->shown));
    if (before && before->formulas != after->formulas)
        result.say({"certificate.formulas",
                    "The certificate of {} has other formulas. Those that are issued keep theirs."},
                   collection);
}

}  // namespace

void describe_certificate_changes(const Register& before, const Register& after,
                                  ContractDifference& result) {
    for (const auto& table : after.tables) {
        if (!table.certificate) continue;
        const auto& old = before.table(table.name).certificate;
        describe_certificate_change(table.name, old, *table.certificate, result);
        describe_stated_day(table, old, result);
        describe_shown_rows_change(table.name, old ? old->rows : std::nullopt,
                                   table.certificate->rows, result);
    }
    for (const auto& table : before.tables) {
        if (!table.certificate || after.table(table.name).certificate) continue;
        result.add_hazard(
            make_sentence({"certificate.missing",
                           "The certificate of {} is missing, so nobody could withdraw or publish "
                           "those that are issued. Keep it, if only with a role that nobody has."},
                          table.name));
    }
}

}  // namespace registers
