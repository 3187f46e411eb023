// SPDX-License-Identifier: Apache-2.0
#include "client/wallets/passphrases.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>

#include "base/json.hpp"
#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "log/notes.hpp"
#include "text/saved_text.hpp"
#include "wallet/file.hpp"
#include "wallet/key_file.hpp"
#include "wallet/passphrase.hpp"

namespace client {

namespace {

std::string describe_wrong_passphrase(const std::string& path) {
    const RefusedError wrong{base::Refusal{base::Fault::wrong_passphrase, path}};
    return std::string{wrong.what()} +
           (std::filesystem::exists(recovery_path(path))
                ? ". If it is lost, take the recovery sheet and run `jotchain wallet recover`."
                : ". If it is lost, this file cannot be opened, because it has no recovery sheet. "
                  "The admins can give a wallet a new key: see `jotchain wallet set-key --help`.");
}

constexpr std::string_view kNoBreakSpace = "\u00a0";

/// The caller must wipe the result.
std::string replace_no_break_spaces(std::string_view passphrase) {
    std::string plain;
    plain.reserve(passphrase.size() + sizeof(std::string));  // on the heap, and only once
    while (!passphrase.empty()) {
        const bool is_space = passphrase.starts_with(kNoBreakSpace);
        plain += is_space ? ' ' : passphrase.front();
        passphrase.remove_prefix(is_space ? kNoBreakSpace.size() : 1);
    }
    return plain;
}

Passphrase make_passphrase(std::string given) {
    auto passphrase =
        std::make_shared<PassphraseText>(wallet::copy_secret(text::trim_zero_width(given)));
    passphrase->as_given.bytes = wallet::copy_secret(given);
    jose::wipe(given);
    return passphrase;
}

}  // namespace

Passphrase read_passphrase(const std::string& file) {
    if (file.empty()) return nullptr;
    auto passphrase = std::make_shared<PassphraseText>("");
    passphrase->bytes = wallet::passphrase_from_file(file, &passphrase->as_given.bytes);
    return passphrase;
}

Passphrase given_passphrase(const WalletLocation& location) {
    if (auto passphrase = read_passphrase(location.passphrase_file)) return passphrase;
    auto variable = wallet::passphrase_from_environment();
    return variable ? make_passphrase(std::move(*variable)) : nullptr;
}

std::vector<Passphrase> list_spellings(const Passphrase& passphrase) {
    std::vector<Passphrase> spellings{passphrase};
    const auto add = [&spellings](std::string_view start, std::string_view end = {}) {
        auto other = std::make_shared<PassphraseText>(wallet::copy_secret(start, end));
        const auto is_same = [&other](const Passphrase& one) { return one->bytes == other->bytes; };
        if (!other->bytes.empty() && std::ranges::none_of(spellings, is_same))
            spellings.push_back(std::move(other));
    };
    add(passphrase->as_given.bytes);
    add(jose::Secret{replace_no_break_spaces(text::trim_blanks(passphrase->bytes))}.bytes);
    // A passphrase that has opened one file can have the mark, and another file can lack it.
    const auto unmarked = text::trim_zero_width(passphrase->bytes);
    add(unmarked);
    add(text::kByteOrderMark, unmarked);
    return spellings;
}

Passphrase ask_passphrase(const std::string& path) {
    return make_passphrase(wallet::passphrase_from_terminal("Passphrase for " + path + ": "));
}

Passphrase choose_passphrase(Passphrase given, const std::string& path) {
    if (!given) given = make_passphrase(wallet::new_passphrase_from_terminal(path));
    if (!wallet::is_long_enough(given->bytes))
        throw UsageError{"The new passphrase for " + path +
                         " is too short. Choose one with at least 12 characters."};
    if (text::trim_blanks(given->bytes).size() != given->bytes.size())
        logging::write_note("warning: The new passphrase for " + path +
                            " begins or ends with a space, which is a part of it.");
    if (given->bytes.contains(kNoBreakSpace))
        logging::write_note("warning: The new passphrase for " + path +
                            " contains a non-breaking space, which the space bar does not type.");
    if (!base::is_utf8(given->bytes))
        logging::write_note("warning: The new passphrase for " + path +
                            " is not UTF-8, so it cannot be typed. Keep its file as it is.");
    return given;
}

Passphrase generate_passphrase_file(const std::string& file) {
    auto passphrase = std::make_shared<PassphraseText>(wallet::generate_passphrase());
    wallet::write_new_file(file, passphrase->bytes);
    return passphrase;
}

std::unique_ptr<DecryptedFile> try_passphrases(const std::string& path, const std::string& text,
                                               const std::vector<Passphrase>& known) {
    std::vector<Passphrase> spellings;
    for (const auto& passphrase : known)
        if (passphrase)
            std::ranges::move(list_spellings(passphrase), std::back_inserter(spellings));
    for (const auto& passphrase : spellings) {
        auto plaintext = wallet::decrypt_keys(text, passphrase->bytes);
        if (plaintext)
            return std::unique_ptr<DecryptedFile>{
                new DecryptedFile{text, jose::Secret{std::move(*plaintext)}, passphrase}};
        if (plaintext.fault() != base::Fault::wrong_passphrase)
            throw RefusedError{
                base::Refusal{plaintext.fault(), path + ". Restore it from a backup"}};
    }
    return nullptr;
}

std::unique_ptr<DecryptedFile> decrypt_file(const std::string& path, const std::string& text,
                                            const Passphrase& given) {
    constexpr int kAttempts = 3;
    for (int attempt = 1;; ++attempt) {
        if (auto file = try_passphrases(path, text, {given ? given : ask_passphrase(path)}))
            return file;
        if (given || attempt == kAttempts) throw RefusedError{describe_wrong_passphrase(path)};
        logging::write_note("This passphrase does not open " + path + ". Try again.");
    }
}

}  // namespace client
