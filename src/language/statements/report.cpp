// SPDX-License-Identifier: Apache-2.0
#include "statements/report.hpp"

#include <optional>
#include <utility>
#include <vector>

#include "contract/disclosure.hpp"

namespace statements {

using base::Json;

namespace {

/// Requires: the names are distinct.
Json make_object(Json::Object members) { return Json::object_of(std::move(members)).value(); }

Json report_totals(const std::vector<Total>& totals) {
    auto report = Json::object();
    for (const auto& total : totals)
        report.set(total.member, total.missing == 0 ? Json::object({{"sum", total.sum}})
                                                    : Json::object({{"missing", total.missing}}));
    return report;
}

void add_marks(const Rows& rows, Json& report) {
    Json::Object uncovered;
    Json::Object erased;
    Json::Array outdated;
    rows.for_each([&](const std::string& key, const Record& record) {
        Json::Object partial;
        for (const auto& [name, one] : record.signing.sign_offs)
            if (!one.uncovered.empty())
                partial.push_back({name, Json::Array(one.uncovered.begin(), one.uncovered.end())});
        if (!partial.empty()) uncovered.push_back({key, make_object(std::move(partial))});
        Json::Array columns;
        for (const auto& one : record.vacancies) columns.emplace_back(one.first);
        if (!columns.empty()) erased.push_back({key, std::move(columns)});
        if (record.is_outdated) outdated.emplace_back(key);
    });
    report.set("uncovered", make_object(std::move(uncovered)));
    report.set("erased", make_object(std::move(erased)));
    report.set("outdated", std::move(outdated));
}

Json report_rows(const Rows& rows) {
    Json::Object values;
    Json::Object sign_offs;
    std::int64_t undisclosed = 0;
    rows.for_each([&](const std::string& key, const Record& record) {
        const auto open = [&](const std::string& digest) -> std::optional<Json> {
            const auto found = record.secrets.find(digest);
            if (found != record.secrets.end() && found->second->value)
                return Json{Json::Array{Json::object({{"disclosed", *found->second->value}})}};
            ++undisclosed;
            return std::nullopt;
        };
        values.push_back(
            {key,
             contract::reveal(
                 record.is_object ? record.stored() : *record.members.find(kWholeValue), open)});
        Json::Array names;
        for (const auto& one : record.signing.sign_offs) names.emplace_back(one.first);
        if (!names.empty()) sign_offs.push_back({key, std::move(names)});
    });
    auto report = Json::object({{"undisclosed", undisclosed}});
    report.set("rows", make_object(std::move(values)));
    report.set("signed", make_object(std::move(sign_offs)));
    add_marks(rows, report);
    return report;
}

Json report_gaps(const std::vector<NumberGap>& gaps) {
    Json::Array items;
    for (const auto& [range, first, last] : gaps)
        items.push_back(Json::object({{"first", first}, {"last", last}, {"range", range}}));
    return items;
}

Json count_private_values(const CollectionFindings& found) {
    auto counts = Json::object(
        {{"disclosed", found.disclosed}, {"erased", 0}, {"expired", 0}, {"withheld", 0}});
    for (const auto& [kind, count] : found.lacking) counts.set(name_fate(kind), count);
    return counts;
}

}  // namespace

Json report_table(const Scope& scope, const FinalRows& rows, const ReportedFates& fates) {
    auto report = report_rows(rows.own);
    Json::Object by_key;
    for (const auto& [key, by_digest] : fates) by_key.push_back({key, by_digest});
    report.set("fates", make_object(std::move(by_key)));
    if (rows.named.empty()) return report;
    auto named = report_rows(rows.named);
    named.set("totals", report_totals(add_up(scope, rows.named)));
    report.set("named", std::move(named));
    return report;
}

Json make_report(const Findings& findings,
                 const std::function<void(const std::string&, Json&)>& extend) {
    const auto& subject = findings.subject;
    const auto& proven = findings.proven;
    auto report =
        Json::object({{"at", subject.at.seconds},
                      {"begins", proven.begins.seconds},
                      {"block", Json::object({{"height", proven.height.value},
                                              {"iat", proven.time.seconds},
                                              {"id", proven.block.hex()}})},
                      {"complete", findings.find_complete().seconds},
                      {"files", static_cast<std::int64_t>(findings.files)},
                      {"format", subject.format},
                      {"from", subject.from.seconds},
                      {"missing_files", static_cast<std::int64_t>(findings.missing_files)},
                      {"network", proven.network.hex()}});
    if (subject.owner) report.set("owner", *subject.owner);
    if (subject.workbook) report.set("workbook", "compared");
    auto collections = Json::object();
    for (const auto& found : findings.collections) {
        auto item = found.report;
        item.set("changes", found.changes);
        item.set("totals", report_totals(found.totals));
        item.set("gaps", report_gaps(found.gaps));
        item.set("private_values", count_private_values(found));
        item.set("undisclosed_changes", found.undisclosed_changes);
        if (found.held_changes + found.held_sign_offs > 0)
            item.set("held", Json::object({{"changes", found.held_changes},
                                           {"sign_offs", found.held_sign_offs}}));
        extend(found.name, item);
        collections.set(found.name, std::move(item));
    }
    report.set("collections", std::move(collections));
    return report;
}

}  // namespace statements
