// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/id.hpp"

namespace api {

struct PeerInfo {
    std::string address;
    std::string node;  // hex
    bool outgoing = false;
    std::uint64_t connection = 0;       // wire::PeerId
    std::int64_t protocol_version = 1;  // the highest that its program implements, as it says
    bool is_tunnel = false;
};

struct TorrentInfo {
    std::string name;
    std::string id;               // hex info-hash
    int version = 2;              // 1: the v1 torrent, for BitTorrent clients without v2
    std::int64_t done = 0;        // bytes
    std::int64_t total = 0;       // bytes; 0 until the metadata has arrived
    std::int64_t down = 0;        // bytes per second
    std::int64_t up = 0;          // bytes per second
    std::int64_t downloaded = 0;  // bytes of payload, from other processes
    std::int64_t uploaded = 0;    // bytes of payload
    std::int64_t peers = 0;
    bool seeding = false;
};

/// The certificate of the API.
struct TlsInfo {
    std::string fingerprint;  // empty if the node has no certificate
    base::Time expires;
    bool web_seeds = false;  // it is from --tls-cert, so BitTorrent clients should accept it
    std::string problem;     // why its changed files cannot be used
};

struct ReadModelInfo {
    bool is_on = false;
    base::Height height{-1};  // of the newest block in its file
    std::string problem;      // why the file cannot be written
};

/// The copy in PostgreSQL that `jotchain replicate` writes.
struct ReplicationInfo {
    std::optional<base::Height> height;  // of its last block; nullopt until the first connection
    bool is_interrupted = false;
};

/// The files in which the node keeps its blocks and its state.
struct StorageInfo {
    base::Height saved;  // a start executes only the blocks above it
    base::Height base;   // of the current base file
    bool is_writing_base = false;
    std::int64_t base_needs_bytes = 0;  // of free space, if the next base file waits for it
    bool is_disk_low = false;           // the node does not mine, vote or accept transactions
    bool is_disk_full = false;          // a write has failed, and the node waits to repeat it
    std::int64_t resume_bytes = 0;      // the free space with which it resumes
    /// The time for which the thread that saves has made no progress if that is too long, otherwise
    /// 0.
    std::int64_t saver_stalled_seconds = 0;
    /// Set while the node executes the blocks on its disk again.
    std::optional<std::int64_t> rebuilt_percent;
    std::vector<std::string> damaged_files;  // that the node has not repaired yet
    std::int64_t repairs = 0;                // since the process has started
};

/// The files that records name.  The counts are of files.
struct AttachmentInfo {
    std::int64_t stored = 0;
    std::int64_t bytes = 0;  // of the stored files
    std::int64_t quota = 0;  // bytes
    std::int64_t unclaimed = 0;
    std::int64_t only_here = 0;
    std::int64_t cached = 0;
    std::int64_t missing = 0;
    std::int64_t damaged = 0;
    std::int64_t torrents = 0;  // that are loaded
    bool has_members = false;   // are connected, and exchange files
    /// A file has been only here for longer than a hand-over takes, although the network has nodes
    /// of other members.
    bool lacks_copies = false;
    bool lacks_room = false;
    bool has_problem = false;  // with its index
};

/// The delivery of changes to one receiver.  Its address is secret, because anyone may read the
/// status.
struct WebhookInfo {
    std::string name;
    base::Height height = {};    // of the block in which its position is
    std::int64_t delivered = 0;  // since the node has opened its API
    std::int64_t failures = 0;   // the same for failed attempts
    std::string problem = {};    // why the last attempt has failed, and what to do
    bool is_paused = false;      // after a restore
};

/// The daily mail.  It names no server and no address, because anyone may read the status.
struct MailInfo {
    std::int64_t subscribers = 0;
    std::int64_t refused = 0;   // subscribers whose last mail the server has not accepted
    std::int64_t sent = 0;      // since the node has opened its API
    std::int64_t failures = 0;  // the same for failed attempts
    std::string problem = {};   // why nobody gets mail

    [[nodiscard]] bool is_failing() const { return refused > 0 || !problem.empty(); }
};

/// The answers with private values that the log of reads lacks.
struct ReadLogInfo {
    std::int64_t unrecorded = 0;  // since the node has opened its API
    bool is_failing = false;      // the log does not even have their number yet
};

/// Anyone may read the status, so this has no count.
struct InboxInfo {
    bool is_full = false;      // for at least one form
    bool has_overdue = false;  // perhaps nobody may see that entry
    bool has_unreadable = false;
    bool is_failing = false;
};

/// The contents of .torrent files, by name.
using TorrentTexts = std::map<std::string, std::shared_ptr<const std::string>>;

/// A file that was downloaded completely.
struct DownloadInfo {
    std::string name;
    std::int64_t bytes = 0;
    std::int64_t milliseconds = 0;
    std::int64_t peers = 0;
};

/// A block of the chain of a snapshot that breaks a rule.
struct InvalidOldBlock {
    base::Height height;
    std::string id;    // hex
    std::string rule;  // its number
    std::string text;  // for the operator
};

/// How far a node that has started from a snapshot has validated its chain from block 0 on.
struct HistoryInfo {
    enum class State { validating, waits_for_peer, paused, failed };
    State state = State::validating;
    base::Height snapshot;
    base::Height validated;
    std::optional<InvalidOldBlock> failure;
};

/// The period whose changes a restore may have lost.
struct RestoreInfo {
    base::Time began;
    base::Time ended;
};

/// A note for a magnet link in which all peers have loopback addresses.
inline constexpr const char* kLocalLinkNote =
    "This link works only on this machine. To invite others, start the node with --listen 0.0.0.0.";

struct BackupInfo;
struct SignOnInfo;
struct VoucherInfo;

/// What the API shows about the node itself.  The chain is in engine::View.
struct NodeInfo {
    std::string version;
    std::string wallet;  // id of the key of the node; empty if it has none
    std::string magnet;
    std::string v1_magnet;
    std::string origin;                                 // the first of --api-origin; may be empty
    bool magnet_is_local = false;                       // the link works only on this machine
    std::string peer_address;                           // the first of --announce; may be empty
    std::vector<std::string> tunnel_origins;            // at which this node opens tunnels
    std::map<std::string, std::string> failed_tunnels;  // the reason for each origin
    bool is_pass_refused = false;                       // by one of them
    bool listens_locally = false;  // other machines cannot connect to the swarm
    bool has_faulty_libtorrent = false;
    bool tracker_fails = false;
    std::int64_t swarm_port = 0;
    std::int64_t api_port = 0;
    TlsInfo tls;
    ReadModelInfo read_model;
    std::optional<ReplicationInfo> replication;
    StorageInfo storage;
    std::shared_ptr<const VoucherInfo> vouchers;  // may be null
    std::shared_ptr<const BackupInfo> backups;    // may be null
    AttachmentInfo attachments;
    std::vector<WebhookInfo> webhooks;
    InboxInfo inbox;
    std::vector<std::string> unavailable_views;  // paths of published views that are switched on
    bool is_check_page_failing = false;
    std::optional<MailInfo> mail;
    ReadLogInfo read_log;
    std::vector<base::WalletId> service_accounts;  // that this node signs for
    bool has_unconfirmed_keys = false;             // API keys, after a restore
    std::shared_ptr<const SignOnInfo> sign_on;     // null if the node does not offer it
    std::int64_t attempts = 0;                     // of the miner, since the start
    std::int64_t attempts_per_second = 0;
    std::int64_t disk_free = 0;         // bytes, on the disk of the data directory
    std::int64_t disk_use_per_day = 0;  // bytes; see DiskForecast
    /// The time since the last step of the loop if that is too long ago, otherwise 0.  Everything
    /// else that the API shows is that old, too.
    std::int64_t stalled_seconds = 0;
    bool alone = false;              // --alone: it mines without peers
    bool has_locked_values = false;  // it has a `private.log`, but runs without its key
    bool hsm_fails = false;          // the node cannot sign now
    std::string second_copy;         // address of the peer for which Pause::second_copy applies
    enum class Task { mine, vote, member };
    Task task = Task::mine;  // for which it uses the wallet
    base::Time started;
    std::vector<PeerInfo> peers;
    std::optional<RestoreInfo> restore;  // until the ledger records it
    std::optional<HistoryInfo> history;  // nullopt if the node has validated all its blocks
    std::vector<TorrentInfo> torrents;
    std::vector<DownloadInfo> downloads;
    std::shared_ptr<const TorrentTexts> torrent_files = std::make_shared<TorrentTexts>();
};

}  // namespace api
