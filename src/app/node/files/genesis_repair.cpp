// SPDX-License-Identifier: Apache-2.0
#include "node/files/genesis_repair.hpp"

#include <fstream>

#include "chain/verify.hpp"
#include "node/files/genesis_file.hpp"
#include "os/whole_file.hpp"
#include "store/file_names.hpp"

namespace node {

namespace {

/// Returns an empty text if the file does not begin with enough blocks.
std::string read_start_of_segment(const std::string& path) {
    std::ifstream file{path, std::ios::binary};
    if (!file) return {};
    std::string text(kGenesisBytesMax, '\0');
    file.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(file.gcount()));
    std::string_view rest = text;
    for (int blocks = begins_closed_network(text) ? 1 : 3; blocks > 0; --blocks)
        if (!chain::read_next_block(rest)) return {};
    return text.substr(0, text.size() - rest.size());
}

}  // namespace

bool repair_genesis_file(const std::string& home, base::Time now, logging::Logger& log) {
    for (const char* segment : {"segments/blocks-000000.txt", "state/blocks-000000.txt"}) {
        const auto text = read_start_of_segment(home + '/' + segment);
        ledger::ValidationCache cache;
        if (text.empty() || !chain::verify_file(text, now, cache)) continue;
        os::write_file(home + '/' + store::kGenesisFile, text, 0644);
        log.write("damaged",
                  std::string{store::kGenesisFile} +
                      " was damaged or missing. The node has restored it from " + segment + '.',
                  base::Json::object(), logging::Level::warning);
        return true;
    }
    return false;
}

}  // namespace node
