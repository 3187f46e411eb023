// SPDX-License-Identifier: Apache-2.0
#include "api/status/status.hpp"

#include <set>
#include <string_view>
#include <utility>

#include "api/events/event_cursor.hpp"
#include "api/records/documents.hpp"
#include "api/records/lost.hpp"
#include "api/records/private_values.hpp"
#include "api/rights/departure.hpp"
#include "api/status/advice.hpp"
#include "api/status/advice/mining_advice.hpp"
#include "api/status/attachment_status.hpp"
#include "api/status/backup_status.hpp"
#include "api/status/history_status.hpp"
#include "api/status/mail_status.hpp"
#include "api/status/organisation_status.hpp"
#include "api/status/second_copy_status.hpp"
#include "api/status/sign_on_status.hpp"
#include "api/status/sites.hpp"
#include "api/status/steps/survival.hpp"
#include "api/status/storage_status.hpp"
#include "api/status/webhook_status.hpp"
#include "api/vouchers/voucher_info.hpp"
#include "base/loose_json.hpp"
#include "chain/finality.hpp"
#include "chain/genesis.hpp"
#include "engine/transactions/unfinal_memory.hpp"
#include "ledger/approvals.hpp"
#include "ledger/members.hpp"
#include "ledger/witnesses.hpp"
#include "private_data/acceptances.hpp"

namespace api {

using base::Json;

namespace {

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

std::string witness_state(const engine::View& view) {
    if (view.witness != engine::WitnessStatus::none && view.pauses.has(engine::Pause::second_copy))
        return "does not vote until `jotchain resume`, because another node has the same wallet";
    if (view.pauses.has(engine::Pause::vote_recovery))
        return "does not vote until it has asked its peers, because it was restored from a backup";
    if (view.witness != engine::WitnessStatus::none && view.pauses.has(engine::Pause::clock_behind))
        return "does not vote while its clock is behind the last block";
    if (view.witness != engine::WitnessStatus::none && view.clock_jump > 0)
        return "does not vote until its clock is set or confirmed";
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
                   ", because it may have voted for other blocks up to that height";
    }
    std::unreachable();
}

Json peer_document(const PeerInfo& peer, const engine::View& view) {
    auto document = Json::object({{"address", peer.address},
                                  {"node", peer.node},
                                  {"outgoing", peer.outgoing},
                                  {"protocol_version", peer.protocol_version}});
    if (peer.is_tunnel) document.set("tunnel", true);
    const auto member = view.members.find({peer.connection});
    if (member == view.members.end()) return document;
    document.set("wallet", base::text(member->second.wallet));
    if (const auto wallet = ledger::find_wallet(view.tip->state, member->second.wallet))
        document.set("name", wallet->name);
    return document;
}

Json leader_document(const base::WalletId& id, const engine::View& view) {
    auto document = Json::object({{"wallet", base::text(id)}});
    if (const auto wallet = ledger::find_wallet(view.tip->state, id))
        document.set("name", wallet->name);
    return document;
}

void add_leaders(Json& status, const engine::View& view) {
    if (view.leader) {
        auto leader = leader_document(*view.leader, view);
        leader.set("late", view.is_leader_late);
        status.set("leader", std::move(leader));
    }
    Json::Array failed;
    for (const auto& leader : view.failed_leaders) {
        auto& item = failed.emplace_back(leader_document(leader.wallet, view));
        item.set("distrusted", leader.is_distrusted);
        item.set("equivocated", leader.has_equivocated);
        item.set("failures", leader.failures);
    }
    status.set("failed_leaders", std::move(failed));
}

/// An idle network has no late blocks, so absent witnesses count too.
bool is_finality_stalled(const engine::View& view) {
    if (view.is_catching_up) return false;
    const auto lacking = count_lacking_voters(view);
    const auto all = view.tip->finality.voters.size();
    return (lacking > 0 && lacking <= all && !ledger::two_thirds(all - lacking, all)) ||
           (missing_votes(view) > 0 && engine::is_finality_late(*view.tip, *view.final));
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
                                  {"stalled", is_finality_stalled(view)},
                                  {"conflict", view.has_conflict},
                                  {"voters", static_cast<std::int64_t>(view.voters)},
                                  {"witness", witness_state(view)}});
    Json::Array evidence;
    for (const auto& [one, two] : view.equivocations) evidence.push_back(Json::Array{one, two});
    document.set("evidence", std::move(evidence));
    return document;
}

Json summarise_status(const engine::View& view, const NodeInfo& info) {
    const auto values = view.private_values ? private_status(view) : Json::object();
    const auto state = Json::Array{describe_write_obstacle(view, info).value_or(Json{}),
                                   is_cut_off(view, info),
                                   is_finality_stalled(view),
                                   view.leader.has_value(),
                                   view.ready_peers > 0,
                                   view.tip->rules.version,
                                   view.acceptances ? view.acceptances->count_changes() : 0,
                                   base::loose::member_or_null(values, "is_current"),
                                   base::loose::member_or_null(values, "reads")};
    auto summary =
        Json::object({{"state", base::hex(base::sha256(base::write_json(state))).substr(0, 16)}});
    for (const char* count : {"cleared", "missing", "values"})
        summary.set(count, base::loose::number_or(values, count, 0));
    return summary;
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
         {"attachments", attachment_document(info.attachments)},
         {"attempts", info.attempts},
         {"attempts_per_second", info.attempts_per_second},
         {"best_peer_height", view.best_peer_height.value},
         {"clock_error", view.clock_error},
         {"closed", chain::is_closed(*view.genesis)},
         {"connected_nodes", static_cast<std::int64_t>(nodes.size())},
         {"difficulty",
          chain::next_difficulty(chain::header_parent(*view.tip), view.tip->params())},
         {"difficulty_min", view.tip->params().difficulty_min},
         {"disk_free", info.disk_free},
         {"downloads", std::move(downloads)},
         {"event_position", name_event_position(view)},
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
         {"protocol_version", view.tip->rules.version},
         {"started", info.started.seconds},
         {"ledger_root", base::hex(view.tip->state.ledger_root())},
         {"state_root", base::hex(view.tip->state.state_root())},
         {"storage", storage_document(info.storage)},
         {"summary", summarise_status(view, info)},
         {"swarm_port", info.swarm_port},
         {"torrents", std::move(torrents)},
         {"version", info.version},
         {"pending", static_cast<std::int64_t>(view.pending_count)},
         {"wallet", info.wallet}});
    add_leaders(document, view);
    add_organisation(document, view, info);
    if (auto obstacle = describe_write_obstacle(view, info))
        document.set("cannot_save", std::move(*obstacle));
    if (auto survival = describe_survival(view, info))
        document.set("survival", std::move(*survival));
    if (const auto warnings = list_warnings(view, info); !warnings.empty())
        document.set("warnings", Json::Array(warnings.begin(), warnings.end()));
    if (is_cut_off(view, info)) document.set("cut_off", true);
    if (may_lack_erasures(view, info)) document.set("may_lack_erasures", true);
    if (!info.tls.fingerprint.empty())
        document.set("tls", Json::object({{"expires", info.tls.expires.seconds},
                                          {"fingerprint", info.tls.fingerprint},
                                          {"web_seeds", info.tls.web_seeds}}));
    if (const auto days = days_until_disk_is_full(info)) document.set("disk_full_days", *days);
    if (info.backups) document.set("backups", backup_status(*info.backups, view.now));
    if (info.restore)
        document.set("restore", Json::object({{"began", info.restore->began.seconds},
                                              {"ended", info.restore->ended.seconds}}));
    if (info.history) document.set("history", history_status(info));
    if (const auto own = find_own_wallet(view, info)) document.set("member", own->name);
    if (view.pauses.has(engine::Pause::second_copy))
        document.set("second_copy", second_copy_document(view, info));
    if (view.clock_jump > 0)
        document.set("clock_jump", Json::object({{"clock", view.now.seconds + view.clock_jump},
                                                 {"seconds", view.clock_jump}}));
    if (view.private_values) document.set("private", private_status(view));
    if (!outsiders_of(info).empty()) document.set("outsiders", outsiders_status(info));
    if (!info.webhooks.empty()) document.set("webhooks", webhooks_status(info));
    if (info.mail) document.set("mail", mail_status(*info.mail));
    if (info.sign_on) document.set("sign_on", sign_on_status(*info.sign_on));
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
