// SPDX-License-Identifier: Apache-2.0
#include "store/format_0.hpp"

#include <filesystem>
#include <fstream>
#include <optional>

#include "base/base64url.hpp"
#include "base/json.hpp"
#include "store/data_format.hpp"

namespace store {

namespace {

constexpr const char* kFormat = "format 0, which jotchain 0.1.0 wrote";

/// Returns the payload of the token in the first line.
std::optional<base::Json> read_payload(std::string_view text) {
    const auto line = text.substr(0, text.find('\n'));
    const auto first = line.find('.');
    const auto last = line.rfind('.');
    if (first == last) return std::nullopt;
    const auto bytes = base::base64url_decode(line.substr(first + 1, last - first - 1));
    if (!bytes) return std::nullopt;
    auto payload = base::parse_json(*bytes);
    if (!payload) return std::nullopt;
    return std::move(*payload);
}

/// Every later block has the member `work` too.
bool is_format_0_block(const base::Json& payload) {
    if (const auto* network = payload.find("network")) return network->find("law") != nullptr;
    return base::has_members(payload,
                             {"difficulty", "entries", "height", "history_root", "iat",
                              "ledger_root", "nonce", "prev_hash", "receipts_root", "state_root"},
                             {"segment"});
}

/// Returns an empty text if the file cannot be read.
std::string read_first_token(const std::string& path) {
    constexpr std::size_t kBytesMax = 17'000;  // a block token and the header of a log record
    if (std::error_code ignored; !std::filesystem::is_regular_file(path, ignored)) return {};
    std::string text(kBytesMax, '\0');
    std::ifstream file{path, std::ios::binary};
    file.read(text.data(), kBytesMax);
    text.resize(static_cast<std::size_t>(file.gcount()));
    return text.starts_with("# ") ? text.substr(text.find('\n') + 1) : text;
}

}  // namespace

bool begins_with_format_0_block(std::string_view text) {
    const auto payload = read_payload(text);
    return payload && is_format_0_block(*payload);
}

// `format_version` says nothing here: release 0.2.0 writes it into such a directory too.
void refuse_format_0(const std::string& folder) {
    for (const char* name :
         {"registration_blocks.txt", "segments/blocks-000000.txt", "blocks.log"}) {
        const auto payload = read_payload(read_first_token(folder + '/' + name));
        if (!payload) continue;
        if (!is_format_0_block(*payload)) return;
        throw UnknownFormat{
            "The network in " + folder + " has " + kFormat +
            ". This program cannot run it. Nothing was changed. Keep the directory: one admin "
            "carries its records into a new network with `jotchain-migrate create`, and the other "
            "members join that network with a copy of their wallet file in a new directory "
            "(--home). See \"Networks of format 0\" in OLDER_NETWORKS.md."};
    }
}

std::string explain_format_0_file(const std::string& name, std::string_view text) {
    const auto payload = read_payload(text);
    if (!payload) return {};
    const auto* block = payload->find("block");
    const bool is_proof = block != nullptr && block->string() != nullptr && payload->find("path");
    if (!is_proof && !is_format_0_block(*payload)) return {};
    return name + (is_proof ? " is a proof of " : " contains blocks of ") + kFormat +
           ". This program cannot check it. Keep the file, and check it with `jotchain-migrate "
           "verify`. See \"Networks of format 0\" in OLDER_NETWORKS.md.";
}

}  // namespace store
