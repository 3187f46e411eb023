// SPDX-License-Identifier: Apache-2.0
#include "api/status/advice.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include "api/access/peer_route.hpp"
#include "api/status/advice/ballot_readers.hpp"
#include "api/status/advice/leader_advice.hpp"
#include "api/status/advice/mining_advice.hpp"
#include "api/status/advice/protocol_advice.hpp"
#include "api/status/advice/recovery_advice.hpp"
#include "api/status/attachment_status.hpp"
#include "api/status/backup_status.hpp"
#include "api/status/health.hpp"
#include "api/status/history_status.hpp"
#include "api/status/mail_status.hpp"
#include "api/status/organisation_status.hpp"
#include "api/status/protocol_switch.hpp"
#include "api/status/second_copy_status.hpp"
#include "api/status/sign_on_status.hpp"
#include "api/status/sites.hpp"
#include "api/status/storage_status.hpp"
#include "api/status/webhook_status.hpp"
#include "api/vouchers/voucher_info.hpp"
#include "base/time_text.hpp"
#include "chain/finality.hpp"
#include "chain/genesis.hpp"
#include "engine/transactions/unfinal_memory.hpp"
#include "ledger/approvals.hpp"
#include "ledger/protocol_version.hpp"
#include "ledger/witnesses.hpp"

namespace api {

using base::Fault;

namespace {

constexpr std::size_t kNamedTunnelsMax = 3;
constexpr std::int64_t kRecentSeconds = 120;  // since the last refusal
constexpr std::int64_t kConnectSeconds = 5;   // after the start
constexpr std::int64_t kSilentBlocksMin = 8;  // without a vote of a witness, in protocol version 2

bool was_refused_lately(const engine::View& view, Fault fault) {
    return view.last_refusal && view.last_refusal->why.fault == fault &&
           view.now.seconds - view.last_refusal->when.seconds < kRecentSeconds;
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

std::string begin_wallet_advice(NodeInfo::Task task) {
    return "This node cannot " + words_for(task).verb + ": ";
}

std::string peer_advice(const engine::View& view, const NodeInfo& info) {
    if (view.ready_peers > 0 || info.alone) return {};
    if (view.now.seconds - info.started.seconds < kConnectSeconds) return {};
    std::string text = "No peer is connected.";
    for (const auto& [origin, problem] : info.failed_tunnels | std::views::take(kNamedTunnelsMax))
        text += " No tunnel to " + origin + ": " + problem;
    if (info.failed_tunnels.empty())
        text += " Make sure that other nodes can reach TCP port " +
                std::to_string(info.swarm_port) +
                " of this machine, or restart this node with --peer HOST:PORT and the address of "
                "another node.";
    if (info.tracker_fails) text += " A tracker fails, and the log of the node says why.";
    if (info.listens_locally && info.failed_tunnels.empty())
        text += " To accept other machines, start it with --listen 0.0.0.0.";
    if (view.may_mine && !view.is_only_miner)
        text += " To mine without peers, start it with --alone.";
    if (view.is_only_miner) text += " If the network has no other node, start it with --alone.";
    return text;
}

std::string admission_advice(const engine::View& view, const NodeInfo& info) {
    if (!is_cut_off(view, info)) return {};
    return "No connected member of this closed network sends blocks to this node. Its wallet may "
           "have been revoked or have a new key, its organisation may be suspended, or its clock "
           "may be wrong. Ask an admin. After a departure or a suspension, start the node with "
           "--alone to export the organisation's own values.";
}

std::string sync_advice(const engine::View& view, const NodeInfo& info) {
    // Any stranger can claim a height.  A node that needs no peers believes only valid blocks.
    if (view.members.empty() && (info.alone || view.is_only_miner) && !view.is_catching_up)
        return {};
    const auto height = view.tip->height();
    const auto best = std::max(view.best_peer_height, height);
    if (!view.is_downloading && !is_block_overdue(view, best)) return {};
    std::string text =
        "This node is catching up: it has block " + std::to_string(height.value) + " of " +
        std::to_string(best.value) +
        ". Wait. If the number does not rise, see `peers` and `refused` in the output "
        "of `jotchain status`.";
    if (was_refused_lately(view, Fault::time_in_future))
        text += " A block was refused because its time is in the future. Check the clock of this "
                "machine with `timedatectl`. If it is right, the clock of a miner is ahead.";
    return text;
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
    // A vote for the newest checkpoint may not be in a block yet.  A leader does not wait for more
    // than two thirds, so a slow witness misses several checkpoints although it works.
    const auto span = std::max<std::int64_t>(
        2, chain::has_follow_ups(tip.rules) ? kSilentBlocksMin / interval : 0);
    std::map<std::int64_t, std::vector<base::KeyId>> votes;  // by checkpoint
    const auto has_voted_from = [&](const base::KeyId& key, std::int64_t first) {
        return std::ranges::any_of(std::views::iota(first, first + span), [&](auto checkpoint) {
            const auto [known, is_new] = votes.try_emplace(checkpoint);
            if (is_new) known->second = ledger::read_votes(tip.state, {checkpoint * interval});
            return std::ranges::binary_search(known->second, key);
        });
    };
    std::vector<SilentVoter> silent;
    for (const auto& key : chain::voters_of(*view.checkpoint)) {
        if (has_voted_from(key, newest - span + 1)) continue;
        // The chain can have very many checkpoints since the last final one.
        const std::ranges::iota_view checkpoints{tip.finality.final.value / interval + 1, newest};
        const auto since = std::ranges::partition_point(
            checkpoints, [&](std::int64_t checkpoint) { return has_voted_from(key, checkpoint); });
        silent.push_back({key, {*since * interval}});
    }
    return silent;
}

/// Returns a text such as "block 8 at 2031-05-04T03:02:01Z, 12 min ago".
std::string describe_block_time(const engine::View& view, base::Height height) {
    const auto time = view.tip->summary_at(height).header().iat;
    return "block " + std::to_string(height.value) + " at " + base::utc_text(time) + ", " +
           base::duration_text(std::max<std::int64_t>(view.now.seconds - time.seconds, 0)) + " ago";
}

/// Says which witnesses do not vote.  `own` is the key of this node.
std::string describe_silent(const engine::View& view, const std::string& own) {
    const auto own_key = base::id_from_text<base::KeyId>(own);
    const auto node = own_key ? find_key_owner(view.tip->state, *own_key) : std::nullopt;
    std::string names;
    bool is_own = false;
    for (const auto& [key, since] : silent_voters(view)) {
        const auto wallet = find_key_owner(view.tip->state, key);
        names += (names.empty() ? "" : ", ") + (wallet ? wallet->name : base::text(key)) +
                 " (since " + describe_block_time(view, since) + ')';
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
    if (view.pauses.has(engine::Pause::vote_recovery)) return {};
    const auto missing = missing_votes(view);
    const auto final = view.final->height().value;
    if (missing == 0 || !engine::is_finality_late(*view.tip, *view.final)) return {};
    const auto problem = "No block after block " + std::to_string(final) +
                         " is final: " + std::to_string(view.votes) + " of " +
                         std::to_string(view.voters) + " witnesses have voted for block " +
                         std::to_string(view.checkpoint->height().value) + ", and at least " +
                         std::to_string(missing) + " more must vote." +
                         describe_silent(view, info.wallet);
    if (view.witness == engine::WitnessStatus::no_vote_history)
        return problem +
               " This node does not vote, because votes.json was missing, as after a restore. If "
               "its vote is needed, restart it once with --vote-without-history. Do that only "
               "while the whole network is connected and no other node uses its key: a witness "
               "that contradicts one of its earlier votes can lose its role.";
    return problem +
           " Make sure that the nodes of the witnesses run with --vote or --mine, and that they "
           "are connected to this node. If a witness is lost for good, an admin can run `jotchain "
           "finality recover WALLET`.";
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
           " for your decision as an admin. `jotchain proposals` shows what would change. If you "
           "do "
           "not agree, run `jotchain proposals --acknowledge`. Otherwise the admin who proposed a "
           "change can apply it alone after 90 days.";
}

std::string warn_of_libtorrent(const NodeInfo& info) {
    if (!info.has_faulty_libtorrent || info.listens_locally) return {};
    return "This program uses the libtorrent of the system, in which a peer can overwrite memory. "
           "Anyone who reaches TCP port " +
           std::to_string(info.swarm_port) +
           " and knows the link of the network can try that. Install the package or the archive "
           "of jotchain, which have a corrected one.";
}

}  // namespace

bool is_role_advice(const std::string& text) {
    return text.starts_with(begin_wallet_advice(NodeInfo::Task::mine)) ||
           text.starts_with(begin_wallet_advice(NodeInfo::Task::vote));
}

std::string wallet_advice(const engine::View& view, const NodeInfo& info) {
    if (info.wallet.empty() || view.may_mine) return {};
    const auto [task, option, needed] = words_for(info.task);
    const auto problem = begin_wallet_advice(info.task);
    const auto key = base::id_from_text<base::KeyId>(info.wallet);
    const auto wallet = key ? find_key_owner(view.tip->state, *key) : std::nullopt;
    if (!wallet)
        return problem +
               "its wallet is not registered, and an admin must admit it. "
               "Write the output of `jotchain wallet token --network " +
               view.genesis->id().hex() +
               "`, with the --home of this node, to a file. The admin runs `jotchain admit FILE" +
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
    // The node of an organisation is ready for these roles long before the admins give them.
    if (wallet->staff && !wallet->has_role("miner")) return {};
    return problem + "its wallet does not have the role " + needed +
           ". An admin can run `jotchain roles " + base::text(wallet->id) + " --give " + needed +
           "`.";
}

std::size_t count_missing_votes(std::size_t votes, std::size_t voters) {
    auto needed = votes;
    while (needed < voters && !ledger::two_thirds(needed, voters)) ++needed;
    return needed - votes;
}

std::int64_t missing_votes(const engine::View& view) {
    if (view.checkpoint->height().value == 0) return 0;  // there is no checkpoint yet
    return static_cast<std::int64_t>(count_missing_votes(view.votes, view.voters));
}

std::optional<ledger::Wallet> find_key_owner(const ledger::State& state, const base::KeyId& key) {
    const auto record = state.get({"keys", base::text(key)});
    if (!record) return std::nullopt;
    const auto json = base::parse_json(*record);
    return ledger::find_wallet(
        state, *base::id_from_text<base::WalletId>(*json->find("wallet")->string()));
}

std::optional<ledger::Wallet> find_own_wallet(const engine::View& view, const NodeInfo& info) {
    const auto key = base::id_from_text<base::KeyId>(info.wallet);
    const auto own = key ? ledger::find_wallet_by_key(view.tip->state, *key) : std::nullopt;
    return own && !own->revoked ? own : std::nullopt;
}

// The peers of a closed network state the height 0 to a node that they do not admit.  Nodes that
// were cut off together still admit each other, so connected witnesses decide.
bool is_cut_off(const engine::View& view, const NodeInfo& info) {
    if (view.members.empty() && info.is_pass_refused) return true;
    if (!chain::is_closed(*view.genesis) || view.members.empty() || view.is_only_miner ||
        view.best_peer_height > view.tip->height() ||
        view.now.seconds - info.started.seconds < kConnectSeconds)
        return false;
    const auto witnesses = ledger::wallets_with_role(view.tip->state, "witness");
    std::optional<base::Height> of_witnesses;
    for (const auto& [peer, member] : view.members)
        if (std::ranges::binary_search(witnesses, member.wallet))
            of_witnesses = std::max(of_witnesses.value_or(base::Height{}), member.height);
    return of_witnesses.value_or(view.best_peer_height).value == 0;
}

std::vector<std::string> list_warnings(const engine::View& view, const NodeInfo& info) {
    std::vector texts{warn_of_libtorrent(info), warn_of_empty_blocks(view),
                      warn_of_missed_witnesses(view), warn_of_open_route(view, info),
                      warn_of_ballot_readers(view, info)};
    std::erase(texts, "");
    return texts;
}

std::vector<std::string> advice(const engine::View& view, const NodeInfo& info) {
    auto sentences = storage_advice(info);
    if (info.stalled_seconds > 0)
        sentences.insert(sentences.begin(),
                         "This node hangs: its loop has not finished a step for " +
                             base::duration_text(info.stalled_seconds) +
                             ", and the rest of this status is as old. Check that its disk "
                             "answers, and that the reader of its log has not stopped. If it "
                             "still hangs, restart it.");
    if (info.storage.rebuilt_percent) return sentences;  // all other advice needs the current state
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
    if (info.replication && info.replication->is_interrupted)
        add("The replication to PostgreSQL is interrupted, so the database gets no new blocks and "
            "deletes no private values. The log of the node says why.");
    if (info.has_locked_values)
        add("This node has run with a wallet before, and may have private values. Without the "
            "wallet, it can neither serve nor delete them. Restart it with --member, --vote or "
            "--mine. If it is no longer the node of a member, delete private.log, private.jwe and "
            "their backups.");
    add(view.clock_jump > 0 ? clock_jump_advice(view) : clock_advice(view));
    if (!info.tls.problem.empty())
        add("Repair the files of the API's certificate: " + info.tls.problem +
            ". The node uses the previous certificate, but cannot start again with these files.");
    if (!info.tls.fingerprint.empty() && info.tls.expires.seconds < view.now.seconds)
        add("The certificate of the API has expired. Renew it. The node needs no restart.");
    if (info.history && info.history->failure) add(invalid_block_advice(*info.history->failure));
    add(vote_recovery_advice(view));
    add(conflict_advice(view, info));
    if (view.has_conflict)
        add("Two thirds of the witnesses have voted for a chain that does not contain the last "
            "final block of this node. The node keeps its own chain. Agree with the other "
            "operators which chain is right. The others then leave theirs with `jotchain chain pin "
            "HEIGHT.ID`. See \"Two final chains\" in OPERATIONS.md.");
    add(second_copy_advice(view, info));
    add(protocol_advice(*view.tip));
    // The node lacks the later blocks, so the following advice would be wrong.
    if (!ledger::supports_protocol(view.tip->rules.version)) return sentences;
    if (info.storage.saver_stalled_seconds > 0) return sentences;  // it takes no blocks either
    add(older_programs_advice(view, info));
    add(approval_advice(view, info));
    const auto peers = peer_advice(view, info);
    add(peers);
    add(admission_advice(view, info));
    const bool has_conflict = !view.conflicts.empty() && !view.is_catching_up;
    if (const auto pin = missing_pin_advice(view); !pin.empty()) {
        add(pin);
        return sentences;
    }
    const auto sync = has_conflict ? "" : sync_advice(view, info);
    add(sync);
    // Right after the start and during synchronisation, the votes may just not have arrived.
    const bool is_connecting = view.ready_peers == 0 && !info.alone && peers.empty();
    if (sync.empty() && !is_connecting) add(finality_advice(view, info));
    add(unfinal_memory_advice(view));
    add(wallet_advice(view, info));
    if (!view.equivocations.empty())
        add("A witness has voted for two conflicting chains. To remove it from the witnesses, take "
            "the two votes from `finality.evidence` in the output of `jotchain status --json`, and "
            "run `jotchain submit` with {\"action\":\"evidence\",\"votes\":[VOTE,VOTE]}. "
            "If you have resolved two final chains with a pin, restart this node instead.");
    const auto pending = pending_advice(view, info);
    add(pending);
    add(slow_miner_advice(view));
    // A node that lacks peers or blocks cannot tell what the leader does.
    if (pending.empty() && sync.empty() && view.ready_peers > 0) add(late_leader_advice(view));
    for (auto& text : failed_leader_advice(view)) add(std::move(text));
    for (auto& text : deposit_advice(view)) add(std::move(text));
    if (!has_working_backups(info, view.now)) add(copies_advice(view));
    if (info.backups) add(backup_advice(*info.backups, view.now));
    for (const auto& outsider : outsiders_of(info))
        if (!outsider.problem.empty()) add(describe_problem(outsider));
    for (const auto& webhook : info.webhooks)
        if (!webhook.problem.empty()) add(describe_problem(webhook));
    if (info.mail) add(mail_advice(*info.mail));
    if (info.read_log.is_failing)
        add("The node cannot write its log of reads, and shows private values without a record. "
            "Free disk space. The log of the node has the cause.");
    if (info.inbox.is_full)
        add("The inbox is full, so a form refuses new entries. Its clerks must accept or reject "
            "entries on the page Inbox.");
    if (info.inbox.has_overdue)
        add("An entry of the inbox has waited for more than 30 days, and will expire. Check that a "
            "clerk may add its record and read its columns, and accepts or rejects it.");
    if (info.inbox.has_unreadable)
        add("The files inbox.*.txt have entries that are damaged, or belong to another "
            "private.jwe. Nobody sees these entries. Restore the files from a backup before the "
            "entries expire.");
    if (info.inbox.is_failing)
        add("The node cannot update its inbox. The log of the node has the cause.");
    if (info.has_unconfirmed_keys)
        add("The node was restored, so its API keys do not work until a manager confirms them. Use "
            "the page Service accounts, or `jotchain service-account list`.");
    // Anyone may read the status, so it says no more than visitors can see.
    for (const auto& path : info.unavailable_views)
        add("The view " + path +
            " is switched on, but visitors are told that it is not available. It has outgrown a "
            "limit, or the node may not read it. The page Published views and GET /v1/published "
            "say what to do.");
    if (info.is_check_page_failing)
        add("The node cannot keep its check page current, so that page gives no verdict on "
            "certificates. Home in the web application and the log of the node say why.");
    if (info.sign_on)
        for (const auto& text : info.sign_on->problems) add(text);
    for (auto& text : attachment_advice(info.attachments)) add(std::move(text));
    for (auto& text : organisation_advice(view, info)) add(std::move(text));
    return sentences;
}

}  // namespace api
