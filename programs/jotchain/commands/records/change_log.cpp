// SPDX-License-Identifier: Apache-2.0
#include "client/changes/change_log.hpp"

#include <fmt/core.h>
#include <strings.h>

#include <cstdint>
#include <filesystem>
#include <string>

#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/wallets/members.hpp"
#include "csv/table.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/time_options.hpp"
#include "programs/jotchain/commands/records/record_changes.hpp"
#include "registers/cell.hpp"
#include "registers/period.hpp"
#include "tables/exports/log_sheet.hpp"
#include "tables/private_file.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ChangeLogOptions {
    cli::CommonOptions common;
    ChangeLogSelection selection;
    ZoneOption zone;
    std::string person;
    std::string out;
    bool force = false;
};

void print_logged_change(const Json& change, lang::UtcOffset zone, PartyNames& people) {
    print(fmt::format("{} {}, block {}: {} {} {} by {}",
                      registers::write_local_time({number_of(change, "iat")}, zone),
                      registers::name_time_zone(zone), number_of(change, "height"),
                      text_of(change, "collection"), base::quote_json(text_of(change, "key")),
                      name_kind_of_change(change), describe_version_author(change)));
    print_reasons(change);
    if (change.find("erased") != nullptr)
        return print("  Earlier private values: " + base::write_json(member_of(change, "erased")));
    // A deleted record shows what it has lost.
    RecordChange members{.after = Json::object(), .changed = texts_of(change, "changed")};
    if (const auto* before = change.find("before")) members.before = *before;
    if (const auto* after = change.find("after"))
        members.after = *after;
    else if (members.before && members.before->members() == nullptr)
        members.before = Json::object({{"value", *members.before}});
    members.print_members(&people);
}

ChangeLogSelection complete_log_selection(const ChangeLogOptions& options) {
    auto selection = options.selection;
    if (!selection.from.empty()) parse_moment("--from", selection.from);
    if (!selection.until.empty()) parse_moment("--until", selection.until);
    selection.zone = options.zone.parse();
    if (!options.out.empty() && options.common.json)
        throw UsageError{"--out writes CSV or a workbook. For JSON, redirect the output instead."};
    if (!options.person.empty())
        selection.wallet = find_wallet_id(options.common.node(), options.person);
    return selection;
}

void print_log_notes(const ChangeLogSummary& summary, std::int64_t changes) {
    for (const auto& note : summary.notes) print_error("note: " + note);
    if (changes == 0)
        print_error("note: No change meets the conditions. Dates are in " +
                    registers::name_time_zone(summary.zone) + '.');
}

void write_change_log(const client::Node& node, const ChangeLogSelection& selection,
                      const std::string& path, bool force) {
    tables::LogWording wording;
    const auto log = tables::read_log_sheet(node, selection, wording);
    const auto count = log.changes;
    print_log_notes(log.summary, count);
    tables::write_export_file(path, force, [&](const tables::ByteSink& sink) {
        if (::strcasecmp(std::filesystem::path{path}.extension().c_str(), ".xlsx") == 0)
            return log.sheet.write_xlsx(sink);
        sink(csv::kByteOrderMark);
        log.sheet.write_csv(',', csv::Formulas::escaped, sink);
    });
    print_error(fmt::format("{} has {} {}.", path, count, count == 1 ? "change" : "changes"));
}

void show_change_log(const ChangeLogOptions& options) {
    const auto selection = complete_log_selection(options);
    if (!options.out.empty())
        return write_change_log(options.common.node(), selection, options.out, options.force);
    std::int64_t count = 0;
    PartyNames people{options.common.node()};
    tables::ColumnJoiner columns{options.common.node()};
    const auto show = [&](const Json& change, lang::UtcOffset zone) {
        ++count;
        if (options.common.json) return print_json(registers::describe_markers(change));
        print_logged_change(columns.join(change), zone, people);
    };
    const auto summary = read_change_log(options.common.node(), selection, show);
    print_log_notes(summary, count);
}

}  // namespace

void add_change_log(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "change-log",
         .summary = "Show what was changed in a period, by whom and why.",
         .details = "The newest change comes first. Changes of rights are in the collections "
                    "`wallets` and `roles`, and those of contracts in `epochs` and `functions`. To "
                    "see private values and reasons, you need the role reads_COLLECTION.",
         .example = "jotchain change-log students --from 2027-01-01 --until 2027-03-31"});
    auto& options = command.make_options<ChangeLogOptions>();
    auto& selection = options.selection;
    command.add_list("collections", selection.collections, "collections to show (default: all)");
    command.add_text("--from DATE", selection.from,
                     std::string{"beginning of the period: "} + registers::kMomentForms);
    command.add_text("--until DATE", selection.until, "its last day or second (default: now)");
    options.zone.add_to(command);
    command.add_text("--person WALLET", options.person,
                     "only changes that the wallet with this name or id has made, proposed or "
                     "approved");
    command.add_text("--organisation ID", selection.organisation,
                     "only changes that its staff has made, proposed or approved");
    command.add_text("--action NAME", selection.action, "only changes that this action has made");
    command.add_number("--limit NUMBER", selection.limit, {1, 1'000'000'000},
                       "show at most this many changes (default: all)");
    command.add_text("-o,--out FILE", options.out,
                     "write a table with a row for each changed member: a workbook if FILE ends "
                     "with .xlsx, and otherwise CSV. Only you can read the file.");
    command.add_flag("--force", options.force, "also replace a file that is no earlier export");
    command.add_flag("--digests", selection.keeps_digests,
                     "show the digests of private values, as the ledger contains them");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { show_change_log(options); });
}

}  // namespace programs
