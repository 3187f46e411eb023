// SPDX-License-Identifier: Apache-2.0
#include "node/signers.hpp"

#include <filesystem>
#include <ranges>

#include "node/files/restored_sessions.hpp"
#include "node/shared_key.hpp"
#include "node/tick.hpp"
#include "private_data/exchange.hpp"
#include "store/restore_mark.hpp"
#include "wire/tunnels.hpp"

namespace node {

Signers::Signers(const Options& options, std::unique_ptr<jose::Signer> key,
                 std::unique_ptr<jose::Signer> previous_key, const logging::Logger& log)
    : options_{options},
      log_{log},
      devices_{log},
      shared_key_{share_key(std::move(key))},
      key_{devices_.watch(shared_key_)},
      previous_key_{devices_.watch(std::move(previous_key))} {}

std::optional<base::KeyId> Signers::key_id() const {
    return key_ == nullptr ? std::nullopt : std::optional{key_->key().id()};
}

std::vector<engine::Witness> Signers::read_witnesses(const store::DataDir& dir,
                                                     const base::NetworkId& network) {
    std::vector<engine::Witness> witnesses;
    if (key_ == nullptr || (!options_.mine && !options_.vote)) return witnesses;
    const auto add = [&](jose::Signer& key, const char* file) {
        const auto id = key.key().id();
        const store::VoteStore store{dir, network, id, file};
        witnesses.push_back({id, read_last_vote(store)});
        voting_keys_.emplace(
            id, VotingKey{key, store, store::SectorFile{options_.home + '/' + file}, file});
    };
    add(*key_, store::VoteStore::kFile);
    if (previous_key_ != nullptr) add(*previous_key_, store::VoteStore::kPreviousFile);
    return witnesses;
}

/// If the option allows it, the witness votes although its last vote is not known.  An intact
/// file always counts, because the option may stay in a service file.
std::optional<engine::VoteMemory> Signers::read_last_vote(const store::VoteStore& store) const {
    try {
        const auto vote = store.read();
        if (vote || !options_.vote_without_history) return vote;
    } catch (const std::runtime_error&) {
        if (!options_.vote_without_history) throw;
    }
    return engine::VoteMemory{};
}

std::optional<engine::VoteMemory> Signers::begin_recovery(const store::DataDir& dir) {
    restore_mark_ = voting_keys_.empty() ? std::nullopt : store::read_restore_mark(dir);
    if (restore_mark_)
        log_.write("log", engine::VoteRecovery{*restore_mark_, options_.only_member}.describe());
    return restore_mark_;
}

void Signers::save_recovery(const store::DataDir& dir, const engine::Engine& engine) {
    const auto& recovery = engine.vote_recovery();
    if (!restore_mark_ || !recovery) return;
    if (recovery->state() != engine::VoteRecovery::State::done) {
        if (recovery->found() != *restore_mark_) {
            store::write_restore_mark(dir, recovery->found());
            note_restore_mark(dir, options_.home);
        }
        restore_mark_ = recovery->found();
        return;
    }
    for (const auto& voter : engine.voters()) {
        auto& key = voting_keys_.at(voter.key());
        if (voter.last_vote())
            key.save(*voter.last_vote());
        else  // After a rollback, the next start would take the old file for the last vote.
            dir.remove_file(key.file_name);
    }
    std::filesystem::remove(options_.home + '/' + store::kRestoreMarkFile);
    restore_mark_.reset();
}

void Signers::forget_left_votes(const engine::Engine& engine, base::Height left,
                                base::Height pinned) {
    const auto keys = std::views::keys(voting_keys_);
    if (!engine::are_votes_needed({keys.begin(), keys.end()}, engine.chain())) return;
    for (const auto& voter : engine.voters())
        if (voter.last_vote() && voter.last_vote()->source >= left)
            voting_keys_.at(voter.key()).save({{}, {pinned.value - 1}});
}

std::string Signers::sign_vote(const engine::SignVote& vote) {
    auto& key = voting_keys_.at(vote.key);
    key.save({vote.source, vote.target});
    auto token = devices_.sign_vote(key.signer, vote.payload);
    if (!token.empty()) log_.write("voted", "voted for block " + std::to_string(vote.target.value));
    return token;
}

std::optional<chain::Block> Signers::sign_block(chain::Draft draft, const std::string& nonce) {
    try {
        const auto text = jose::sign_input(*key_, chain::draft_signing_input(draft, nonce));
        auto token = chain::parse_block_token(text);
        if (!token) throw std::logic_error{"the block that this node mined is not well-formed"};
        return chain::Block{std::move(*token), std::move(draft.entries)};
    } catch (const SigningError&) {
        return std::nullopt;
    }
}

std::optional<engine::LinkSigned> Signers::renew_link(const base::NetworkId& network,
                                                      const base::Hash& tls_key, bool is_reader) {
    if (key_ == nullptr) return std::nullopt;
    if (!link_) link_.emplace(*key_, network, tls_key);
    try {
        const auto now = wall_clock();
        auto token = link_->renew(now);
        if (!token) return std::nullopt;
        if (!is_reader) return engine::LinkSigned{std::move(*token)};
        const auto jwk = jose::agreement_jwk(options_.data_keys->agreement);
        auto reader = jose::sign_token(*key_, jose::Typ::reader,
                                       private_data::reader_payload(network, jwk, now));
        return engine::LinkSigned{std::move(*token), std::move(reader)};
    } catch (const SigningError&) {
        reset_link();  // the next call tries again
        return std::nullopt;
    }
}

std::string Signers::sign_note(const engine::SignNote& note) {
    try {
        return jose::sign_token(*key_, jose::Typ::link, note.payload);
    } catch (const SigningError&) {
        return {};
    }
}

std::string Signers::sign_pass(const base::NetworkId& network, const std::string& origin) {
    if (key_ == nullptr) return {};
    try {
        return engine::LinkSigner{*key_, network, wire::hash_pass_origin(origin)}
            .renew(wall_clock())
            .value();
    } catch (const SigningError&) {
        return {};
    }
}

std::string Signers::sign_join_request(const base::NetworkId& network) const {
    return options_.sign_join_request ? options_.sign_join_request(*key_, network) : "";
}

void Signers::describe(api::NodeInfo& info) const {
    using Task = api::NodeInfo::Task;
    if (key_ != nullptr) info.wallet = base::text(key_->key().id());
    info.task = options_.mine ? Task::mine : options_.vote ? Task::vote : Task::member;
    info.hsm_fails = devices_.is_failing();
}

}  // namespace node
