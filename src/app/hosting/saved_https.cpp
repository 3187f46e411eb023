// SPDX-License-Identifier: Apache-2.0
#include "hosting/saved_https.hpp"

#include <cstddef>
#include <filesystem>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "backup/own_files.hpp"
#include "backup/place.hpp"
#include "base/json.hpp"
#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "hosting/machine.hpp"
#include "hosting/server_request.hpp"
#include "hosting/service_files.hpp"
#include "hosting/systemd.hpp"
#include "jose/secret.hpp"
#include "log/notes.hpp"
#include "os/whole_file.hpp"
#include "store/config_location.hpp"
#include "store/data_dir.hpp"
#include "wallet/key_file.hpp"
#include "wallet/passphrase.hpp"

namespace hosting {

namespace {

constexpr std::size_t kSavedRootBytesMax = 16 << 10;  // it must fit into a key file

std::string read_system_file(const std::string& path) {
    return os::read_file(path, kSystemFileBytesMax).value_or("");
}

SavedHttps survey_https() {
    if (!read_unit_state(kProxyUnit).is_enabled) return {};
    const auto authority = read_authority(read_system_file(kCaddyfile));
    SavedHttps https{authority.directory};
    if (authority.has_root) https.authority_root = unstamp(read_system_file(kAuthorityRootFile));
    if (https.authority_root.size() > kSavedRootBytesMax) {
        https.authority_root.clear();
        logging::write_note("warning: The backups lack the file of --acme-root, which has more "
                            "than 16 KiB. Pass a file that has only the root certificate.");
    }
    if (https.authority != kInternalAuthority) return https;
    const client::ActingAsOwner caddy{kCaddyHome};
    https.internal_root = read_system_file(caddy.home() + kInternalRootFile);
    https.internal_key = read_system_file(caddy.home() + kInternalKeyFile);
    return https;
}

}  // namespace

std::string write_saved_https(const SavedHttps& https) {
    return base::write_json(base::Json::object({{"authority", https.authority},
                                                {"authority_root", https.authority_root},
                                                {"internal_key", https.internal_key},
                                                {"internal_root", https.internal_root}}));
}

SavedHttps parse_saved_https(std::string_view text) {
    using base::loose::text_or_empty;
    const auto json = base::parse_json(text).value_or(base::Json{});
    if (base::loose::member_or_null(json, "authority").string() == nullptr)
        throw client::UsageError{"It is damaged."};
    SavedHttps https{text_or_empty(json, "authority"), text_or_empty(json, "authority_root"),
                     text_or_empty(json, "internal_root"), text_or_empty(json, "internal_key")};
    if (!https.authority.empty()) check_authority(https.authority);
    if (!https.authority_root.empty()) check_authority_root(https.authority_root, kSavedHttpsFile);
    return https;
}

void save_https() {
    const jose::Secret plaintext{write_saved_https(survey_https())};
    const jose::Secret passphrase{wallet::passphrase_from_file(kPassphraseFile)};
    const client::ActingAsOwner owner{store::kServiceHome};
    os::write_file(owner.home() + '/' + kSavedHttpsFile,
                   wallet::encrypt_keys(plaintext.bytes, passphrase.bytes, kSavedHttpsType), 0600);
}

void refresh_saved_https() {
    std::error_code is_missing;  // the time is then the earliest
    const auto saved = std::filesystem::path{store::kServiceHome} / kSavedHttpsFile;
    if (std::filesystem::last_write_time(saved, is_missing) >=
        std::filesystem::last_write_time(kPassphraseFile, is_missing))
        return;
    // The place gets its domain only after the steps for HTTPS.
    const auto place = backup::read_place(store::kServiceHome);
    if (place && !place->domain.empty()) save_https();
}

std::optional<SavedHttps> read_saved_https() try {
    const auto jwe = backup::read_own_file(store::kServiceHome, kSavedHttpsFile);
    if (!jwe) return std::nullopt;
    const jose::Secret passphrase{wallet::passphrase_from_file(kPassphraseFile)};
    auto plaintext = wallet::decrypt_keys(*jwe, passphrase.bytes);
    if (!plaintext) throw client::RefusedError{"It is damaged, or has another passphrase."};
    return parse_saved_https(jose::Secret{std::move(*plaintext)}.bytes);
} catch (const std::runtime_error& error) {
    logging::write_note("warning: Only the options of this command decide on HTTPS, because " +
                        std::string{kSavedHttpsFile} + " cannot be used. " + error.what());
    return std::nullopt;
}

void install_internal_root(const SavedHttps& https) {
    if (https.internal_root.empty() || https.internal_key.empty()) return;
    store::create_data_dir(kCaddyHome);  // systemd gives it to Caddy's user
    const client::ActingAsOwner caddy{kCaddyHome};
    const std::filesystem::path root = caddy.home() + kInternalRootFile;
    if (std::filesystem::exists(root)) {
        if (read_system_file(root) != https.internal_root)
            logging::write_note("warning: Caddy keeps the root certificate that it has on this "
                                "machine. The lost server had another one.");
        return;
    }
    std::filesystem::create_directories(root.parent_path());
    os::write_file(caddy.home() + kInternalKeyFile, https.internal_key, 0600);
    os::write_file(root, https.internal_root, 0600);
}

}  // namespace hosting
