// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/network/setup_domain.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <optional>
#include <set>
#include <stdexcept>
#include <string_view>
#include <utility>

#include "backup/backup_key.hpp"
#include "backup/backup_manifest.hpp"
#include "backup/local_place.hpp"
#include "backup/own_files.hpp"
#include "backup/place.hpp"
#include "backup/restore.hpp"
#include "backup/scheduled.hpp"
#include "backup/sheet_restore.hpp"
#include "base/time_text.hpp"
#include "cli/settings.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "client/user_files.hpp"
#include "client/wallets/key_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "hosting/account.hpp"
#include "hosting/pending_setup.hpp"
#include "hosting/plan.hpp"
#include "hosting/saved_https.hpp"
#include "hosting/service_environment.hpp"
#include "hosting/service_files.hpp"
#include "hosting/steps.hpp"
#include "hosting/systemd.hpp"
#include "os/file.hpp"
#include "os/whole_file.hpp"
#include "programs/jotchain/cli/confirm.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "setup/applying_node.hpp"
#include "setup/invitation.hpp"
#include "store/config_location.hpp"
#include "store/file_names.hpp"
#include "store/ownership.hpp"
#include "templates/catalog.hpp"
#include "wallet/file.hpp"
#include "wallet/key_file.hpp"
#include "wallet/recovery_code.hpp"

namespace programs {

using namespace client;

namespace {

/// The service would not get these options, so accepting them would mislead.
void refuse_unused_options(const cli::Command& command, const SetupOptions& page) {
    const std::set<std::string> of_one_start{"--config",
                                             "--detach",
                                             "--json",
                                             "--mirror",
                                             "--no-config",
                                             "--no-recovery-sheet",
                                             "--previous-passphrase-file",
                                             "--vote-without-history"};
    for (const auto& option : command.option_infos()) {
        if (command.given_values(option).empty()) continue;
        if (option.is_setting())
            throw UsageError{"With --domain, the node takes its settings from " +
                             std::string{store::kServiceConfigFile} + ". Write " + option.key() +
                             " there, in place of " + option.name + '.'};
        if (of_one_start.contains(option.name) ||
            (option.name == "--home" && !store::is_service_home(page.node.common.home)))
            throw UsageError{option.name + " does not work with --domain. Leave it out."};
    }
    if (!page.template_name.empty() && templates::find_built_in(page.template_name) == nullptr)
        throw UsageError{"With --domain, --template takes only the name of a template. Register "
                         "your file later with `jotchain contract register`."};
}

std::string ask_for_line(const char* question) {
    std::fputs(question, stderr);
    return read_answer().value_or("");
}

bool ask_whether_only_member() {
    print_error("If the network has other nodes, this one must wait for their blocks and votes.");
    for (;;) {
        const auto answer = ask_for_line("Was it the only node of its network? (yes/no) ");
        if (answer == "yes" || answer == "y") return true;
        if (answer == "no" || answer == "n" || answer.empty()) return false;
    }
}

backup::Place read_new_place(const std::string& text) {
    auto place = backup::parse_place(text);
    if (place.kind() == backup::Place::Kind::local)
        backup::check_local_place(store::kServiceHome, place.location);
    return place;
}

/// Asks until the answer is a usable place, or is empty.
std::optional<backup::Place> ask_for_place() {
    for (;;) {
        const auto text = ask_for_line(
            "Where should the daily backups go? Name a directory on another disk below /mnt,\n"
            "sftp:USER@HOST:PATH, s3:HOST/BUCKET or rest:URL, or press Enter for none: ");
        if (text.empty()) return std::nullopt;
        try {
            return read_new_place(text);
        } catch (const UsageError& error) {
            print_error(error.what());
        } catch (const RefusedError& error) {
            print_error(error.what());
        }
    }
}

class ServerSetup {
  public:
    ServerSetup(const cli::Command& command, const DomainOptions& options, const SetupOptions& page)
        : command_{command}, options_{options}, page_{page} {
        request_.domain = hosting::check_domain(options.domain);
        if (!options.authority.empty())
            request_.authority = hosting::check_authority(options.authority);
        if (const auto& file = options.authority_root_file; !file.empty())
            request_.authority_root =
                hosting::check_authority_root(read_bytes(file, text::kTlsFileLimit), file);
        request_.uses_caddy = !options.no_caddy;
        request_.restore_source = options.restore_source;
        request_.awaits_https = is_restore() && options.authority.empty() && !options.no_caddy;
        if (is_restore() && !page.invitation.empty())
            throw UsageError{"A restored node has its network already. Leave out --join."};
    }

    void run() {
        hosting::require_root_and_systemd();
        hosting::adopt_service_environment();
        // Two runs would undo the steps of each other.
        const os::File lock{hosting::kOwnUnits, O_RDONLY};
        if (::flock(lock.descriptor(), LOCK_EX | LOCK_NB) != 0)
            throw RefusedError{"Another `jotchain setup` is running. Wait for it, or end it."};
        make_plan();  // a machine that cannot serve needs no questions
        choose_invitation();
        choose_place();
        make_plan();
        print("These steps make this machine the server for https://" + request_.domain + ":\n");
        for (const auto& step : plan_.steps) print("- " + step.description);
        print("");
        if (options_.is_dry_run) return print("This was a dry run, so nothing has changed.");
        if (request_.needs_sheet) require_sheet_choice(page_.sheet);
        confirm();
        ::umask(022);  // the services run as other users
        try {
            perform_steps();
        } catch (const std::exception&) {
            print_error(
                "The setup has stopped with the following error. When you have removed its cause, "
                "run the same command again. It continues from here.");
            throw;
        }
        print_result();
    }

  private:
    [[nodiscard]] bool is_restore() const { return !options_.restore_source.empty(); }
    [[nodiscard]] bool has_network() const {
        return std::filesystem::exists(home_ + '/' + store::kGenesisFile);
    }

    void make_plan() {
        static_cast<void>(cli::apply_settings(command_, {}, home_));  // reports their mistakes
        const auto machine = hosting::survey_machine();
        plan_ = hosting::make_plan(request_, machine);
        if (is_restore() && !machine.has_network) backup::require_empty_home(home_);
    }

    void choose_invitation() {
        invitation_ = page_.invitation;
        if (has_network()) return;
        if (std::filesystem::exists(home_ + '/' + setup::kJoiningFile)) {
            // The admission can take days, and an upgrade meanwhile must not end the wait.
            if (invitation_.empty())
                invitation_ =
                    hosting::read_pending_setup(home_).value_or(hosting::PendingSetup{}).invitation;
        } else if (!invitation_.empty()) {
            print("The invitation is for the network " +
                  setup::try_invitation(setup::parse_invitation(invitation_)).name + '.');
        }
    }

    void choose_place() {
        const auto stored = backup::read_place(home_);
        const auto before = stored.value_or(backup::Place{});
        const bool may_ask =
            before.location.empty() && !is_restore() && !options_.yes && !options_.is_dry_run;
        if (!options_.backup_place.empty())
            place_ = read_new_place(options_.backup_place);
        else
            place_ = may_ask ? ask_for_place().value_or(before) : before;
        has_new_location_ = place_.location != before.location;
        if (!has_new_location_) place_ = before;  // with its login
        place_.domain = request_.domain;
        request_.backup_place = place_.location;
        request_.changes_place = has_new_location_ || before.domain != place_.domain;
        // The first run saves a sheet, then the place, and only then prints the sheet.
        request_.needs_sheet =
            !is_restore() &&
            (!backup::read_own_file(home_, backup::kSheetFile) || (!stored && !has_network()));
        request_.needs_restic = !place_.location.empty() ||
                                (is_restore() && backup::names_repository(options_.restore_source));
    }

    void confirm() {
        is_only_member_ = page_.node.node.only_member;
        if (!options_.yes) require_yes("Do this?", "nothing has changed");
        if (!is_restore()) return;
        if (!options_.is_old_node_gone && !has_network())
            require_yes("Two nodes must never use the same wallet. Is the old node stopped, and "
                        "can it never start again?",
                        "nothing has changed", "In a script, pass --old-node-is-gone.");
        if (!is_only_member_ && !options_.yes) is_only_member_ = ask_whether_only_member();
        code_.emplace(read_recovery_code(options_.code_file));
    }

    void perform_steps() {
        if (is_restore()) {
            print(plan_.steps.front().description);
            restore_node();
            restore_https();
            choose_place();
            make_plan();
        }
        for (const auto& step : plan_.steps) perform(step);
    }

    void perform(const hosting::Step& step) {
        using enum hosting::Step::Kind;
        const bool takes_time = step.kind == wait_for_certificate || step.kind == run_backup ||
                                step.target == hosting::kNodeUnit;
        if (takes_time) print(step.description);
        if (step.kind == wait_for_certificate)
            print("This can take " + std::to_string(options_.certificate_seconds) + " seconds.");
        switch (step.kind) {
            case note:
            case restore: return;
            case stop_unit: hosting::systemctl({"stop", step.target}); return;
            case disable_unit: hosting::systemctl({"disable", "--now", step.target}); return;
            case copy_program: return hosting::copy_program(step.target);
            case write_file: return hosting::write_system_file(step.target, step.text);
            case create_account: return hosting::prepare_account();
            case create_wallet: return create_node_wallet();
            case prepare_link: return write_link_file();
            case start_unit:
                if (step.target == hosting::kNodeUnit && is_only_member_)
                    leave_for_service(hosting::kOnlyMemberFile, "");
                return hosting::enable_and_restart(step.target);
            case wait_for_certificate:
                return hosting::wait_for_certificate(step.target, plan_,
                                                     options_.certificate_seconds);
            case save_https: return hosting::save_https();
            case set_backups: return set_place_of_backups();
            case run_backup: return hosting::back_up_through_unit();
        }
    }

    void create_node_wallet() const {
        // The limit of a network that is here already is not known before its node runs.
        const int bits = has_network() ? wallet::kBitsDefault : choose_node_key_bits(page_);
        const std::string file = hosting::kPassphraseFile;
        const auto passphrase = std::filesystem::exists(file)
                                    ? choose_passphrase(read_passphrase(file), wallet_file_)
                                    : generate_passphrase_file(file);
        const ActingAsOwner owner{home_};
        const auto signer =
            wallet::create_key_file(owner.home() + "/wallet.jwe", passphrase->bytes, bits);
        save_unused_key(owner.home(), signer->key().id());
    }

    void leave_for_service(const char* name, const std::string& text) const {
        const ActingAsOwner owner{home_};
        os::write_file(owner.home() + '/' + name, text, 0600);
    }

    void write_link_file() {
        secret_ = setup::make_link_secret();
        const setup::SetupLink link{base::sha256(secret_),
                                    {now().seconds + setup::SetupLink::kPublicSeconds},
                                    request_.domain};
        leave_for_service(
            hosting::kPendingSetupFile,
            hosting::write_pending_setup({link, invitation_, page_.template_name, page_.network}));
    }

    /// Works from the restored files, so that a later run can finish what this one has begun.
    void restore_node() const {
        if (!has_network()) {
            const auto restored =
                backup::restore_with_code(options_.restore_source, home_, code_->bytes);
            print("The backup is from " + base::readable_minute(restored.manifest.created) +
                  ". Later changes return only from other nodes.");
            if (!restored.warning.empty()) print_error("warning: " + restored.warning);
            if (restored.was_damaged)
                print_error("warning: The node had damaged files when it made this backup.");
        }
        auto opened = wallet::decrypt_passphrase(
            backup::read_own_file(home_, backup::kSheetFile).value_or(""), code_->bytes);
        if (!opened)
            throw RefusedError{home_ + " has a node that belongs to another recovery sheet."};
        const jose::Secret passphrase{std::move(*opened)};
        const std::string file = hosting::kPassphraseFile;
        if (!std::filesystem::exists(file))
            wallet::write_new_file(file, passphrase.bytes);
        else if (read_passphrase(file)->bytes != passphrase.bytes)
            throw RefusedError{file + " has the passphrase of another wallet. Move it away."};
        hosting::install_restored_settings(read_restored_settings());
    }

    /// The options of this command have precedence.
    void restore_https() {
        const bool follows_backup = std::exchange(request_.awaits_https, false);
        const auto saved = hosting::read_saved_https();
        if (!saved) return;
        if (follows_backup) {
            request_.uses_caddy = !saved->authority.empty();
            request_.authority = saved->authority;
            if (!request_.uses_caddy) print("The server has left HTTPS to a proxy of your own.");
        }
        if (request_.authority != saved->authority) return;
        if (request_.authority_root.empty()) request_.authority_root = saved->authority_root;
        hosting::install_internal_root(*saved);
    }

    [[nodiscard]] std::string read_restored_settings() const {
        const ActingAsOwner owner{home_};
        return os::read_file(owner.home() + '/' + backup::kMachineConfigCopy,
                             hosting::kSystemFileBytesMax)
            .value_or("");
    }

    /// Requires: the service has started, so the data directory belongs to its user.
    void set_place_of_backups() {
        if (has_new_location_) backup::ask_for_login(place_);
        if (request_.needs_sheet) {
            const auto key = unlock_key(page_.node.common, wallet_file_, KeyUser::command,
                                        read_passphrase(hosting::kPassphraseFile));
            RecoverySheet sheet{page_.sheet, wallet_file_, &place_};
            sheet.save(key.passphrase);
            backup::set_place(home_, place_, sheet.code());
            return sheet.print();
        }
        // An earlier release has printed the sheet, and has kept no key for backups.
        if (!code_ && !backup::read_backup_key(home_))
            code_.emplace(read_recovery_code(options_.code_file));
        backup::set_place(home_, place_, code_ ? std::string_view{code_->bytes} : "");
        if (has_new_location_ || (request_.changes_place && !is_restore()))
            print(
                "\nThe code of your recovery sheet stays the same. Attach these lines to it:\n\n" +
                backup::describe_restore(place_));
    }

    void print_result() const {
        const auto origin = "https://" + request_.domain;
        if (place_.location.empty())
            print_error("\nwarning: This server has no place for daily backups. To set one, run:\n"
                        "  jotchain setup --domain " +
                        request_.domain + " --backup-to PLACE");
        if (plan_.authority == hosting::kInternalAuthority)
            print("\nEach device that uses the server must trust this root certificate:\n  " +
                  std::string{hosting::kCaddyHome} + hosting::kInternalRootFile);
        if (is_restore() && !is_only_member_)
            print("\nThe node mines and votes when it has reached the other nodes. If there are "
                  "none, run:\n  jotchain setup --domain " +
                  request_.domain + " --only-member");
        print("\nRun other commands as root, with --home " + home_ + '.');
        if (has_network()) return print("The node runs. Sign in at " + origin + "/#sign-in");
        print("Open this link within an hour. " + setup::warn_of_setup_link(invitation_) + "\n  " +
              setup::write_setup_link(origin, secret_));
    }

    const cli::Command& command_;
    const DomainOptions& options_;
    const SetupOptions& page_;
    const std::string home_ = store::kServiceHome;
    const std::string wallet_file_ = home_ + "/wallet.jwe";
    hosting::ServerRequest request_;
    hosting::Plan plan_;
    std::string invitation_;
    backup::Place place_;
    std::optional<jose::Secret> code_;  // of the sheet, for a restore
    std::string secret_;                // of the link
    bool has_new_location_ = false;
    bool is_only_member_ = false;
};

}  // namespace

void add_domain_options(cli::Command& command, DomainOptions& options) {
    const auto domain = command.add_text(
        "--domain NAME", options.domain,
        "as root, install a service with HTTPS and daily backups for this host name");
    command
        .add_text("--backup-to PLACE", options.backup_place,
                  "place of the daily backups, as for `jotchain backups set` (default: ask)")
        .needs(domain);
    const auto restore = command
                             .add_text("--restore PLACE|FILE", options.restore_source,
                                       "restore a lost server with its recovery sheet")
                             .needs(domain);
    command
        .add_flag("--old-node-is-gone", options.is_old_node_gone,
                  "do not ask: the node of the backup is stopped and can never start again")
        .needs(restore);
    add_code_option(command, options.code_file);
    const auto authority =
        command
            .add_text("--acme URL|internal", options.authority,
                      "ACME directory that issues the certificate, or Caddy's own authority "
                      "(default: that of the last run or of the backup, or Let's Encrypt)")
            .needs(domain);
    command
        .add_text("--acme-root FILE", options.authority_root_file,
                  "root certificate of this directory's own HTTPS, if the system lacks it")
        .needs(authority);
    command
        .add_number("--acme-seconds SECONDS", options.certificate_seconds, {0, 3600},
                    "longest wait for the certificate")
        .needs(domain);
    command.add_flag("--no-caddy", options.no_caddy, "leave HTTPS to a proxy of your own")
        .needs(domain)
        .excludes(authority);
    command.add_flag("--dry-run", options.is_dry_run, "only show the steps").needs(domain);
    command.add_flag("--yes", options.yes, "perform the steps without asking").needs(domain);
    command
        .add_flag("--prepare-service", options.only_prepares,
                  "only create the user of the service, and give it the node's files; systemd "
                  "runs this before each start")
        .excludes(domain);
}

void prepare_service() {
    if (::geteuid() != 0 || hosting::read_systemd_version() == 0)
        throw UsageError{"--prepare-service needs root and a running systemd."};
    hosting::prepare_account();
    store::give_files_to_owner(store::kServiceHome);
    hosting::refresh_saved_https();
}

void set_up_server(const cli::Command& command, const DomainOptions& options,
                   const SetupOptions& page) {
    refuse_unused_options(command, page);
    ServerSetup{command, options, page}.run();
}

}  // namespace programs
