// SPDX-License-Identifier: Apache-2.0
#include "backup/backup_key.hpp"

#include <algorithm>
#include <utility>

#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "jose/secret.hpp"
#include "jose/value_jwe.hpp"
#include "wallet/passphrase.hpp"
#include "wallet/recovery_code.hpp"

namespace backup {

using base::Json;

namespace {

constexpr std::size_t kEarlierPasswordsMax = 32;

base::Hash hash_code(std::string_view purpose, std::string_view code) {
    return base::sha256(jose::Secret{wallet::copy_secret(purpose, code)}.bytes);
}

bool is_password(const std::string& text) { return base::hash_from_hex(text).has_value(); }

std::vector<std::string> list_earlier_passwords(const Json& key) {
    auto passwords = base::loose::list_texts(key, "earlier");
    std::erase_if(passwords, [](const std::string& text) { return !is_password(text); });
    passwords.resize(std::min(passwords.size(), kEarlierPasswordsMax));
    return passwords;
}

}  // namespace

std::string derive_password(std::string_view code) {
    return base::hex(hash_code("jotchain restic ", code));
}

std::string derive_private_key(std::string_view code) {
    return std::string{base::view(hash_code("jotchain download ", code))};
}

std::string name_sheet(std::string_view password) {
    return base::hex(base::sha256(password)).substr(0, 8);
}

BackupKey derive_backup_key(std::string_view code) {
    return {derive_password(code), jose::agreement_jwk(jose::Secret{derive_private_key(code)}), {}};
}

std::optional<BackupKey> parse_backup_key(const Json& json) {
    BackupKey key{base::loose::text_or_empty(json, "password"),
                  base::loose::member_or_null(json, "recipient"), list_earlier_passwords(json)};
    if (!is_password(key.password) || !jose::is_agreement_jwk(key.recipient)) return std::nullopt;
    return key;
}

std::optional<BackupKey> read_backup_key(const std::string& home) {
    const auto json = read_own_json(home, kKeyFile);
    const auto sheet = base::loose::text_or_empty(json, "sheet");
    if (sheet.empty() || sheet != hash_own_file(home, kSheetFile)) return std::nullopt;
    return parse_backup_key(json);
}

wallet::Replacement make_key_replacement(const std::string& home, std::string_view sheet_text,
                                         std::string_view code) {
    auto old_text = read_own_file(home, kKeyFile).value_or("");
    const auto old = base::parse_json(old_text).value_or(Json{});
    const auto derived = derive_backup_key(code);
    auto earlier = list_earlier_passwords(old);
    if (auto last = base::loose::text_or_empty(old, "password"); is_password(last))
        earlier.insert(earlier.begin(), std::move(last));
    std::erase(earlier, derived.password);
    const auto key = Json::object({{"earlier", Json::Array(earlier.begin(), earlier.end())},
                                   {"password", derived.password},
                                   {"recipient", derived.recipient},
                                   {"sheet", base::hex(base::sha256(sheet_text))}});
    return {kKeyFile, std::move(old_text), base::write_json(key) + '\n'};
}

void adopt_sheet(const std::string& home, std::string_view code) {
    const client::ActingAsOwner owner{home};
    wallet::finish_replacement(owner.home());
    const auto sheet = read_own_file(owner.home(), kSheetFile).value_or("");
    auto passphrase = wallet::decrypt_passphrase(sheet, code);
    if (!passphrase)
        throw client::RefusedError{"This is not the code of the newest recovery sheet of " + home +
                                   ". If that is lost, `jotchain wallet passwd` prints a new one."};
    jose::wipe(*passphrase);
    wallet::replace_files(owner.home(), {make_key_replacement(owner.home(), sheet, code)});
}

void forget_password(const std::string& home, const std::string& password) {
    const auto old_text = read_own_file(home, kKeyFile).value_or("");
    auto key = base::parse_json(old_text).value_or(Json{});
    auto earlier = list_earlier_passwords(key);
    if (std::erase(earlier, password) == 0) return;
    key.set("earlier", Json::Array(earlier.begin(), earlier.end()));
    wallet::replace_files(home, {{kKeyFile, old_text, base::write_json(key) + '\n'}});
}

}  // namespace backup
