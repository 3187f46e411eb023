// SPDX-License-Identifier: Apache-2.0
#include <cstdint>
#include <optional>
#include <string>

#include "backup/backup_key.hpp"
#include "backup/scheduled.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/wallet/recovery_sheet.hpp"
#include "store/config_location.hpp"

namespace programs {

namespace {

struct BackupsSetOptions {
    cli::CommonOptions common;
    std::string place;
    std::optional<std::int64_t> days;
    bool off = false;
    std::string code_file;
    SheetOptions sheet;
};

std::string read_code_of_node(const BackupsSetOptions& options) {
    const auto& home = options.common.home;
    if (!backup::read_own_file(home, backup::kSheetFile))
        throw client::UsageError{home + " has no recovery sheet, whose code opens the backups. "
                                        "`jotchain wallet passwd` prints one."};
    return read_recovery_code(options.code_file);
}

void set_new_place(const BackupsSetOptions& options) {
    const auto& home = options.common.home;
    auto place = backup::parse_place(options.place);
    place.days = options.days;
    place.domain = backup::read_place(home).value_or(backup::Place{}).domain;
    const jose::Secret code{read_code_of_node(options)};
    backup::ask_for_login(place);
    std::optional<RecoverySheet> sheet;
    if (options.sheet.none || can_show_sheet(options.sheet))
        sheet.emplace(options.sheet, home + "/wallet.jwe", &place, code.bytes);
    backup::set_place(home, place, code.bytes);
    if (sheet) {
        print_error("The code stays the same, but the sheet now names the place. Print it again.");
        sheet->print();
    } else {
        print_error(
            "The code of your recovery sheet stays the same. Attach these lines to it:\n\n" +
            backup::describe_restore(place));
    }
    if (options.common.json) return;
    print(store::is_service_home(home)
              ? "Start the daily backups with: systemctl enable --now jotchain-backup.timer"
              : "Run `jotchain backups run` once a day.");
}

void set_backups(const BackupsSetOptions& options) {
    const auto& home = options.common.home;
    if (options.off)
        backup::remove_place(home);
    else if (!options.place.empty())
        set_new_place(options);
    else if (options.days)
        backup::set_days(home, *options.days);
    else
        backup::adopt_sheet(home, jose::Secret{read_code_of_node(options)}.bytes);
    const auto place = backup::read_place(home).value_or(backup::Place{});
    if (options.common.json)
        return print_json(base::Json::object(
            {{"days", place.days.value_or(backup::kDaysDefault)}, {"place", place.location}}));
    if (place.location.empty())
        return print(options.off ? "This node has no place for backups. Those that exist remain."
                                 : "An admin or a manager can now download backups from the page.");
    print("The backups go to " + place.location +
          (*place.days == 0 ? ", and never expire."
                            : ", and expire after " + std::to_string(*place.days) + " days."));
}

}  // namespace

void add_backups_set(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "backups set",
         .summary = "Choose the place to which restic takes the backups.",
         .details = "The command asks for the code of the recovery sheet and for the login at the "
                    "place, and prints the sheet again with the place. Without a place or an "
                    "option, it only takes the code, from which the node makes its key for "
                    "backups.",
         .example = "jotchain backups set sftp:office@backup.example.org:ledger"});
    auto& options = command.make_options<BackupsSetOptions>();
    const auto place =
        command.add_text("place", options.place,
                         "directory on another disk, sftp:USER@HOST:PATH, s3:HOST/BUCKET/PATH or "
                         "rest:https://HOST/PATH");
    const auto days = command.add_number(
        "--days N", options.days, {0, backup::kDaysMax},
        "days after which a backup expires, or 0 for never (default: as before, at first 30)");
    command.add_flag("--off", options.off, "forget the place and its login, and expect no backups")
        .excludes(place)
        .excludes(days);
    add_code_option(command, options.code_file);
    add_sheet_options(command, options.sheet);
    add_common_options(command, options.common);
    command.set_action([&options] { set_backups(options); });
}

}  // namespace programs
