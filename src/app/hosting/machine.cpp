// SPDX-License-Identifier: Apache-2.0
#include "hosting/machine.hpp"

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <utility>
#include <vector>

#include "client/errors.hpp"
#include "hosting/account.hpp"
#include "hosting/service_files.hpp"
#include "hosting/systemd.hpp"
#include "os/file.hpp"
#include "os/own_program.hpp"
#include "os/whole_file.hpp"
#include "store/config_location.hpp"
#include "store/data_dir.hpp"
#include "store/file_names.hpp"

namespace hosting {

namespace fs = std::filesystem;

namespace {

constexpr int kSystemdVersionMin = 247;  // for LoadCredential

/// A service sees no home directory, and its unit can name only a plain path.
bool can_serve_from(const std::string& path) {
    return (path.starts_with("/usr/") || path.starts_with("/opt/")) &&
           path.find_first_not_of(
               "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._-") == path.npos;
}

std::string find_installed(const char* name) {
    const auto found = os::find_companion(name);
    const auto path = found ? fs::canonical(*found).string() : "";
    return can_serve_from(path) ? path : "";
}

void survey_programs(Machine& machine) {
    const auto archive = os::archive_folder();
    const auto source = fs::canonical(archive.value_or(os::own_program())).string();
    const auto copies = std::string{kProgramFolder} + "/bin/";
    // An archive is always copied, because its files belong to the user who has unpacked it.
    const bool is_in_place = archive ? source == kProgramFolder : can_serve_from(source);
    if (!is_in_place) machine.copy_source = source;
    machine.has_foreign_program_folder = fs::exists(kProgramFolder) && !fs::exists(kCopyMark);
    machine.program = is_in_place && !archive ? source : copies + "jotchain";
    machine.caddy = archive ? copies + "caddy" : find_installed("caddy");
    machine.has_restic = archive || !find_installed("restic").empty();
}

template <class Address>
bool is_taken(int family, const Address& address) {
    const int descriptor = ::socket(family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (descriptor < 0) return false;  // the machine has no IPv6
    const os::File socket{descriptor};
    const int yes = 1;
    ::setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    return ::bind(descriptor, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 &&
           errno == EADDRINUSE;
}

bool is_port_busy(int port) {
    sockaddr_in v4{};
    sockaddr_in6 v6{};
    v4.sin_family = AF_INET;
    v6.sin6_family = AF_INET6;
    v4.sin_port = v6.sin6_port = htons(static_cast<std::uint16_t>(port));
    return is_taken(AF_INET, v4) || is_taken(AF_INET6, v6);
}

SettingsFile read_service_settings() {
    const auto path = store::find_config_file(store::kServiceHome);
    if (path.empty()) return {store::kServiceConfigFile, "", {}};
    auto entries = cli::read_config_file(path);
    return {path, os::read_file(path, kSystemFileBytesMax).value_or(""), std::move(entries)};
}

}  // namespace

void require_root_and_systemd() {
    if (::geteuid() != 0)
        throw client::UsageError{"With --domain, the command installs a service, which only root "
                                 "may do. Run it with sudo."};
    if (read_systemd_version() < kSystemdVersionMin)
        throw client::UsageError{
            "With --domain, the command needs a running systemd of version " +
            std::to_string(kSystemdVersionMin) +
            " or later. The manual's page Installing has other ways, under HTTPS and Containers."};
}

Machine survey_machine() {
    Machine machine;
    survey_programs(machine);
    machine.settings = read_service_settings();

    std::vector<std::string> paths{kPassphraseDropIn, kCaddyfile, kAuthorityRootFile,
                                   kDebianCaddyfile};
    for (const std::string unit : {kPrepareUnit, kNodeUnit, kProxyUnit, kBackupUnit, kBackupTimer})
        paths.insert(paths.end(), {kOwnUnits + unit, kPackagedUnits + unit});
    for (const auto& path : paths)
        if (auto text = os::read_file(path, kSystemFileBytesMax))
            machine.files[path] = std::move(*text);

    for (const char* unit : {kNodeUnit, kProxyUnit, kDebianCaddyUnit}) {
        const auto state = read_unit_state(unit);
        if (state.is_active) machine.active_units.insert(unit);
        if (state.is_enabled) machine.enabled_units.insert(unit);
    }
    const auto ports = choose_ports(machine.settings);
    for (const int port : {80, 443, ports.api, ports.peers})
        if (is_port_busy(port)) machine.busy_ports.insert(port);

    const fs::path home{store::kServiceHome};
    machine.has_account = has_account();
    machine.has_network = fs::exists(home / store::kGenesisFile) || fs::exists(home / "blocks.log");
    machine.has_wallet = fs::exists(home / "wallet.jwe");
    machine.has_passphrase = fs::exists(kPassphraseFile);
    machine.is_home_locked = store::find_lock_owner(home).has_value();
    return machine;
}

}  // namespace hosting
