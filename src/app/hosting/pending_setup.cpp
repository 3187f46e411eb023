// SPDX-License-Identifier: Apache-2.0
#include "hosting/pending_setup.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "base/hash.hpp"
#include "base/json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "os/whole_file.hpp"
#include "store/file_names.hpp"

namespace hosting {

using base::Json;

namespace {

constexpr std::size_t kPendingBytesMax = std::size_t{1} << 20;

using NetworkNumber = std::pair<const char*, std::int64_t setup::NewNetwork::*>;
constexpr std::array kNetworkNumbers{
    NetworkNumber{"difficulty", &setup::NewNetwork::difficulty},
    NetworkNumber{"interval", &setup::NewNetwork::interval_seconds},
    NetworkNumber{"miner_spacing", &setup::NewNetwork::miner_spacing},
    NetworkNumber{"private_keep_seconds", &setup::NewNetwork::private_keep_seconds},
    NetworkNumber{"protocol_version", &setup::NewNetwork::protocol_version},
    NetworkNumber{"segment_blocks", &setup::NewNetwork::segment_blocks}};

PendingSetup read_pending_members(const Json& json) {
    using namespace client;
    const auto hash = base::hash_from_hex(text_of(json, "secret_hash"));
    if (!hash) throw RefusedError{hash.error()};
    PendingSetup pending;
    pending.link = {*hash, {number_of(json, "expires")}, text_of(json, "host")};
    if (json.find("invitation") != nullptr) pending.invitation = text_of(json, "invitation");
    if (json.find("template") != nullptr) pending.template_name = text_of(json, "template");
    if (json.find("set") != nullptr) pending.network.changes = texts_of(json, "set");
    for (const auto& [name, member] : kNetworkNumbers)
        if (json.find(name) != nullptr) pending.network.*member = number_of(json, name);
    return pending;
}

}  // namespace

std::string write_pending_setup(const PendingSetup& pending) {
    const auto& changes = pending.network.changes;
    auto json = Json::object({{"expires", pending.link.expires.seconds},
                              {"host", pending.link.host},
                              {"invitation", pending.invitation},
                              {"secret_hash", base::hex(pending.link.secret_hash)},
                              {"set", Json::Array(changes.begin(), changes.end())},
                              {"template", pending.template_name}});
    for (const auto& [name, member] : kNetworkNumbers) json.set(name, pending.network.*member);
    return base::write_json(json) + '\n';
}

PendingSetup parse_pending_setup(const std::string& text) {
    try {
        if (const auto json = base::parse_json(text)) return read_pending_members(*json);
    } catch (const std::runtime_error&) {
        // The readers of members would blame a node.
    }
    throw client::UsageError{std::string{kPendingSetupFile} +
                             " is damaged. Run `jotchain setup --domain` again."};
}

std::optional<PendingSetup> read_pending_setup(const std::string& home) {
    const auto exists = [&](const char* name) {
        std::error_code ignored;  // the node reports a directory that it cannot use
        return std::filesystem::exists(home + '/' + name, ignored);
    };
    if (!exists(kPendingSetupFile) || exists(store::kGenesisFile)) return std::nullopt;
    return parse_pending_setup(
        os::read_file(home + '/' + kPendingSetupFile, kPendingBytesMax).value_or(""));
}

void remove_finished_setup(const std::string& home) {
    std::error_code ignored;
    if (std::filesystem::exists(home + '/' + store::kGenesisFile, ignored))
        std::filesystem::remove(home + '/' + kPendingSetupFile, ignored);
}

}  // namespace hosting
