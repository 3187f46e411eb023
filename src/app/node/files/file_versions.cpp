// SPDX-License-Identifier: Apache-2.0
#include "node/files/file_versions.hpp"

#include <algorithm>
#include <fstream>

#include "base/loose_json.hpp"
#include "chain/block.hpp"
#include "chain_store/saved_format.hpp"
#include "ledger/protocol_version.hpp"
#include "os/whole_file.hpp"
#include "read_model/page_checksums.hpp"
#include "read_model/schema.hpp"
#include "store/data_format.hpp"
#include "store/file_names.hpp"

namespace node {

namespace {

constexpr const char* kProtocolVersionPath = "/protocol_version";

/// Returns fewer bytes if the file is shorter or cannot be read.
std::string read_first_page(const std::string& path) {
    std::string bytes(read_model::kSqlitePageBytes, '\0');
    std::ifstream in{path, std::ios::binary};
    in.read(bytes.data(), read_model::kSqlitePageBytes);
    bytes.resize(static_cast<std::size_t>(in.gcount()));
    return bytes;
}

}  // namespace

void refuse_newer_files(const std::string& home) {
    store::check_data_format(home);
    const auto protocol = home + kProtocolVersionPath;
    store::refuse_newer_version(protocol, store::read_version_file(protocol),
                                ledger::highest_protocol_version());
    for (const auto& saved : {home + "/state/saved", home + "/snapshot/state/saved"})
        if (const auto format = chain_store::parse_saved_format(read_first_page(saved)))
            store::refuse_newer_version(saved, *format, chain_store::kSavedFormat);
    const auto database = home + "/read_model.db";
    if (const auto version = read_model::parse_user_version(read_first_page(database)))
        store::refuse_newer_version(database, *version, read_model::kSchemaVersion);
}

std::optional<std::int64_t> find_protocol_version(const std::string& home) {
    std::string line;
    std::getline(std::ifstream{home + '/' + store::kGenesisFile}, line);
    const auto first = chain::parse_block_token(line);
    if (!first) return std::nullopt;
    return std::max(
        base::loose::number_or(first->header.network.value_or(base::Json{}), "protocol_version", 1),
        store::read_version_file(home + kProtocolVersionPath));
}

ProtocolVersionFile::ProtocolVersionFile(const std::string& home)
    : path_{home + kProtocolVersionPath}, version_{store::read_version_file(path_)} {}

void ProtocolVersionFile::raise_to(std::int64_t version) {
    if (version <= version_ || !ledger::supports_protocol(version)) return;
    os::write_file(path_, std::to_string(version) + '\n', 0600);
    version_ = version;
}

}  // namespace node
