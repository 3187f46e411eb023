// SPDX-License-Identifier: Apache-2.0
#include "hosting/service_files.hpp"

#include <sstream>
#include <utility>

#include "base/hash.hpp"
#include "cli/text_layout.hpp"
#include "hosting/built_in_files.hpp"
#include "hosting/server_request.hpp"

namespace hosting {

namespace {

constexpr std::string_view kStamp =
    "# `jotchain setup` has written this file, and keeps it if you change it. Checksum: ";
constexpr std::string_view kDirectoryLine = "\n\t\t\tdir ";
constexpr std::string_view kRootLine = "\n\t\t\ttrusted_roots ";

std::string read_packaged(std::string_view name) { return std::string{built_in_files().at(name)}; }

}  // namespace

std::vector<Unit> write_units(const std::string& program, const std::string& caddy) {
    const auto with_program = [&](std::string_view unit) {
        return cli::replace_texts(read_packaged(unit), "=/usr/bin/jotchain ", '=' + program + ' ');
    };
    std::vector<Unit> units{{kPrepareUnit, with_program(kPrepareUnit)},
                            {kNodeUnit, with_program(kNodeUnit)},
                            {kBackupUnit, with_program(kBackupUnit)},
                            {kBackupTimer, read_packaged(kBackupTimer)}};
    if (!caddy.empty())
        units.push_back({kProxyUnit, cli::replace_texts(read_packaged(kProxyUnit),
                                                        "=/usr/bin/caddy ", '=' + caddy + ' ')});
    return units;
}

std::string write_passphrase_drop_in() {
    // systemd knows the specifier %d for this directory only from version 251 on.
    return "[Service]\nLoadCredential=passphrase:" + std::string{kPassphraseFile} +
           "\nEnvironment=JOTCHAIN_PASSPHRASE_FILE=%t/credentials/%n/passphrase\n";
}

std::string write_caddyfile(const std::string& domain, int api_port, const Authority& authority) {
    auto issuer = authority.directory;
    if (issuer != kInternalAuthority)
        issuer = "acme {" + std::string{kDirectoryLine} + issuer +
                 (authority.has_root ? std::string{kRootLine} + kAuthorityRootFile : "") +
                 "\n\t\t}";
    auto text = cli::replace_texts(read_packaged("Caddyfile"), "{$JOTCHAIN_DOMAIN}", domain);
    text = cli::replace_texts(std::move(text), "{$JOTCHAIN_ISSUER:acme}", issuer);
    return cli::replace_texts(std::move(text), "{$JOTCHAIN_API_PORT:8001}",
                              std::to_string(api_port));
}

Authority read_authority(const std::string& caddyfile) {
    if (caddyfile.contains(std::string{"issuer "} + kInternalAuthority))
        return {kInternalAuthority};
    auto at = caddyfile.find(kDirectoryLine);
    if (at == caddyfile.npos) return {kLetsEncrypt};
    at += kDirectoryLine.size();
    return {caddyfile.substr(at, caddyfile.find('\n', at) - at), caddyfile.contains(kRootLine)};
}

bool is_welcome_caddyfile(const std::string& text) {
    std::vector<std::string> words;
    std::istringstream lines{text};
    for (std::string line; std::getline(lines, line);) {
        std::istringstream code{line.substr(0, line.find('#'))};
        for (std::string word; code >> word;) words.push_back(word);
    }
    return cli::join_texts(words, " ") == ":80 { root * /usr/share/caddy file_server }";
}

std::string stamp(std::string_view text) {
    return std::string{kStamp} + base::hex(base::sha256(text)).substr(0, 16) + '\n' +
           std::string{text};
}

std::string unstamp(std::string_view text) {
    return std::string{text.starts_with(kStamp) ? text.substr(text.find('\n') + 1) : text};
}

Author find_author(std::string_view text) {
    if (!text.contains(kStamp)) return Author::operator_only;
    return text == stamp(unstamp(text)) ? Author::setup : Author::setup_and_operator;
}

}  // namespace hosting
