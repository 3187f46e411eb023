// SPDX-License-Identifier: Apache-2.0
#include "hosting/plan.hpp"

#include <initializer_list>
#include <utility>

#include "cli/text_layout.hpp"
#include "client/errors.hpp"
#include "hosting/service_files.hpp"
#include "store/config_location.hpp"

namespace hosting {

namespace {

using client::RefusedError;

class Planner {
  public:
    Planner(const ServerRequest& request, const Machine& machine)
        : request_{request}, machine_{machine}, plan_{{}, "", choose_ports(machine.settings)} {}

    Plan make() && {
        check_programs();
        check_node();
        if (is_restore()) plan_restore();
        // The service must not accept an earlier link, or use a wallet that is half written.
        if (needs_link() || needs_wallet()) plan_stop("Stop the node. An earlier link ends.");
        if (!machine_.copy_source.empty())
            add(copy_program, "Copy " + machine_.copy_source + " to " + kProgramFolder + '.',
                machine_.copy_source);
        plan_node();
        plan_https();
        plan_backups();
        return std::move(plan_);
    }

  private:
    using enum Step::Kind;

    [[nodiscard]] bool is_restore() const { return !request_.restore_source.empty(); }
    [[nodiscard]] bool needs_link() const { return !machine_.has_network && !is_restore(); }
    [[nodiscard]] bool needs_wallet() const { return !machine_.has_wallet && !is_restore(); }
    [[nodiscard]] std::string text_at(const std::string& path) const {
        return machine_.files.contains(path) ? machine_.files.at(path) : "";
    }
    [[nodiscard]] bool is_used(const char* unit) const {
        return machine_.active_units.contains(unit) || machine_.enabled_units.contains(unit);
    }

    void add(Step::Kind kind, std::string description, std::string target = {},
             std::string text = {}) {
        plan_.steps.push_back({kind, std::move(description), std::move(target), std::move(text)});
    }

    void plan_stop(std::string description) {
        if (machine_.active_units.contains(kNodeUnit) && !std::exchange(is_stopped_, true))
            add(stop_unit, std::move(description), kNodeUnit);
    }

    void check_programs() const {
        if (!machine_.copy_source.empty() && machine_.has_foreign_program_folder)
            throw RefusedError{std::string{kProgramFolder} +
                               " exists, and this command has not made it. Move it away, or run "
                               "the program that is in it."};
        if (request_.uses_caddy && !request_.awaits_https && machine_.caddy.empty())
            throw RefusedError{"Caddy is not installed below /usr or /opt. Install the package "
                               "caddy, or pass --no-caddy if another proxy provides HTTPS."};
        if (request_.needs_restic && !machine_.has_restic)
            throw RefusedError{"Backups need restic, which is not installed below /usr or /opt. "
                               "Install the package restic."};
    }

    void check_ports(std::initializer_list<int> ports, const std::string& advice) const {
        for (const int port : ports)
            if (machine_.busy_ports.contains(port))
                throw RefusedError{"Another program uses port " + std::to_string(port) +
                                   ", and `ss -ltnp` names it. Stop it, or " + advice};
    }

    void check_node() const {
        const std::string home = store::kServiceHome;
        if (machine_.has_wallet && !machine_.has_passphrase && !is_restore())
            throw RefusedError{home + " has a wallet. Write its passphrase to " + kPassphraseFile +
                               ", and make that file readable only for root."};
        if (is_restore() && !machine_.has_network && machine_.active_units.contains(kNodeUnit))
            throw RefusedError{"The service waits for a new network. To restore one instead, run "
                               "`systemctl stop jotchain`, empty " +
                               home + ", and remove " + kPassphraseFile + '.'};
        if (machine_.active_units.contains(kNodeUnit)) return;
        if (machine_.is_home_locked)
            throw RefusedError{"A node runs in " + home +
                               " outside of the service. Stop it with `jotchain stop --home " +
                               home + "`."};
        check_ports({plan_.ports.api, plan_.ports.peers},
                    "choose other ports with api_port and port in " + machine_.settings.path + '.');
    }

    void plan_restore() {
        const std::string home = store::kServiceHome;
        add(restore,
            machine_.has_network
                ? "Keep the network in " + home + ", and check that the recovery sheet is its own."
                : "Restore the node and its settings from " + request_.restore_source + '.');
    }

    void plan_file(const std::string& path, const std::string& text) {
        const auto stamped = stamp(text);
        if (!machine_.files.contains(path))
            return add(write_file, "Write " + path + '.', path, stamped);
        if (text_at(path) == stamped) return;
        switch (find_author(text_at(path))) {
            case Author::setup: return add(write_file, "Update " + path + '.', path, stamped);
            case Author::setup_and_operator:
                return add(note, "Keep " + path + ", which you have changed.");
            case Author::operator_only:
                throw RefusedError{path + " exists, and this command has not written it. Move it "
                                          "away. Your own lines for a unit belong in a drop-in, "
                                          "which `systemctl edit` makes."};
        }
    }

    void plan_node() {
        if (auto merged = merge_settings(machine_.settings, request_); !merged.changes.empty())
            add(write_file,
                "Set in " + machine_.settings.path + ": " + cli::join_texts(merged.changes, ", "),
                machine_.settings.path, std::move(merged.text));
        const auto caddy = request_.uses_caddy ? machine_.caddy : "";
        for (const auto& [name, text] : write_units(machine_.program, caddy))
            // A copy would hide the unit of the next package.
            if (machine_.files.contains(kOwnUnits + name) || text_at(kPackagedUnits + name) != text)
                plan_file(kOwnUnits + name, text);
        plan_file(kPassphraseDropIn, write_passphrase_drop_in());
        if (!machine_.has_account) {
            plan_stop("Stop the node.");
            add(create_account, "Create the user jotchain, and give it the files of the node.");
        }
        if (needs_wallet())
            add(create_wallet, "Create the wallet of the node in " +
                                   std::string{store::kServiceHome} + ", with the passphrase in " +
                                   kPassphraseFile + '.');
        if (needs_link())
            add(prepare_link, "Make a link for the rest of the setup, which is valid for an hour.");
        add(start_unit,
            "Start the node, now and at each boot. Other nodes can connect to its port " +
                std::to_string(plan_.ports.peers) + '.',
            kNodeUnit);
    }

    void free_web_ports() {
        const auto advice = "pass --no-caddy and let it forward https://" + request_.domain +
                            " to 127.0.0.1:" + std::to_string(plan_.ports.api) + '.';
        if (is_used(kDebianCaddyUnit)) {
            if (!is_welcome_caddyfile(text_at(kDebianCaddyfile)))
                throw RefusedError{"caddy.service serves other sites on the ports 80 and 443. "
                                   "Disable it, or " +
                                   advice};
            add(disable_unit, "Disable caddy.service, which serves only Caddy's welcome page.",
                kDebianCaddyUnit);
        }
        if (machine_.active_units.contains(kProxyUnit)) return;
        if (!machine_.active_units.contains(kDebianCaddyUnit)) check_ports({80}, advice);
        check_ports({443}, advice);
    }

    void plan_caddy() {
        free_web_ports();
        const auto& domain = request_.domain;
        const auto authority =
            request_.authority.empty()
                ? read_authority(text_at(kCaddyfile))
                : Authority{request_.authority, !request_.authority_root.empty()};
        plan_.authority = authority.directory;
        if (plan_.authority == kLetsEncrypt && !may_be_public(domain))
            throw client::UsageError{"Let's Encrypt gives no certificate for " + domain +
                                     ", which is not a public name. Pass --acme with the directory "
                                     "of your own authority, or --acme internal."};
        if (!request_.authority_root.empty())
            plan_file(kAuthorityRootFile, request_.authority_root);
        plan_file(kCaddyfile, write_caddyfile(domain, plan_.ports.api, authority));
        add(start_unit, "Start Caddy on the ports 80 and 443, now and at each boot.", kProxyUnit);
        add(wait_for_certificate,
            "Get a certificate for " + domain + " from " +
                (plan_.authority == kInternalAuthority
                     ? "Caddy's own authority."
                     : plan_.authority + ", and accept the terms of this authority."),
            domain);
    }

    void plan_own_proxy() {
        if (is_used(kProxyUnit))
            add(disable_unit, "Disable " + std::string{kProxyUnit} + '.', kProxyUnit);
        add(note, "Leave it to your proxy to forward https://" + request_.domain +
                      " to 127.0.0.1:" + std::to_string(plan_.ports.api) + '.');
    }

    void plan_https() {
        if (request_.awaits_https)
            return add(note, "Provide HTTPS as the lost server did. If its backup does not say "
                             "how, use Caddy and Let's Encrypt, and accept its terms.");
        if (request_.uses_caddy) plan_caddy();
        if (!request_.uses_caddy) plan_own_proxy();
        add(save_https, "Keep these choices for HTTPS in the backups.");
    }

    void plan_backups() {
        const auto& place = request_.backup_place;
        add(request_.needs_sheet || request_.changes_place || is_restore() ? set_backups : note,
            (!place.empty() ? "Send an encrypted backup to " + place + " every day."
             : is_restore() ? "Send the backups to the same place as before."
                            : "Make no backups, because they have no place.") +
                (request_.needs_sheet ? " Print the recovery sheet."
                                      : " Your recovery sheet stays valid."));
        add(start_unit, "Start the timer for backups, now and at each boot.", kBackupTimer);
        if (place.empty()) return;
        add(run_backup,
            needs_link() ? "Check that the service can write backups. The first one follows when "
                           "the network exists."
                         : "Make a backup through the service.");
    }

    const ServerRequest& request_;
    const Machine& machine_;
    Plan plan_;
    bool is_stopped_ = false;
};

}  // namespace

Plan make_plan(const ServerRequest& request, const Machine& machine) {
    return Planner{request, machine}.make();
}

}  // namespace hosting
