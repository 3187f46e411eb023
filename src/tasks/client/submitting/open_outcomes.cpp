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
constexpr std::int64_t kRetrySeconds = 24 * 3'600;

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
    replaceable,  // it is not pending, and the wallet's next transactions do not wait for it
    unchecked,    // it has not applied, and its keys may now be those of other records
    applied,
    not_applied,
};

Fate request_fate(const Node& node, const base::KeyId& key, SignedAttempt& attempt) {
    auto found = find_transaction(node, attempt.id + "?wait=final&timeout=1");
    if (found && found->find("sent_again") != nullptr) {
        attempt.id = text_of(*found, "sent_again");
        found = find_transaction(node, attempt.id);
    }
    if (found && needs_check(*found)) return Fate::unchecked;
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
    if (attempt.seq > next_seq) {
        if (has_expired_finally(node, attempt.exp)) return Fate::not_applied;
        return found && may_renumber(node, *found) ? Fate::replaceable : Fate::open;
    }
    const auto user =
        find_transaction(node, text_of(wallet, "id") + '@' + std::to_string(attempt.seq));
    if (!user || !flag_of(*user, "final")) return Fate::open;
    const bool has_applied =
        text_of(*user, "id") == attempt.id && decide_outcome(*user) == Outcome::final;
    return has_applied ? Fate::applied : Fate::not_applied;
}

void write_outcome(const os::File& file, const Json& outcome) {
    auto text = base::write_json(outcome);
    text.resize(kOutcomeFileBytes, ' ');
    if (::pwrite(file.descriptor(), text.data(), text.size(), 0) < 0) os::throw_errno("outcome");
}

const char* describe_fate(Fate fate, bool is_retry) {
    if (fate == Fate::unchecked) return " has not applied. See `jotchain status`.";
    if (fate == Fate::not_applied) return " has not applied, and never will.";
    return is_retry ? " has applied these actions, so they are not signed again." : " has applied.";
}

}  // namespace

OpenOutcome::OpenOutcome(const Node& node, const base::KeyId& key, Json request)
    : node_{node}, key_{key}, request_(std::move(request)) {}

std::string OpenOutcome::hash_request(const std::string& id) const {
    return request_.is_null() ? "" : hash_actions(id, {request_, Json(position_)});
}

void OpenOutcome::record(const base::NetworkId& network, const SignedAttempt& attempt) try {
    if (!has_present_file_) {
        const auto folder = find_outcomes_folder(node_);
        if (folder.empty()) return;
        store::create_data_dir(folder);
        paths_.push_back(folder / (base::text(key_) + '.' + base::hex(os::random_bytes(8))));
        files_.emplace_back(paths_.back(), O_WRONLY | O_CREAT | O_EXCL, 0600);
        has_present_file_ = true;
        files_.back().lock(os::LockMode::exclusive);
    }
    write_outcome(files_.back(), Json::object({{"actions", hash_request(attempt.id)},
                                               {"exp", attempt.exp},
                                               {"id", attempt.id},
                                               {"network", network.hex()},
                                               {"proposed", attempt.is_proposal},
                                               {"seq", attempt.seq}}));
} catch (const std::runtime_error&) {
    close();
}

void OpenOutcome::close() {
    std::error_code ignored;
    for (const auto& path : std::exchange(paths_, {})) fs::remove(path, ignored);
    files_.clear();
    has_present_file_ = false;
}

std::optional<SignedAttempt> OpenOutcome::begin_transaction() {
    ++position_;
    has_present_file_ = false;
    std::optional<SignedAttempt> repeated;
    std::error_code ignored;
    const auto now = node_.clock().now().seconds;
    for (const auto& entry : fs::directory_iterator{find_outcomes_folder(node_), ignored}) {
        const auto& path = entry.path();
        auto stored = path.stem() == base::text(key_) ? read_abandoned_outcome(path) : Json{};
        if (stored.is_null() ||
            loose::text_or_empty(stored, "network") != request_network_id(node_).hex())
            continue;
        SignedAttempt attempt{text_of(stored, "id"), number_of(stored, "seq"),
                              number_of(stored, "exp"), flag_of(stored, "proposed")};
        const auto request = text_of(stored, "actions");
        const bool is_retry = !request.empty() && request == hash_request(attempt.id);
        if (const auto known = loose::number_or(stored, "known", 0); known > 0) {
            if (now - known > kRetrySeconds && fs::remove(path, ignored)) continue;
            if (!is_retry) continue;
        }
        const auto fate = request_fate(node_, key_, attempt);
        const auto name = "Transaction " + attempt.id + " of an earlier command";
        if (fate == Fate::open && is_retry)
            logging::write_note("note: " + name + " has these actions, so this one waits for it.");
        else if (fate == Fate::open)
            throw UnknownOutcomeError{
                name + " is not final, and may still apply. So this command has signed nothing. " +
                "Run it again later. `jotchain status` shows what delays that transaction. If " +
                "you are sure that this command must not wait, remove " + path.string() + '.'};
        if (is_retry && fate == Fate::unchecked) refuse_unchecked(attempt.id);
        if (is_retry) paths_.push_back(path);
        if (is_retry && fate != Fate::not_applied && (!repeated || fate != Fate::replaceable))
            repeated = attempt;
        if (fate == Fate::open || fate == Fate::replaceable) continue;
        logging::write_note("note: " + name + describe_fate(fate, is_retry));
        stored.set("known", now);
        if (fate == Fate::not_applied || request.empty())
            fs::remove(path, ignored);
        else if (const auto file = os::File::try_open(path, O_WRONLY); file.is_open())
            write_outcome(file, stored);
    }
    return repeated;
}

}  // namespace client
