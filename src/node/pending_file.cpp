// SPDX-License-Identifier: Apache-2.0
#include "node/pending_file.hpp"

#include <map>
#include <sstream>

#include "engine/pool.hpp"

namespace node {

namespace {

constexpr const char* kName = "pending.txt";
constexpr std::string_view kLostPrefix = "lost ";
constexpr std::size_t kPendingBytesMax =
    engine::kPoolBytesMax + engine::kPoolMax + engine::kLostBytesMax +
    (kLostPrefix.size() + 1) * engine::kLostMax;  // with line ends

}  // namespace

void save_pending(const store::DataDir& dir, const engine::View& view) {
    std::map<std::uint64_t, const std::string*> tokens;
    view.pending.for_each([&](const base::Hash&, const engine::PendingTransaction& waiting) {
        tokens.emplace(waiting.arrival, &waiting.token);
    });
    std::string text;
    for (const auto& [arrival, token] : tokens) text += *token + '\n';
    for (const auto& lost : *view.lost) {
        const auto expired_for = view.now.seconds - ledger::parse_tx(lost->token)->exp.seconds;
        if (!lost->height && !lost->sent_again && expired_for < engine::kLostSeconds)
            text += std::string{kLostPrefix} + lost->token + '\n';
    }
    dir.write_file(kName, text, 0600);
}

void load_pending(const store::DataDir& dir,
                  const std::function<void(engine::TransactionRestored)>& on_transaction) {
    const auto text = dir.read_file(kName, kPendingBytesMax);
    if (!text || text->empty()) return;
    dir.write_file(kName, "", 0600);
    std::istringstream lines{*text};
    for (std::string line; std::getline(lines, line);) {
        const bool was_lost = line.starts_with(kLostPrefix);
        on_transaction({line.substr(was_lost ? kLostPrefix.size() : 0), was_lost});
    }
}

}  // namespace node
