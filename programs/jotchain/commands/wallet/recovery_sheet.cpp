// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/wallet/recovery_sheet.hpp"

#include <unistd.h>

#include <array>
#include <cstdio>
#include <utility>

#include "backup/backup_key.hpp"
#include "base/invisible.hpp"
#include "base/time_text.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "wallet/file.hpp"
#include "wallet/key_file.hpp"
#include "wallet/passphrase.hpp"
#include "wallet/recovery_code.hpp"

namespace programs {

using namespace client;

namespace fs = std::filesystem;

namespace {

std::string describe_time_and_host() {
    const auto date = base::readable_minute(now());
    std::array<char, 256> host{};
    return gethostname(host.data(), host.size() - 1) != 0 ? date : date + " on " + host.data();
}

}  // namespace

void add_sheet_options(cli::Command& command, SheetOptions& options) {
    const auto file = command.add_text(
        "--recovery-sheet FILE", options.file,
        "write the recovery sheet, which replaces a lost passphrase, to this new file (default: "
        "the terminal)");
    command
        .add_flag("--no-recovery-sheet", options.none,
                  "make no recovery sheet; then nothing replaces a lost passphrase")
        .excludes(file);
}

bool can_show_sheet(const SheetOptions& options) {
    return !options.file.empty() || isatty(STDERR_FILENO) != 0;
}

void require_sheet_choice(const SheetOptions& options) {
    if (!options.none && !can_show_sheet(options))
        throw UsageError{"There is no terminal to show the recovery sheet, and a log must not keep "
                         "its code. Pass --recovery-sheet FILE, or --no-recovery-sheet."};
}

void refuse_sheet_for_hsm(const SheetOptions& options) {
    if (!options.file.empty())
        throw UsageError{"A key in an HSM has no passphrase, so it gets no recovery sheet. "
                         "`jotchain wallet passwd` prints one for private.jwe."};
}

void add_code_option(cli::Command& command, std::string& file) {
    command.add_text("--code-file FILE", file,
                     "file whose first line is the recovery code (default: a prompt)");
}

std::string read_recovery_code(const std::string& file) {
    constexpr int kAttempts = 3;
    const std::string mistyped = "This is not a recovery code. Compare it with the sheet: it has "
                                 "eight groups of four letters and digits.";
    if (file.empty() && isatty(STDIN_FILENO) == 0)
        throw UsageError{"There is no terminal to ask for the recovery code. Use --code-file."};
    for (int attempt = 1;; ++attempt) {
        const jose::Secret typed{file.empty() ? wallet::passphrase_from_terminal("Recovery code: ")
                                              : wallet::passphrase_from_file(file)};
        if (auto code = wallet::parse_recovery_code(typed.bytes)) return std::move(*code);
        if (!file.empty() || attempt == kAttempts) throw RefusedError{mistyped};
        print_error(mistyped + " Try again.");
    }
}

RecoverySheet::RecoverySheet(const SheetOptions& options, const fs::path& key_file,
                             const backup::Place* place, std::string_view code)
    : options_{options},
      key_file_{key_file},
      code_{code.empty() ? wallet::generate_recovery_code() : wallet::copy_secret(code)} {
    require_sheet_choice(options_);
    if (is_of_node())
        place_ = place != nullptr
                     ? *place
                     : backup::read_place(key_file_.parent_path()).value_or(backup::Place{});
    if (options_.none && has_place())
        throw UsageError{"Only a recovery sheet opens the backups of this node. Leave out "
                         "--no-recovery-sheet, or run `jotchain backups set --off` first."};
    if (options_.file.empty()) return;
    if (fs::exists(fs::symlink_status(options_.file)))
        throw UsageError{options_.file + " already exists. Choose a new file for the sheet."};
    wallet::write_new_file(options_.file, jose::Secret{make_text()}.bytes);
}

RecoverySheet::~RecoverySheet() {
    if (!is_valid_ && !options_.file.empty()) unlink(options_.file.c_str());
}

bool RecoverySheet::is_of_node() const {
    return recovery_path(key_file_).filename() == backup::kSheetFile;
}

void RecoverySheet::add_replacements(const Passphrase& passphrase,
                                     std::vector<wallet::Replacement>& files) const {
    const auto path = recovery_path(key_file_);
    const wallet::Replacement file{
        path.filename(), fs::exists(path) ? wallet::read_key_file(path) : "",
        options_.none ? "" : wallet::encrypt_passphrase(passphrase->bytes, code_.bytes)};
    if (file.old_text != file.new_text) files.push_back(file);
    if (is_of_node() && !options_.none)
        files.push_back(
            backup::make_key_replacement(path.parent_path(), file.new_text, code_.bytes));
}

void RecoverySheet::save(const Passphrase& passphrase) const {
    std::vector<wallet::Replacement> files;
    add_replacements(passphrase, files);
    wallet::replace_files(key_file_.parent_path(), files);
}

void RecoverySheet::print() {
    is_valid_ = true;
    if (options_.none) return;
    if (!options_.file.empty())
        return print_error("Wrote the recovery sheet to " + options_.file +
                           ". Print it, and delete the file.");
    const jose::Secret text{make_text()};  // print_error would leave a copy in freed memory
    std::fwrite(text.bytes.data(), 1, text.bytes.size(), stderr);
}

std::string RecoverySheet::make_text() const {
    const auto file = recovery_path(key_file_).filename().string();
    const auto name = file.substr(0, file.size() - kRecoverySuffix.size());
    const auto head = base::escape_invisible(
        "--------------------------- jotchain recovery sheet ---------------------------\n"
        "Print this sheet or copy the code by hand. Keep it apart from the backups.\n\n"
        "  File     " +
        fs::absolute(key_file_).lexically_normal().string() + "\n  Created  " +
        describe_time_and_host() + "\n  Code     ");
    const auto tail = base::escape_invisible(
        "\n\n" + (is_of_node() ? backup::describe_restore(place_) : "") +
        "If the passphrase of this file is lost, this command asks for the code and sets\n"
        "a new one. It does not work for a wallet that a browser has made.\n\n"
        "    jotchain wallet recover --home DIR" +
        (name == "wallet" ? "" : " --wallet " + name) + "\n\nIt needs the files " +
        key_file_.filename().string() + " and " + file +
        ".\nAnyone who has them and this sheet can read the passphrase and use the keys.\n"
        "A new passphrase comes with a new sheet. This one then opens only older backups.\n"
        "-------------------------------------------------------------------------------\n");
    std::string text;
    text.reserve(head.size() + code_.bytes.size() + tail.size());  // no copy of the code remains
    text.append(head).append(code_.bytes).append(tail);
    return text;
}

}  // namespace programs
