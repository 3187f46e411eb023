// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "api/records/read_notes.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "cli/common_options.hpp"
#include "client/changes/as_of.hpp"
#include "client/changes/change_log.hpp"
#include "client/client.hpp"
#include "client/records.hpp"
#include "client/wallets/members.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/time_options.hpp"
#include "registers/period.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ReadsOptions {
    cli::CommonOptions common;
    std::string collection;
    std::string key;
    std::string person;
    std::string from;
    std::string until;
    ZoneOption zone;
};

std::string write_reads_path(const ReadsOptions& options) {
    if (!options.from.empty()) parse_moment("--from", options.from);
    if (!options.until.empty()) parse_moment("--until", options.until);
    auto path = "/v1/reads?collection=" + base::percent_encode(options.collection) +
                write_zone_parameter(options.zone.parse());
    const auto add = [&path](const std::string& name, const std::string& value) {
        if (!value.empty()) path += '&' + name + '=' + base::percent_encode(value);
    };
    add("key", options.key);
    add("from", options.from);
    add("until", options.until);
    if (!options.person.empty())
        add("wallet", find_wallet_id(options.common.node(), options.person));
    return path;
}

std::string describe_read_keys(const Json::Array& keys) {
    constexpr std::size_t kShownMax = 10;
    if (keys.empty()) return "not recorded, so it may have included any";
    std::string text;
    for (std::size_t i = 0; i < std::min(keys.size(), kShownMax); ++i)
        text += (i == 0 ? "" : ", ") + base::write_json(keys[i]);
    return keys.size() > kShownMax ? fmt::format("{} and {} more", text, keys.size() - kShownMax)
                                   : text;
}

std::string describe_read_span(const Json& read, lang::UtcOffset zone) {
    const auto first = registers::write_local_time({number_of(read, "time")}, zone);
    const auto last = registers::write_local_time({number_of(read, "last_time")}, zone);
    return first == last ? first : first + " to " + last;
}

void print_read(const Json& read, lang::UtcOffset zone) {
    print(
        fmt::format("{} {}: {} was given {} ({})", describe_read_span(read, zone),
                    registers::name_time_zone(zone),
                    read.find("name") != nullptr ? describe_author(read) : text_of(read, "wallet"),
                    read.find("collection") != nullptr ? text_of(read, "collection") : "values",
                    text_of(read, "way")));
    print("  Records: " + describe_read_keys(list_of(read, "keys")));
    auto columns = texts_of(read, "columns");
    for (auto& column : columns) {
        if (column == api::kReasonColumn) column = "(reasons)";
        if (column == api::kEarlierColumn) column = "(earlier values or reasons)";
    }
    if (!columns.empty()) print(fmt::format("  Columns: {}", fmt::join(columns, ", ")));
}

std::string describe_log_gap(const Json& gap, lang::UtcOffset zone) {
    const auto write_time = [&](const char* name) {
        return registers::write_local_time({number_of(gap, name)}, zone);
    };
    return fmt::format("Reads {} {} {} may be missing, because the node {}.",
                       gap.find("from") != nullptr ? "from " + write_time("from") + " to" : "until",
                       write_time("until"), registers::name_time_zone(zone),
                       text_of(gap, "cause") == "restore" ? "was restored to an earlier state"
                                                          : "could not write its log");
}

void show_reads(const ReadsOptions& options) {
    const auto path = write_reads_path(options);
    const auto node = options.common.node();
    Json page;
    std::int64_t count = 0;
    std::int64_t lacking = 0;
    std::set<std::string> gaps;  // a disk that is nearly full can cause several in one second
    for_each_page([&](const std::string& after) {
        page = node.get_signed_in(path + after);
        lacking += number_of(page, "unrecorded") + number_of(page, "damaged");
        if (page.find("gaps") != nullptr)
            for (const auto& gap : list_of(page, "gaps"))
                gaps.insert(describe_log_gap(gap, read_zone(page)));
        for (const auto& read : list_of(page, "reads")) {
            ++count;
            if (options.common.json)
                print_json(read);
            else
                print_read(read, read_zone(page));
        }
        return page;
    });
    if (count == 0) print_error("note: The log has no such read.");
    for (const auto& gap : gaps) print_error("warning: The log has a gap. " + gap);
    if (lacking > 0)
        print_error(fmt::format("warning: Unrecorded or damaged reads: at least {}.", lacking));
    const auto begins = base::loose::text_or_empty(page, "begins");
    print_error("note: " + text_of(page, "notice") + " It joins repeats within ten minutes" +
                (options.from.empty() ? "." : ", so a read just before the period appears too.") +
                (begins.empty() ? "" : " It begins on " + begins + '.'));
}

}  // namespace

void add_reads(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "reads",
                  .summary = "Show who was given private values by a node.",
                  .details = "The newest read comes first, and --json shows all its keys. The log "
                             "is for the operator of the node and the managers of its "
                             "organisation, or for the admins if it has none.",
                  .example = "jotchain reads students S-1001 --from 2027-01-01"});
    auto& options = command.make_options<ReadsOptions>();
    command.add_text("collection", options.collection, "collection to show (default: all)");
    command.add_text("key", options.key, "key of a record (default: all)");
    command.add_text("--person WALLET", options.person,
                     "only the reads of the wallet with this name or id");
    command.add_text("--from DATE", options.from,
                     std::string{"beginning of the period: "} + registers::kMomentForms);
    command.add_text("--until DATE", options.until, "its last day or second (default: now)");
    options.zone.add_to(command);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { show_reads(options); });
}

}  // namespace programs
