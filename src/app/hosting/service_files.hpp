// SPDX-License-Identifier: Apache-2.0
// The units and the Caddyfile of a server.  Their texts are those of packaging/.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace hosting {

inline constexpr const char* kNodeUnit = "jotchain.service";
inline constexpr const char* kPrepareUnit = "jotchain-prepare.service";
inline constexpr const char* kProxyUnit = "jotchain-caddy.service";
inline constexpr const char* kBackupUnit = "jotchain-backup.service";
inline constexpr const char* kBackupTimer = "jotchain-backup.timer";
inline constexpr const char* kDebianCaddyUnit = "caddy.service";

inline constexpr const char* kOwnUnits = "/etc/systemd/system/";
inline constexpr const char* kPackagedUnits = "/usr/lib/systemd/system/";
inline constexpr const char* kPassphraseDropIn =
    "/etc/systemd/system/jotchain.service.d/passphrase.conf";
inline constexpr const char* kPassphraseFile = "/etc/jotchain.passphrase";
inline constexpr const char* kCaddyfile = "/etc/jotchain/Caddyfile";
inline constexpr const char* kAuthorityRootFile = "/etc/jotchain/acme_root.crt";
inline constexpr const char* kDebianCaddyfile = "/etc/caddy/Caddyfile";
inline constexpr const char* kCaddyHome = "/var/lib/jotchain-caddy";
// These two are below kCaddyHome.
inline constexpr const char* kInternalRootFile = "/caddy/pki/authorities/local/root.crt";
inline constexpr const char* kInternalKeyFile = "/caddy/pki/authorities/local/root.key";

struct Unit {
    std::string name;
    std::string text;
};
/// The arguments are the paths of the programs.  Without `caddy`, there is no unit for it.
std::vector<Unit> write_units(const std::string& program, const std::string& caddy);

/// Makes systemd pass kPassphraseFile, which only root can read, to the node.
std::string write_passphrase_drop_in();

struct Authority {
    std::string directory;  // or kInternalAuthority
    bool has_root = false;  // in kAuthorityRootFile
};
std::string write_caddyfile(const std::string& domain, int api_port, const Authority& authority);
/// Returns the authority of a text from `write_caddyfile`, and Let's Encrypt for an empty one.
Authority read_authority(const std::string& caddyfile);
/// Returns true for the Caddyfile of Debian's package, which serves only a welcome page.
bool is_welcome_caddyfile(const std::string& text);

/// Puts a comment with a checksum before the text.
std::string stamp(std::string_view text);
/// Removes that comment, if the text has it.
std::string unstamp(std::string_view text);
enum class Author { setup, setup_and_operator, operator_only };
/// Tells from the stamp who has written a file.
Author find_author(std::string_view text);

}  // namespace hosting
