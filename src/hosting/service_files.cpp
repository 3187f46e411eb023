// SPDX-License-Identifier: Apache-2.0
#include "hosting/service_files.hpp"

#include <sstream>
#include <utility>

#include "base/hash.hpp"
#include "cli/text_layout.hpp"
#include "hosting/server_request.hpp"

asm(R"(
    .macro jot_packaged_file name, file
    .globl \name
    .hidden \name
    \name:
    .incbin "\file"
    .byte 0
    .endm
    .pushsection .rodata
    jot_packaged_file jot_node_unit, "jotchain.service"
    jot_packaged_file jot_proxy_unit, "jotchain-caddy.service"
    jot_packaged_file jot_backup_unit, "jotchain-backup.service"
    jot_packaged_file jot_backup_timer, "jotchain-backup.timer"
    jot_packaged_file jot_caddyfile, "Caddyfile"
    .popsection
)");
extern "C" const char jot_node_unit[], jot_proxy_unit[], jot_backup_unit[], jot_backup_timer[],
    jot_caddyfile[];

namespace hosting {

namespace {

constexpr std::string_view kStamp =
    "# `jotchain setup` has written this file, and keeps it if you change it. Checksum: ";
constexpr std::string_view kDirectoryLine = "\n\t\t\tdir ";
constexpr std::string_view kRootLine = "\n\t\t\ttrusted_roots ";

}  // namespace

std::vector<Unit> write_units(const std::string& program, const std::string& caddy) {
    const auto with_program = [&](const char* text) {
        return cli::replace_texts(text, "=/usr/bin/jotchain ", '=' + program + ' ');
    };
    std::vector<Unit> units{{kNodeUnit, with_program(jot_node_unit)},
                            {kBackupUnit, with_program(jot_backup_unit)},
                            {kBackupTimer, jot_backup_timer}};
    if (!caddy.empty())
        units.push_back({kProxyUnit, cli::replace_texts(jot_proxy_unit, "=/usr/bin/caddy ",
                                                        '=' + caddy + ' ')});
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
    auto text = cli::replace_texts(jot_caddyfile, "{$JOTCHAIN_DOMAIN}", domain);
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

Author find_author(std::string_view text) {
    if (!text.contains(kStamp)) return Author::operator_only;
    return text == stamp(text.substr(text.find('\n') + 1)) ? Author::setup
                                                           : Author::setup_and_operator;
}

}  // namespace hosting
