// SPDX-License-Identifier: Apache-2.0
#include "api/status.hpp"

#include <algorithm>
#include <optional>
#include <ranges>
#include <set>
#include <string_view>
#include <utility>

#include "api/documents.hpp"
#include "api/history_status.hpp"
#include "api/lost.hpp"
#include "api/private_values.hpp"
#include "api/storage_status.hpp"
#include "chain/finality.hpp"
#include "chain/genesis.hpp"
#include "engine/clock_check.hpp"
#include "ledger/approvals.hpp"
#include "ledger/members.hpp"
#include "ledger/witnesses.hpp"

namespace api {

using base::Fault;
using base::Json;

namespace {

constexpr std::int64_t kPendingSecondsMax = 300;  // without a new block
constexpr std::int64_t kRecentSeconds = 120;      // since the last refusal
constexpr std::int64_t kCheckpointsMax = 3;       // above the last final block

Json file_document(const wire::FileOffer& file) {
    return Json::object({{"first", file.first.value},
                         {"id", file.id.hex()},
                         {"last", file.last.value},
                         {"name", file.name}});
}

Json torrent_document(const TorrentInfo& torrent) {
    return Json::object({{"done", torrent.done},
                         {"down", torrent.down},
                         {"downloaded", torrent.downloaded},
                         {"id", torrent.id},
                         {"name", torrent.name},
                         {"peers", torrent.peers},
                         {"seeding", torrent.seeding},
                         {"total", torrent.total},
                         {"up", torrent.up},
                         {"uploaded", torrent.uploaded},
                         {"version", torrent.version}});
}

/// Whether a block was refused recently because its time is in the future.  Then the clock of this
/// machine may be behind.
bool refused_future_block(const engine::View& view) {
    return view.last_refusal && view.last_refusal->why.fault == Fault::time_in_future &&
           view.now.seconds - view.last_refusal->when.seconds < kRecentSeconds;
}

std::string witness_state(const engine::View& view) {
    switch (view.witness) {
        case engine::WitnessStatus::none: return "none";
        case engine::WitnessStatus::not_active: return "not in the list of witnesses";
        case engine::WitnessStatus::votes: return "votes";
        case engine::WitnessStatus::no_vote_history:
            return "does not vote until a block mined after this start is final, because "
                   "votes.json was missing";
        case engine::WitnessStatus::waits_for_height:
            return "does not vote until its chain is higher than block " +
                   std::to_string(view.last_voted_height.value) +
                   ", because it has voted for another block of that height";
    }
    std::unreachable();
}

/// Returns the wallet to which a key belongs or belonged.
std::optional<ledger::Wallet> find_owner(const ledger::State& state, const base::KeyId& key) {
    const auto record = state.get({"keys", base::text(key)});
    if (!record) return std::nullopt;
    const auto json = base::parse_json(*record);
    return ledger::find_wallet(
        state, *base::id_from_text<base::WalletId>(*json->find("wallet")->string()));
}

struct TaskWords {
    std::string verb;
    std::string option;
    std::string role;  // that the task needs; may be empty
};
TaskWords words_for(NodeInfo::Task task) {
    switch (task) {
        case NodeInfo::Task::mine: return {"mine", "--mine", "miner"};
        case NodeInfo::Task::vote: return {"vote", "--vote", "witness"};
        case NodeInfo::Task::member: return {"prove that it is a member", "--member", ""};
    }
    std::unreachable();
}

/// Why the wallet of this node cannot do its task, and what to do about it.  Empty if it can, or if
/// it only has to wait because of `miner_spacing`.
std::string wallet_advice(const engine::View& view, const NodeInfo& info) {
    if (info.wallet.empty() || view.may_mine) return {};
    const auto [task, option, needed] = words_for(info.task);
    const auto problem = "This node cannot " + task + ": ";
    const auto key = base::id_from_text<base::KeyId>(info.wallet);
    const auto wallet = key ? find_owner(view.tip->state, *key) : std::nullopt;
    if (!wallet)
        return problem +
               "its wallet is not registered, and an admin must admit it. "
               "Write the output of `jotchain wallet token --network " +
               view.genesis->id().hex() + "` to a file. The admin runs `jotchain admit FILE" +
               (needed.empty() ? "" : " --role " + needed) + "` with it.";
    if (wallet->revoked)
        return problem + "its wallet was revoked in block " + std::to_string(*wallet->revoked) +
               ". Restart the node without " + option + '.';
    if (wallet->key.id() != *key)
        return problem + "its wallet " + wallet->name +
               " has replaced the key that the node uses. Stop the node and move the new key to "
               "wallet.jwe in its data directory. If the old key still votes, which `jotchain "
               "wallet list` shows, first move wallet.jwe to previous.jwe and votes.json to "
               "previous_votes.json. Then start the node again.";
    if (needed.empty() || wallet->has_role(needed) || wallet->has_role("witness")) return {};
    std::string roles;
    for (const auto& role : wallet->roles) roles += role + ',';
    return problem + "its wallet does not have the role " + needed +
           ". An admin can run `jotchain roles " + base::text(wallet->id) + ' ' + roles + needed +
           "`.";
}

std::string peer_advice(const engine::View& view, const NodeInfo& info) {
    if (view.ready_peers > 0 || info.alone) return {};
    std::string text = "No peer is connected. Make sure that other nodes can reach TCP port " +
                       std::to_string(info.swarm_port) +
                       " of this machine, or restart this node with --peer HOST:PORT and the "
                       "address of another node.";
    if (info.listens_locally) text += " To accept other machines, start it with --listen 0.0.0.0.";
    if (view.may_mine && !view.is_only_miner)
        text += " To mine without peers, start it with --alone.";
    return text;
}

std::string sync_advice(const engine::View& view) {
    const auto height = view.tip->height();
    const auto best = std::max(view.best_peer_height, height);
    if (!view.is_downloading && best == height) return {};
    std::string text =
        "This node is catching up: it has block " + std::to_string(height.value) + " of " +
        std::to_string(best.value) +
        ". Wait. If the number does not rise, see `peers` and `refused` in the output "
        "of `jotchain status`.";
    if (refused_future_block(view))
        text += " A block was refused because its time is in the future. Check the clock of this "
                "machine with `timedatectl`.";
    return text;
}

/// How many more witnesses must vote for the newest checkpoint.
std::int64_t missing_votes(const engine::View& view) {
    if (view.checkpoint->height().value == 0) return 0;  // there is no checkpoint yet
    auto votes = view.votes;
    while (votes < view.voters && !ledger::two_thirds(votes, view.voters)) ++votes;
    return static_cast<std::int64_t>(votes - view.votes);
}

/// A key whose votes count, but that has stopped voting.
struct SilentVoter {
    base::KeyId key;
    base::Height since;  // the first checkpoint without its vote
};

/// Reads the votes that are in the chain.  Requires: there are at least two checkpoints above the
/// last final one.
std::vector<SilentVoter> silent_voters(const engine::View& view) {
    const auto& tip = *view.tip;
    const auto interval = tip.params().checkpoint_interval;
    const auto newest = view.checkpoint->height().value / interval;
    const auto has_voted = [&](const base::KeyId& key, std::int64_t checkpoint) {
        return std::ranges::binary_search(ledger::read_votes(tip.state, {checkpoint * interval}),
                                          key);
    };
    std::vector<SilentVoter> silent;
    for (const auto& key : chain::voters_of(*view.checkpoint)) {
        // A vote for the newest checkpoint may not be in a block yet.
        if (has_voted(key, newest) || has_voted(key, newest - 1)) continue;
        // The chain can have very many checkpoints since the last final one.
        const std::ranges::iota_view checkpoints{tip.finality.final.value / interval + 1, newest};
        const auto since = std::ranges::partition_point(
            checkpoints, [&](std::int64_t checkpoint) { return has_voted(key, checkpoint); });
        silent.push_back({key, {*since * interval}});
    }
    return silent;
}

/// Says which witnesses do not vote.  `own` is the key of this node.
std::string describe_silent(const engine::View& view, const std::string& own) {
    const auto own_key = base::id_from_text<base::KeyId>(own);
    const auto node = own_key ? find_owner(view.tip->state, *own_key) : std::nullopt;
    std::string names;
    bool is_own = false;
    for (const auto& [key, since] : silent_voters(view)) {
        const auto wallet = find_owner(view.tip->state, key);
        names += (names.empty() ? "" : ", ") + (wallet ? wallet->name : base::text(key)) +
                 " (since block " + std::to_string(since.value) + ')';
        is_own = is_own || (wallet && node && wallet->id == node->id && key != *own_key);
    }
    if (names.empty()) return {};
    std::string text = " These witnesses do not vote: " + names + '.';
    if (is_own)
        text += " One of them is the wallet of this node. It has replaced its key, but the node "
                "votes with neither the old nor the new key. Stop the node, move the file with the "
                "old key to previous.jwe in the data directory, and start the node again.";
    return text;
}

/// Says what to do if nothing becomes final because votes are missing.  Some votes are always
/// missing for a short time, so only the distance to the last final block shows a problem.
std::string finality_advice(const engine::View& view, const NodeInfo& info) {
    const auto missing = missing_votes(view);
    const auto final = view.final->height().value;
    const auto blocks = view.tip->height().value - final;
    if (missing == 0 || blocks <= kCheckpointsMax * view.tip->params().checkpoint_interval)
        return {};
    return "No block after block " + std::to_string(final) +
           " is final: " + std::to_string(view.votes) + " of " + std::to_string(view.voters) +
           " witnesses have voted for block " + std::to_string(view.checkpoint->height().value) +
           ", and at least " + std::to_string(missing) + " more must vote." +
           describe_silent(view, info.wallet) +
           " Make sure that the nodes of the witnesses run with --vote or --mine, and that they "
           "are connected to this node. If a witness is lost for good, an admin can run `jotchain "
           "finality recover WALLET`.";
}

/// Returns nullopt unless the node uses the present key of a wallet that is not revoked.
std::optional<ledger::Wallet> find_own_wallet(const engine::View& view, const NodeInfo& info) {
    const auto key = base::id_from_text<base::KeyId>(info.wallet);
    const auto own = key ? ledger::find_wallet_by_key(view.tip->state, *key) : std::nullopt;
    return own && !own->revoked ? own : std::nullopt;
}

/// Changes that were proposed since the last transaction of the admin whose node this is.  Without
/// this advice, an admin who only runs a node would not notice them.
std::string approval_advice(const engine::View& view, const NodeInfo& info) {
    const auto& state = view.tip->state;
    const auto own = find_own_wallet(view, info);
    if (!own || !own->has_role("admin")) return {};
    const auto last_seen = ledger::last_seq(state, own->id).height;
    const auto waiting = std::ranges::count_if(
        ledger::find_open_changes(state, view.now), [&](const ledger::Change& change) {
            return change.proposer != own->id && change.height.value >= last_seen;
        });
    if (waiting == 0) return {};
    return std::to_string(waiting) + (waiting == 1 ? " change waits" : " changes wait") +
           " for your decision as an admin. `jotchain changes` shows what would change. If you do "
           "not agree, run `jotchain changes --acknowledge`. Otherwise the admin who proposed a "
           "change can apply it alone after 90 days.";
}

Json peer_document(const PeerInfo& peer, const engine::View& view) {
    auto document =
        Json::object({{"address", peer.address}, {"node", peer.node}, {"outgoing", peer.outgoing}});
    const auto member = view.members.find({peer.connection});
    if (member == view.members.end()) return document;
    document.set("wallet", base::text(member->second.wallet));
    if (const auto wallet = ledger::find_wallet(view.tip->state, member->second.wallet))
        document.set("name", wallet->name);
    return document;
}

}  // namespace

Json finality_document(const engine::View& view) {
    const auto at = [](const chain::ValidBlock& block) {
        return Json::object({{"height", block.height().value}, {"id", block.id().hex()}});
    };
    auto document = Json::object({{"checkpoint", at(*view.checkpoint)},
                                  {"final", at(*view.final)},
                                  {"in_progress", view.finality_pending},
                                  {"votes", static_cast<std::int64_t>(view.votes)},
                                  {"justified", at(*view.justified)},
                                  {"missing", missing_votes(view)},
                                  {"next_checkpoint", view.checkpoint->height().value +
                                                          view.tip->params().checkpoint_interval},
                                  {"conflict", view.has_conflict},
                                  {"voters", static_cast<std::int64_t>(view.voters)},
                                  {"witness", witness_state(view)}});
    Json::Array evidence;
    for (const auto& [one, two] : view.equivocations) evidence.push_back(Json::Array{one, two});
    document.set("evidence", std::move(evidence));
    return document;
}

std::vector<std::string> advice(const engine::View& view, const NodeInfo& info) {
    auto sentences = storage_advice(info);
    if (info.storage.rebuilt_percent) return sentences;  // all other advice needs the present state
    const auto add = [&sentences](std::string text) {
        if (!text.empty()) sentences.push_back(std::move(text));
    };
    // Anyone may read the status, so only the log names the token and the files.
    if (info.hsm_fails)
        add("This node cannot sign, because its HSM fails. It serves reads, but does not mine or "
            "vote. The log of the node says why and what to do.");
    if (!info.read_model.problem.empty())
        add("This node cannot write read_model.db, so it cannot list or search records. The log "
            "of the node says why.");
    if (info.has_locked_values)
        add("This node has run with a wallet before, and may have private values. Without the "
            "wallet, it can neither serve nor delete them. Restart it with --member, --vote or "
            "--mine. If it is no longer the node of a member, delete its file private.log.");
    if (view.clock_error != 0)
        add(engine::describe_clock_error(view.clock_error) +
            " Set it, for example with `timedatectl set-ntp true`.");
    if (!info.tls.problem.empty())
        add("Repair the files of the API's certificate: " + info.tls.problem +
            ". The node uses the previous certificate, but cannot start again with these files.");
    if (!info.tls.fingerprint.empty() && info.tls.expires.seconds < view.now.seconds)
        add("The certificate of the API has expired. Renew it. The node needs no restart.");
    if (info.history && info.history->failure) add(invalid_block_advice(*info.history->failure));
    if (view.has_conflict)
        add("Two thirds of the witnesses have voted for a chain that does not contain the last "
            "final block of this node. The node keeps its own chain. Agree with the other "
            "operators which chain is right. On a node that has it, "
            "`jotchain chain` prints the final block as HEIGHT.ID. Stop each node that has the "
            "other chain, run `jotchain chain pin HEIGHT.ID` there, and start it again.");
    if (view.tip->rules.version != ledger::kProtocolVersion)
        add("Install a newer version of jotchain: from block " +
            std::to_string(view.tip->height().next().value) +
            " on, the network uses protocol version " + std::to_string(view.tip->rules.version) +
            ", but this program supports only version " + std::to_string(ledger::kProtocolVersion) +
            '.');
    add(approval_advice(view, info));
    const auto before = sentences.size();
    add(peer_advice(view, info));
    add(sync_advice(view));
    // Without peers or during synchronisation, the votes may just not have arrived.
    if (sentences.size() == before) add(finality_advice(view, info));
    add(wallet_advice(view, info));
    if (!view.equivocations.empty())
        add("A witness has voted for two conflicting chains. To remove it from the witnesses, take "
            "the two votes from `finality.evidence` in the output of `jotchain status --json`, and "
            "run `jotchain submit` with {\"action\":\"evidence\",\"votes\":[VOTE,VOTE]}.");
    if (view.pending_count > 0 &&
        view.now.seconds - view.pending_since.seconds > kPendingSecondsMax)
        add("Transactions have been pending for more than " +
            std::to_string(kPendingSecondsMax / 60) +
            " minutes, and no block was mined. Make sure that a node runs with --mine and a wallet "
            "that has the role miner, and that it is connected to this node.");
    return sentences;
}

Json status_document(const engine::View& view, const NodeInfo& info) {
    const auto sentences = advice(view, info);
    Json::Array peers;
    std::set<std::string_view> nodes;  // two nodes that dialled each other have two connections
    for (const auto& peer : info.peers) {
        nodes.insert(peer.node);
        peers.push_back(peer_document(peer, view));
    }
    Json::Array torrents;
    for (const auto& torrent : info.torrents) torrents.push_back(torrent_document(torrent));
    Json::Array downloads;
    for (const auto& done : info.downloads)
        downloads.push_back(Json::object({{"bytes", done.bytes},
                                          {"milliseconds", done.milliseconds},
                                          {"name", done.name},
                                          {"peers", done.peers}}));
    Json::Array files;
    for (const auto& file : view.files) files.push_back(file_document(file));
    auto document = Json::object(
        {{"advice", Json::Array(sentences.begin(), sentences.end())},
         {"api_port", info.api_port},
         {"attempts", info.attempts},
         {"attempts_per_second", info.attempts_per_second},
         {"best_peer_height", view.best_peer_height.value},
         {"clock_error", view.clock_error},
         {"connected_nodes", static_cast<std::int64_t>(nodes.size())},
         {"difficulty",
          chain::next_difficulty(chain::header_parent(*view.tip), view.tip->params())},
         {"difficulty_min", view.tip->params().difficulty_min},
         {"disk_free", info.disk_free},
         {"downloads", std::move(downloads)},
         {"fetching", view.is_downloading},
         {"finality", finality_document(view)},
         {"files", std::move(files)},
         {"ready_peers", static_cast<std::int64_t>(view.ready_peers)},
         {"head", view.tip->id().hex()},
         {"head_age", view.now.seconds - view.tip->header().iat.seconds},
         {"height", view.tip->height().value},
         {"listens_locally", info.listens_locally},
         {"lost", lost_summary(view)},
         {"may_mine", view.may_mine},
         {"mine_option", view.miner.has_value()},
         {"mining", view.is_mining},
         {"name", chain::network_name(*view.genesis)},
         {"network", view.genesis->id().hex()},
         {"open_changes", std::ssize(ledger::find_open_changes(view.tip->state, view.now))},
         {"peers", std::move(peers)},
         {"started", info.started.seconds},
         {"ledger_root", base::hex(view.tip->state.ledger_root())},
         {"state_root", base::hex(view.tip->state.state_root())},
         {"storage", storage_document(info.storage)},
         {"swarm_port", info.swarm_port},
         {"torrents", std::move(torrents)},
         {"version", info.version},
         {"pending", static_cast<std::int64_t>(view.pending_count)},
         {"wallet", info.wallet}});
    if (!info.tls.fingerprint.empty())
        document.set("tls", Json::object({{"expires", info.tls.expires.seconds},
                                          {"fingerprint", info.tls.fingerprint},
                                          {"web_seeds", info.tls.web_seeds}}));
    if (info.history) document.set("history", history_status(info));
    if (const auto own = find_own_wallet(view, info)) document.set("member", own->name);
    if (view.private_values) document.set("private", private_status(view));
    if (info.read_model.is_on)
        document.set("read_model", Json::object({{"height", info.read_model.height.value}}));
    if (view.last_refusal) {
        auto last = rule_document(view.last_refusal->why);
        last.set("age", view.now.seconds - view.last_refusal->when.seconds);
        last.set("what", view.last_refusal->what);
        document.set("last_refusal", std::move(last));
    }
    return document;
}

}  // namespace api
