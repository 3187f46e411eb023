// SPDX-License-Identifier: Apache-2.0
// To add a metric, add a row, and run scripts/reference_pages.py.  Names follow
// https://prometheus.io/docs/practices/naming/.
#include "api/status/metrics.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "api/status/advice.hpp"
#include "api/status/backup_status.hpp"
#include "api/status/sites.hpp"
#include "api/vouchers/voucher_info.hpp"
#include "engine/transactions/unfinal_memory.hpp"
#include "private_data/snapshot.hpp"

namespace api {

namespace {

using Sources = const MetricSources&;
using Samples = std::vector<MetricSample>;

template <class Number>
MetricSample labelled(Number value, std::string label) {
    return {static_cast<double>(value), {std::move(label)}};
}
template <class Number>
Samples sample(Number value) {
    return {MetricSample{static_cast<double>(value)}};
}
template <class Number>
Samples sample(std::optional<Number> value) {
    return value ? sample(*value) : Samples{};
}

Samples read_version(Sources in) { return {labelled(1, in.info.version)}; }

Samples read_network(Sources in) { return {labelled(1, in.view.genesis->id().hex())}; }

Samples read_pauses(Sources in) {
    using engine::Pause;
    const auto& pauses = in.view.pauses;
    return {labelled(pauses.has(Pause::low_disk), "low_disk"),
            labelled(pauses.has(Pause::saving_behind), "saving_behind"),
            labelled(pauses.has(Pause::unvalidated_history), "unvalidated_history"),
            labelled(pauses.has(Pause::clock_jump), "clock_jump"),
            labelled(pauses.has(Pause::clock_behind), "clock_behind"),
            labelled(pauses.has(Pause::second_copy), "second_copy"),
            labelled(pauses.has(Pause::vote_recovery), "vote_recovery")};
}

Samples read_transactions(Sources in) {
    return {labelled(in.chain.applied_transactions, "applied"),
            labelled(in.chain.failed_transactions, "failed")};
}

Samples read_lost(Sources in) {
    return sample(
        std::ranges::count_if(*in.view.lost, [](const auto& lost) { return !lost->sent_again; }));
}

Samples read_voting(Sources in) {
    return sample(in.view.witness == engine::WitnessStatus::votes && !in.view.pauses.any());
}

Samples read_leader_failures(Sources in) {
    std::int64_t failures = 0;
    for (const auto& leader : in.view.failed_leaders) failures += leader.failures;
    return sample(failures);
}

Samples read_distrusted(Sources in) {
    return sample(
        std::ranges::count_if(in.view.failed_leaders, &engine::FailedLeader::is_distrusted));
}

Samples read_rebuild(Sources in) {
    const auto percent = in.info.storage.rebuilt_percent;
    return percent ? sample(static_cast<double>(*percent) / 100) : Samples{};
}

Samples read_history(Sources in) {
    return in.info.history ? sample(in.info.history->validated.value) : Samples{};
}

Samples read_model_height(Sources in) {
    return in.info.read_model.is_on ? sample(in.info.read_model.height.value) : Samples{};
}

Samples read_replication_height(Sources in) {
    const auto& replication = in.info.replication;
    return replication && replication->height ? sample(replication->height->value) : Samples{};
}

template <std::int64_t private_data::Snapshot::* member>
Samples read_private(Sources in) {
    return in.view.private_values ? sample((*in.view.private_values).*member) : Samples{};
}

template <std::int64_t AttachmentInfo::* member>
Samples read_attachments(Sources in) {
    return sample(in.info.attachments.*member);
}

Samples read_failing_outsiders(Sources in) {
    Samples samples;
    for (const auto& one : outsiders_of(in.info))
        samples.push_back({one.problem.empty() ? 0.0 : 1.0, {one.host, one.kind}});
    return samples;
}

Samples read_vouched_heights(Sources in) {
    Samples samples;
    for (const auto& one : outsiders_of(in.info))
        if (one.last)
            samples.push_back({static_cast<double>(one.last->height.value), {one.host, one.kind}});
    return samples;
}

template <auto value_of>
Samples read_webhooks(Sources in) {
    Samples samples;
    for (const auto& webhook : in.info.webhooks)
        samples.push_back({static_cast<double>(value_of(webhook)), {webhook.name}});
    return samples;
}

template <auto member>
Samples read_mail(Sources in) {
    return in.info.mail ? sample(std::invoke(member, *in.info.mail)) : Samples{};
}

Samples read_backup_time(Sources in) {
    const auto& backups = in.info.backups;
    return backups && backups->last ? sample(backups->last->seconds) : Samples{};
}

Samples read_backup_problem(Sources in) {
    const auto& backups = in.info.backups;
    return sample(backups && find_backup_problem(*backups, in.view.now) != BackupProblem::none);
}

Samples read_expiry(Sources in) {
    return in.info.tls.fingerprint.empty() ? Samples{} : sample(in.info.tls.expires.seconds);
}

using enum MetricType;

// clang-format off
std::vector<Metric> node_metrics() {
    return {
        {"jotchain_build_info", gauge,
         "Always 1. The label has the version of the program.",
         read_version, {"version"}},
        {"jotchain_network_info", gauge,
         "Always 1. The label has the id of the network.",
         read_network, {"network"}},
        {"jotchain_loop_step_age_seconds", gauge,
         "Time since the loop thread finished a step. It is normally below 2. While it rises, "
         "the other metrics of the node are that old.",
         [](Sources in) { return sample(in.loop_step_age_seconds); }},
        {"jotchain_paused", gauge,
         "1 while the node neither mines nor votes for this reason: `low_disk`, `saving_behind`, "
         "`unvalidated_history`, `clock_jump`, `second_copy` or `vote_recovery`.",
         read_pauses, {"reason"}},
        {"jotchain_time_seconds", gauge,
         "The clock of the node, as Unix time.",
         [](Sources in) { return sample(in.now.seconds); }},
        {"jotchain_clock_error_seconds", gauge,
         "How far the clock is ahead of those of the other miners. Negative if it is behind, and "
         "0 if it seems right.",
         [](Sources in) { return sample(in.view.clock_error); }},
        {"jotchain_hsm_failing", gauge,
         "1 while the node cannot sign because its HSM fails.",
         [](Sources in) { return sample(in.info.hsm_fails); }},
    };
}

std::vector<Metric> block_metrics() {
    return {
        {"jotchain_block_height", gauge,
         "Height of the newest block of the best chain.",
         [](Sources in) { return sample(in.view.tip->height().value); }},
        {"jotchain_block_timestamp_seconds", gauge,
         "Unix time of the newest block. An idle network mines one block in 10 minutes.",
         [](Sources in) { return sample(in.view.tip->header().iat.seconds); }},
        {"jotchain_block_interval_seconds", gauge,
         "The time to mine a full block that the parameters of the network aim at.",
         [](Sources in) { return sample(in.view.tip->params().interval_seconds); }},
        {"jotchain_protocol_version", gauge,
         "Protocol version of the next block.",
         [](Sources in) { return sample(in.view.tip->rules.version); }},
        {"jotchain_blocks_total", counter,
         "Blocks that the node has added to its best chain, including while it catches up.",
         [](Sources in) { return sample(in.chain.blocks); }},
        {"jotchain_reorganisations_total", counter,
         "How often the node has replaced blocks of its best chain.",
         [](Sources in) { return sample(in.chain.reorganisations); }},
        {"jotchain_reverted_blocks_total", counter,
         "Blocks that reorganisations have removed.",
         [](Sources in) { return sample(in.chain.reverted_blocks); }},
    };
}

std::vector<Metric> transaction_metrics() {
    return {
        {"jotchain_transactions_total", counter,
         "Transactions in the added blocks, by result: `applied` or `failed`. After a "
         "reorganisation, a transaction counts again.",
         read_transactions, {"result"}},
        {"jotchain_gas_used_total", counter,
         "Gas that the transactions in the added blocks have used.",
         [](Sources in) { return sample(in.chain.gas); }},
        {"jotchain_pending_transactions", gauge,
         "Transactions that wait for a block.",
         [](Sources in) { return sample(in.view.pending_count); }},
        {"jotchain_pending_wait_seconds", gauge,
         "How long the node has had pending transactions and no new block.",
         [](Sources in) { return sample(in.view.now.seconds - in.view.pending_since.seconds); }},
        {"jotchain_lost_transactions", gauge,
         "Accepted transactions that have become invalid, and that nobody has submitted again.",
         read_lost},
    };
}

std::vector<Metric> finality_metrics() {
    return {
        {"jotchain_final_height", gauge,
         "Height of the last final block.",
         [](Sources in) { return sample(in.view.final->height().value); }},
        {"jotchain_finality_late", gauge,
         "1 if more blocks are not final than a working network has.",
         [](Sources in) { return sample(engine::is_finality_late(*in.view.tip, *in.view.final)); }},
        {"jotchain_checkpoint_interval_blocks", gauge,
         "Blocks from one checkpoint to the next.",
         [](Sources in) { return sample(in.view.tip->params().checkpoint_interval); }},
        {"jotchain_checkpoint_voters", gauge,
         "Witnesses whose votes count for the newest checkpoint.",
         [](Sources in) { return sample(in.view.voters); }},
        {"jotchain_checkpoint_votes", gauge,
         "Witnesses that have voted for the newest checkpoint. A leader waits only for two thirds, "
         "so under load a low value does not show that a witness is absent.",
         [](Sources in) { return sample(in.view.votes); }},
        {"jotchain_checkpoint_missing_votes", gauge,
         "Votes that the newest checkpoint lacks for two thirds.",
         [](Sources in) { return sample(missing_votes(in.view)); }},
        {"jotchain_absent_witnesses", gauge,
         "Witnesses that have been out of reach or unable to vote for two minutes.",
         [](Sources in) { return sample(list_missed_witnesses(in.view).size()); }},
        {"jotchain_voting", gauge,
         "1 if this node votes as a witness.",
         read_voting},
        {"jotchain_finality_conflict", gauge,
         "1 if two thirds of the witnesses have voted for a chain without the last final block "
         "of this node.",
         [](Sources in) { return sample(in.view.has_conflict); }},
        {"jotchain_conflicting_peers", gauge,
         "Connections to peers that have other final blocks than this node.",
         [](Sources in) { return sample(in.view.conflicts.size()); }},
        {"jotchain_unfinal_bytes", gauge,
         "Estimated memory of the blocks that are not final. See `--unfinal-limit`.",
         [](Sources in) { return sample(in.view.unfinal_bytes); }},
        {"jotchain_equivocating_witnesses", gauge,
         "Witnesses that have voted for two conflicting chains and still have their role.",
         [](Sources in) { return sample(in.view.equivocations.size()); }},
    };
}

std::vector<Metric> mining_metrics() {
    return {
        {"jotchain_mining", gauge,
         "1 while the node searches for a block. A miner rests while another one leads.",
         [](Sources in) { return sample(in.view.is_mining); }},
        {"jotchain_leading", gauge,
         "1 while this node is the leader, which adds follow-up blocks.",
         [](Sources in) {
             return sample(in.view.leader && in.view.tip->miner() == in.view.miner);
         }},
        {"jotchain_leader_late", gauge,
         "1 while the leader is late with a block, a transaction or finality.",
         [](Sources in) { return sample(in.view.is_leader_late); }},
        {"jotchain_leader_failures", gauge,
         "How often in the last hour a leader was late, or has signed two blocks with the same "
         "parent.",
         read_leader_failures},
        {"jotchain_distrusted_leaders", gauge,
         "Miners that have failed so often as the leader that this node prefers others.",
         read_distrusted},
        {"jotchain_miner_hashes_total", counter,
         "Hashes that the miner has computed.",
         [](Sources in) { return sample(in.info.attempts); }},
        {"jotchain_difficulty", gauge,
         "Difficulty of the newest block.",
         [](Sources in) { return sample(in.view.tip->header().difficulty); }},
    };
}

std::vector<Metric> peer_metrics() {
    return {
        {"jotchain_peers", gauge,
         "Connections to peers that have sent `hello`.",
         [](Sources in) { return sample(in.view.ready_peers); }},
        {"jotchain_member_peers", gauge,
         "Connections to peers that have proved a wallet.",
         [](Sources in) { return sample(in.view.members.size()); }},
        {"jotchain_best_peer_height", gauge,
         "Greatest height that a peer has announced. If members are connected, only they count.",
         [](Sources in) { return sample(in.view.best_peer_height.value); }},
        {"jotchain_alone", gauge,
         "1 if the node needs no peers: it runs with `--alone`, or is the only miner and has never "
         "had one.",
         [](Sources in) { return sample(in.info.alone); }},
    };
}

std::vector<Metric> storage_metrics() {
    return {
        {"jotchain_disk_free_bytes", gauge,
         "Free space on the disk of the data directory.",
         [](Sources in) { return sample(in.info.disk_free); }},
        {"jotchain_disk_low", gauge,
         "1 while the node serves only reads, because the disk is full or has less space than "
         "`--disk-reserve`.",
         [](Sources in) {
             return sample(in.info.storage.is_disk_low || in.info.storage.is_disk_full);
         }},
        {"jotchain_saved_height", gauge,
         "Height of the saved state. A start executes only the blocks above it.",
         [](Sources in) { return sample(in.info.storage.saved.value); }},
        {"jotchain_damaged_files", gauge,
         "Damaged or missing files that the node has not repaired yet.",
         [](Sources in) { return sample(in.info.storage.damaged_files.size()); }},
        {"jotchain_repairs_total", counter,
         "Repairs of damaged files.",
         [](Sources in) { return sample(in.info.storage.repairs); }},
        {"jotchain_rebuild_progress_ratio", gauge,
         "Progress of a rebuild of the state, from 0 to 1. Present only during a rebuild.",
         read_rebuild},
        {"jotchain_history_validated_height", gauge,
         "Height up to which the node has validated the blocks below its snapshot. Present only "
         "until it has finished.",
         read_history},
        {"jotchain_read_model_height", gauge,
         "Height of the newest block in the read model. Absent with `--read-model off`.",
         read_model_height},
        {"jotchain_replication_height", gauge,
         "Height of the newest block in PostgreSQL. Only `jotchain replicate` has it. It should "
         "follow the last final block.",
         read_replication_height},
        {"jotchain_private_values", gauge,
         "Private values that the node stores. Absent on a node that keeps none.",
         read_private<&private_data::Snapshot::count>},
        {"jotchain_private_values_missing", gauge,
         "Private values that the node may read, but has not received. Absent on a node that "
         "keeps none.",
         read_private<&private_data::Snapshot::missing>},
        {"jotchain_private_values_only_here", gauge,
         "Private values of which no other node has confirmed a recoverable copy within a day. "
         "Absent on a node that keeps none.",
         read_private<&private_data::Snapshot::only_here>},
    };
}

std::vector<Metric> attachment_metrics() {
    return {
        {"jotchain_attachments", gauge,
         "Attached files that the node stores, including uploads and its cache.",
         read_attachments<&AttachmentInfo::stored>},
        {"jotchain_attachments_bytes", gauge,
         "Their size.",
         read_attachments<&AttachmentInfo::bytes>},
        {"jotchain_attachments_quota_bytes", gauge,
         "The limit for it, from `--file-quota`.",
         read_attachments<&AttachmentInfo::quota>},
        {"jotchain_attachments_only_here", gauge,
         "Files of which no other node has confirmed a copy within a day.",
         read_attachments<&AttachmentInfo::only_here>},
        {"jotchain_attachments_missing", gauge,
         "Files that the node should keep, but has not received. A record can name a file that "
         "never existed.",
         read_attachments<&AttachmentInfo::missing>},
        {"jotchain_attachments_damaged", gauge,
         "Damaged files that the node has not fetched again yet.",
         read_attachments<&AttachmentInfo::damaged>},
    };
}

std::vector<Metric> outsider_metrics() {
    return {
        {"jotchain_outsider_failing", gauge,
         "1 if the last request for a voucher has failed. The kind is `authority` or `witness`.",
         read_failing_outsiders, {"host", "kind"}},
        {"jotchain_outsider_height", gauge,
         "The last block for which this outsider has vouched.",
         read_vouched_heights, {"host", "kind"}},
    };
}

std::vector<Metric> webhook_metrics() {
    return {
        {"jotchain_webhook_failing", gauge,
         "1 if the last attempt to deliver a change has failed.",
         read_webhooks<[](const WebhookInfo& one) { return !one.problem.empty(); }>, {"name"}},
        {"jotchain_webhook_height", gauge,
         "The receiver has all changes below this block. Compare it with `jotchain_final_height`.",
         read_webhooks<[](const WebhookInfo& one) { return one.height.value; }>, {"name"}},
        {"jotchain_webhook_deliveries_total", counter,
         "Changes that the receiver has accepted.",
         read_webhooks<[](const WebhookInfo& one) { return one.delivered; }>, {"name"}},
        {"jotchain_webhook_failures_total", counter,
         "Attempts that have failed.",
         read_webhooks<[](const WebhookInfo& one) { return one.failures; }>, {"name"}},
    };
}

std::vector<Metric> backup_metrics() {
    return {
        {"jotchain_backup_timestamp_seconds", gauge,
         "When the last backup began that has left the machine. Absent if there is none.",
         read_backup_time},
        {"jotchain_backup_failing", gauge,
         "1 if the last backup has failed or is old, if an expected one is missing, or if "
         "changes are not sent.",
         read_backup_problem},
    };
}

std::vector<Metric> mail_metrics() {
    return {
        {"jotchain_mail_failing", gauge,
         "1 if the node cannot send mail, or the server has refused the last daily mail of a "
         "person. Absent without `mail_server`.",
         read_mail<&MailInfo::is_failing>},
        {"jotchain_mail_sent_total", counter,
         "Mails that the server has accepted, including codes.",
         read_mail<&MailInfo::sent>},
        {"jotchain_mail_failures_total", counter,
         "Attempts that have failed.",
         read_mail<&MailInfo::failures>},
    };
}

std::vector<Metric> http_metrics() {
    return {
        {"jotchain_unrecorded_reads_total", counter,
         "Answers with private values that the node could not write to its log of reads.",
         [](Sources in) { return sample(in.info.read_log.unrecorded); }},
        {kHttpRequestsMetric, counter,
         "Answered requests, by HTTP status and by the path of the endpoint, such as "
         "`/v1/blocks/{block}`. Unknown endpoints have the route `other`.",
         nullptr, {"code", "route"}},
        {kHttpDurationMetric, histogram,
         "Time from a complete request until its response is ready, by the same routes.",
         nullptr, {"route"}},
        {"jotchain_tls_certificate_expiry_timestamp_seconds", gauge,
         "Unix time at which the certificate of the API expires. Absent without HTTPS.",
         read_expiry},
    };
}

std::vector<Metric> process_metrics() {
    return {
        {"process_start_time_seconds", gauge,
         "Unix time at which the node started.",
         [](Sources in) { return sample(in.info.started.seconds); }},
        {"process_cpu_seconds_total", counter,
         "Processor time of all threads.",
         [](Sources in) { return sample(in.process.cpu_seconds); }},
        {"process_resident_memory_bytes", gauge,
         "Memory in use, including mapped files.",
         [](Sources in) { return sample(in.process.resident_bytes); }},
        {"process_open_fds", gauge,
         "Open files and connections.",
         [](Sources in) { return sample(in.process.open_files); }},
        {"process_max_fds", gauge,
         "Limit for open files and connections.",
         [](Sources in) { return sample(in.process.open_files_max); }},
    };
}
// clang-format on

}  // namespace

std::span<const MetricSection> metric_sections() {
    static const std::vector<MetricSection> sections{
        {"Node", node_metrics()},
        {"Blocks", block_metrics()},
        {"Transactions", transaction_metrics()},
        {"Finality", finality_metrics()},
        {"Mining", mining_metrics()},
        {"Peers", peer_metrics()},
        {"Storage", storage_metrics()},
        {"Attached files", attachment_metrics()},
        {"Outsiders", outsider_metrics()},
        {"Webhooks", webhook_metrics()},
        {"Backups", backup_metrics()},
        {"Daily mail", mail_metrics()},
        {"HTTP API", http_metrics()},
        {"Process", process_metrics()},
    };
    return sections;
}

}  // namespace api
