// SPDX-License-Identifier: Apache-2.0
#include <string>
#include <utility>

#include "backup/scheduled.hpp"
#include "base/time_text.hpp"
#include "cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

namespace {

void print_stored_backups(const cli::CommonOptions& common) {
    using base::Json;
    const auto [place, snapshots, sheet] = backup::list_backups(common.home);
    if (!common.json) print(place.location + (snapshots.empty() ? " has no backup yet." : ""));
    Json::Array items;
    for (const auto& one : snapshots) {
        items.push_back(Json::object({{"created", one.time.seconds},
                                      {"damaged", one.is_damaged},
                                      {"earlier_sheet", one.sheet != sheet},
                                      {"snapshot", one.id}}));
        if (!common.json)
            print(base::readable_minute(one.time) + "  " + one.id.substr(0, 8) +
                  (one.is_damaged ? "  lacks damaged files" : "") +
                  (one.sheet != sheet ? "  needs an earlier recovery sheet" : ""));
    }
    if (common.json)
        print_json(Json::object(
            {{"backups", std::move(items)}, {"days", *place.days}, {"place", place.location}}));
}

}  // namespace

void add_backups_list(cli::CommandLine& line) {
    auto& command = line.add({.name = "backups list",
                              .summary = "List the backups at the place, the oldest first.",
                              .example = "jotchain backups list"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common);
    command.set_action([&common] { print_stored_backups(common); });
}

}  // namespace programs
