// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <vector>

#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/records.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/time_options.hpp"
#include "read_model/tally.hpp"
#include "registers/table.hpp"
#include "tables/record_comparison.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct TotalsOptions {
    cli::CommonOptions common;
    std::string collection;
    RecordSelection selection;
    std::vector<std::string> where;
    std::string group;
    std::string of;
    ZoneOption zone;
    std::string time_zone;
    bool accepts_part = false;
};

using TotalsRows = std::vector<std::vector<std::string>>;

/// Adds a row for each member, and at least one.
void add_totals_rows(const std::string& title, const Json& group,
                     const std::vector<std::string>& members, TotalsRows& rows) {
    rows.push_back({title, std::to_string(number_of(group, "count"))});
    for (const auto& name : members) {
        if (&name != members.data()) rows.emplace_back(2);
        rows.back().push_back(name);
        for (const char* part : {"count", "sum", "mean", "min", "max"}) {
            const Json* value = member_of(member_of(group, "members"), name).find(part);
            rows.back().push_back(value != nullptr ? tables::write_cell(*value) : "");
        }
        if (const Json* missing = member_of(member_of(group, "members"), name).find("missing"))
            rows.back().push_back("incomplete: " + tables::write_cell(*missing) +
                                  " erased, outdated or not converted");
    }
}

void print_totals_rows(const TotalsRows& rows) {
    std::vector<std::size_t> widths(rows.front().size() + 1);  // a remark has no header
    for (const auto& row : rows)
        for (std::size_t i = 0; i < row.size(); ++i)
            widths[i] = std::max(widths[i], base::code_points(row[i]));
    for (const auto& row : rows) {
        std::string line;
        for (std::size_t i = 0; i < row.size(); ++i) {
            const std::string gap(widths[i] - base::code_points(row[i]), ' ');
            const bool is_name = i == 0 || i == 2;
            line += (is_name ? row[i] + gap : gap + row[i]) + "  ";
        }
        print(line.erase(line.find_last_not_of(' ') + 1));
    }
}

void print_totals(const Json& answer, const std::string& group,
                  const std::vector<std::string>& members) {
    TotalsRows rows(1, {group, std::string{"records"}});
    if (!members.empty())
        for (const char* name : {"member", "values", "sum", "mean", "least", "greatest"})
            rows[0].emplace_back(name);
    for (const Json& one :
         base::loose::items_or_none(base::loose::member_or_null(answer, "groups"))) {
        const Json& value = member_of(one, "value");
        add_totals_rows(value.is_null() ? "(empty)" : tables::write_cell(value), one, members,
                        rows);
        if (one.find("lacking"))
            print_error(fmt::format("warning: {} records count as (empty), because you cannot read "
                                    "the private value that makes their group.",
                                    number_of(one, "lacking")));
        if (one.find("missing"))
            print_error(
                fmt::format("warning: Records that count as (empty), because the value that "
                            "makes their group is erased, not converted or not computed: {}.",
                            number_of(one, "missing")));
    }
    add_totals_rows("all", answer, members, rows);
    print_totals_rows(rows);
    for (const auto& [name, totals] : members_of(member_of(answer, "members")))
        if (const auto lacking = number_of(totals, "lacking"); lacking > 0)
            print_error(
                fmt::format("warning: The totals of {} lack {} private {}, which you cannot "
                            "read.",
                            name, lacking, lacking == 1 ? "value" : "values"));
}

/// Erased values do not count, because they are missing for every reader.
bool lacks_values(const Json& answer) {
    namespace loose = base::loose;
    const auto lacks = [](const Json& part) { return loose::number_or(part, "lacking", 0) > 0; };
    return loose::number_or(answer, "undecided", 0) >
               loose::number_or(answer, "undecided_erased", 0) ||
           std::ranges::any_of(members_of(member_of(answer, "members")), lacks,
                               &base::JsonMember::value) ||
           std::ranges::any_of(loose::items_or_none(loose::member_or_null(answer, "groups")),
                               lacks);
}

void show_totals(const TotalsOptions& options) {
    const auto& node = options.common.node();
    auto selection = options.selection;
    selection.with_derived = true;
    selection.conditions = parse_where_options(options.where);
    RecordReader reader{options.common.node(), request_collection(node, options.collection)};
    const auto view = request_view(node, options.collection, selection.view);
    const auto group = options.group.empty() ? view.group : options.group;
    auto members = cli::split_list(options.of);
    if (members.empty()) {
        members = read_model::list_amounts(request_table(node, options.collection)->with_derived());
        std::erase_if(members, [&](const std::string& name) {
            return !view.columns.empty() && !std::ranges::contains(view.columns, name);
        });
    }
    auto parameters = fmt::format("&group={}&of={}", base::percent_encode(group),
                                  base::percent_encode(fmt::format("{}", fmt::join(members, ","))));
    if (const auto zone = options.zone.parse())
        parameters += fmt::format("&utc_offset={}", zone->minutes);
    if (!options.time_zone.empty())
        parameters += "&time_zone=" + base::percent_encode(options.time_zone);
    const auto answer = reader.read_totals(selection, parameters);
    if (lacks_values(answer) && !options.accepts_part)
        throw RefusedError{"The totals would be wrong, because they need private values that you "
                           "cannot read here. " +
                           (reader.note().empty() ? "" : reader.note() + ' ') +
                           "To get the totals of the other values, pass --partial."};
    if (options.common.json)
        print_json(answer);
    else
        print_totals(answer, group, members);
    if (answer.find("warning")) print_error("warning: " + text_of(answer, "warning"));
    if (const auto outdated = describe_outdated(node, options.collection); !outdated.empty())
        print_error("warning: " + outdated);
    if (!reader.note().empty()) print_error("note: " + reader.note());
}

}  // namespace

void add_totals(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "totals",
         .summary = "Count and add up records, also in groups.",
         .details = "Sums are exact. A mean has the decimals of its member, but at least 2, and "
                    "halves are rounded away from zero. Private values count if you may read them.",
         .example = "jotchain totals fees --group month:due --of amount --where state=open"});
    auto& options = command.make_options<TotalsOptions>();
    command.add_text("collection", options.collection, "for example fees").required();
    command.add_text("--of MEMBER,…", options.of,
                     "numbers, dates or times to add up or compare (default: all numbers)");
    command.add_text("--group MEMBER", options.group,
                     "member whose values make the groups, or month:MEMBER or year:MEMBER");
    command.add_text("--search WORDS", options.selection.search,
                     "only records with words that begin like these");
    command.add_list("--where CONDITION", options.where,
                     std::string{"only records that meet this condition: "} + kWhereForms +
                         ". You can repeat the option.");
    command.add_text("--view NAME", options.selection.view,
                     "only the records of this view of the contract, with its groups and columns");
    command.add_flag("--partial", options.accepts_part,
                     "accept totals that lack values which you cannot read");
    options.zone.add_to(command);
    add_zone_of_groups(command, options.time_zone);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { show_totals(options); });
}

}  // namespace programs
