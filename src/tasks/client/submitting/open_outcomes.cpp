// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/open_outcomes.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cstdint>
#include <filesystem>
#include <system_error>
#include <utility>

#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node_reply.hpp"
#include "client/outcome.hpp"
#include "client/transactions.hpp"
#include "log/notes.hpp"
#include "os/random.hpp"
#include "store/data_dir.hpp"

namespace client {

namespace fs = std::filesystem;
namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::size_t kOutcomeFileBytes = 512;  // with padding, so that one write replaces it

/// Returns an empty path if there is none.
fs::path find_outcomes_folder(const Node& node) {
    const auto state = node.wallet() ? find_state_folder() : std::nullopt;
    return state ? fs::path{*state} / "outcomes" : fs::path{};
}

/// Returns null while the command of the file runs.
Json read_abandoned_outcome(const fs::path& path) {
    const auto file = os::File::try_open(path, O_RDONLY);
    std::string text;
    if (file.is_open() && file.try_lock(os::LockMode::shared))
        os::read_some(file, kOutcomeFileBytes, text);
    return base::parse_json(text).value_or(Json{});
}

enum class Fate : std::uint8_t {
    open,
    replaceable,  // it is not pending, and the next transaction of the wallet gets its number
    applied,
    not_applied,
};

Fate request_fate(const Node& node, const base::KeyId& key, SignedAttempt& attempt) {
    auto found = find_transaction(node, attempt.id + "?wait=final&timeout=1");
    if (found && found->find("sent_again") != nullptr) {
        attempt.id = text_of(*found, "sent_again");
        found = find_transaction(node, attempt.id);
    }
    switch (found ? decide_outcome(*found) : Outcome::dropped) {
        case Outcome::waiting:
        case Outcome::saved: return Fate::open;
        case Outcome::final: return Fate::applied;
        case Outcome::refused:
        case Outcome::lost: return Fate::not_applied;
        case Outcome::dropped: break;
    }
    const auto wallet = node.get("/v1/wallets/" + base::text(key));
    const auto next_seq = number_of(wallet, "next_seq");
    if (attempt.seq == next_seq) return Fate::replaceable;
    if (attempt.seq > next_seq)
        return has_expired_finally(node, attempt.exp) ? Fate::not_applied : Fate::open;
    const auto user =
        find_transaction(node, text_of(wallet, "id") + '@' + std::to_string(attempt.seq));
    if (!user || !flag_of(*user, "final")) return Fate::open;
    const bool has_applied =
        text_of(*user, "id") == attempt.id && decide_outcome(*user) == Outcome::final;
    return has_applied ? Fate::applied : Fate::not_applied;
}

}  // namespace

OpenOutcome::OpenOutcome(const Node& node, const base::KeyId& key, std::vector<Json> actions)
    : actions_(std::move(actions)) {
    if (const auto folder = find_outcomes_folder(node); !folder.empty())
        path_ = folder / (base::text(key) + '.' + base::hex(os::random_bytes(8)));
}

void OpenOutcome::record(const base::NetworkId& network, const SignedAttempt& attempt) try {
    if (path_.empty()) return;
    if (!file_.is_open()) {
        store::create_data_dir(fs::path{path_}.parent_path());
        file_ = os::File{path_, O_WRONLY | O_CREAT | O_EXCL, 0600};
        file_.lock(os::LockMode::exclusive);
    }
    auto text = base::write_json(Json::object({{"actions", hash_actions(attempt.id, actions_)},
                                               {"exp", attempt.exp},
                                               {"id", attempt.id},
                                               {"network", network.hex()},
                                               {"proposed", attempt.is_proposal},
                                               {"seq", attempt.seq}}));
    text.resize(kOutcomeFileBytes, ' ');
    if (::pwrite(file_.descriptor(), text.data(), text.size(), 0) < 0) os::throw_errno(path_);
} catch (const std::runtime_error&) {
    close();
    path_.clear();
}

void OpenOutcome::close() {
    if (std::error_code ignored; file_.is_open()) fs::remove(path_, ignored);
    file_.close();
}

std::optional<SignedAttempt> settle_open_outcomes(const Node& node, const base::KeyId& key,
                                                  const std::vector<Json>& actions) {
    std::optional<SignedAttempt> repeated;
    std::error_code ignored;
    std::vector<fs::path> settled;
    for (const auto& entry : fs::directory_iterator{find_outcomes_folder(node), ignored}) {
        if (entry.path().stem() != base::text(key)) continue;
        const auto stored = read_abandoned_outcome(entry.path());
        if (stored.is_null() ||
            loose::text_or_empty(stored, "network") != request_network_id(node).hex())
            continue;
        SignedAttempt attempt{text_of(stored, "id"), number_of(stored, "seq"),
                              number_of(stored, "exp"), flag_of(stored, "proposed")};
        const bool is_retry = !repeated && !actions.empty() &&
                              text_of(stored, "actions") == hash_actions(attempt.id, actions);
        const auto fate = request_fate(node, key, attempt);
        const auto name = "Transaction " + attempt.id + " of an earlier command";
        if (fate == Fate::open)
            throw UnknownOutcomeError{
                name + " is not final, and may still apply. So this command has signed nothing. " +
                "Run it again when `jotchain tx " + attempt.id +
                "` says final or lost. `jotchain status` shows what delays that. If you are sure " +
                "that it must not wait, remove " + entry.path().string() + '.'};
        if (is_retry && fate != Fate::not_applied) repeated = attempt;
        if (fate == Fate::replaceable) continue;
        settled.push_back(entry.path());
        logging::write_note("note: " + name +
                            (fate == Fate::not_applied ? " has not applied, and never will."
                             : is_retry
                                 ? " has applied these actions, so they are not signed again."
                                 : " has applied."));
    }
    for (const auto& path : settled) fs::remove(path, ignored);
    return repeated;
}

}  // namespace client
