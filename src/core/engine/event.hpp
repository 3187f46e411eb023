// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "chain/draft.hpp"
#include "chain/snapshot_file.hpp"
#include "contract/disclosure.hpp"
#include "engine/view.hpp"
#include "wire/messages.hpp"
#include "wire/swarm.hpp"

namespace engine {

/// Connects a request with its Reply.  The node chooses the number.
using Ticket = std::uint64_t;

// Events: everything that can happen to a node.

/// Returns why the node should not take a valid transaction from its client, or nothing.  It gets
/// the execution on the pending state `before`.  See api/admission/doubts.hpp.
using DoubtSearch = std::function<base::Json::Array(
    const base::Json::Array& actions, const ledger::Receipt& receipt,
    const contract::RecordView& before, std::span<const contract::Disclosure> disclosures)>;

/// A client has submitted a transaction.  The engine sends a Reply.
struct TokenSubmitted {
    Ticket ticket = 0;
    std::string token;
    std::vector<contract::Disclosure> disclosures = {};
    DoubtSearch find_doubts = {};
};
/// The miner has found a nonce for our draft, and the node has signed the block.
struct BlockMined {
    chain::Block block;
};
/// The node has signed the vote that SignVote requested.
struct VoteSigned {
    std::string token;
};
/// The node has signed a new link token (see LinkSigner).
struct LinkSigned {
    std::string token;
    std::string reader_token = {};  // if the node keeps private values
};
/// The node has signed the note that SignNote requested.
struct NoteSigned {
    std::string token;
};
/// A member has sent a message of the service `sites` (see RollCall).
struct SiteMessage {
    wire::PeerId peer;
    std::string text;
};
/// A peer has sent a message.
struct PeerMessage {
    wire::PeerId peer;
    wire::Message message;
    std::vector<base::EntryId> ids = {};  // of the tokens in `entries`, if they are hashed already
};
/// The node has sent the messages that forward a block, so the engine can execute it now.  See
/// Engine::has_forwarded_block.
struct BlockForwarded {};
/// A peer has sent bytes that are not a message.
struct InvalidMessage {
    wire::PeerId peer;
};
/// A connection to a peer is open.
struct PeerUp {
    wire::PeerId peer;
    base::Hash tls_key = {};  // see wire::PeerUp
    bool knows_new_block = false;
    std::int64_t protocol_version = 1;
};
/// The connection to a peer is closed.
struct PeerDown {
    wire::PeerId peer;
};
/// The metadata of the file that is being downloaded has arrived, and `bytes` of its content.
struct DownloadProgress {
    std::int64_t bytes = 0;
};
/// A file could not be downloaded.
struct DownloadFailed {
    base::TorrentId id;
};
/// The node has read the next block of a file.
struct FileBlock {
    std::optional<base::TorrentId> download;  // nullopt: the file was on the disk at start
    chain::Block block;
};
/// The node has read all blocks of a file.
struct FileEnd {
    std::optional<base::TorrentId> download;  // as in FileBlock
    std::string name;
    base::TorrentId id;  // of the bytes that were read
    std::int64_t bytes = 0;
    std::optional<base::Refusal> fault;  // set if the rest of the file does not consist of blocks
};
/// The node has read a block of its own block log, at start.
struct BlockRestored {
    chain::Block block;
};
/// The node has read a transaction that was pending or dropped when it stopped, at start.
struct TransactionRestored {
    std::string token;
    bool was_lost = false;
    std::optional<base::Height> height = std::nullopt;  // see LostTransaction::height
    bool is_abandoned = false;  // its chain was left for a pinned one, so its age does not matter
    bool needs_check = false;   // it was dropped with DependsOnChange
};
/// The node has read what View::changed had when it stopped, at start.
struct ResultsRestored {
    ChangedList results;
};
/// The node seeds these segments, which were finished at Options::saved.  The engine offers them
/// to peers without reading them.  The event may come at any time, and more than once.
struct SegmentsRestored {
    std::vector<chain::Segment> segments;
};
/// A final block is on the disk, with its state, its ancestors and the segments that they finish.
struct BlockSaved {
    chain::SavedBlock block;
};
/// A reason to pause has begun or ended.  Afterwards the node catches up by itself.
struct PauseChanged {
    Pause reason = Pause::low_disk;
    bool applies = true;
};
/// The operator wants a file with the blocks `from` to `to` of the best chain.  The engine sends a
/// Reply.
struct ExportRequested {
    Ticket ticket = 0;
    base::Height from;
    base::Height to;
};
/// The node has time for the draft that RequestDraft requested.
struct DraftAllowed {
    std::int64_t gas_max = 0;  // for all transactions in the draft
};
/// The node seeds these base files now, the newest first.
struct SnapshotsShared {
    std::vector<chain::SnapshotFile> files;
};
/// The operator says that the clock is right (see ClockGuard).
struct ClockConfirmed {};
/// Happens once per second.
struct Tick {};
using Event = std::variant<TokenSubmitted, BlockMined, VoteSigned, LinkSigned, PeerMessage,
                           wire::MessageProgress, InvalidMessage, PeerUp, PeerDown,
                           DownloadProgress, DownloadFailed, FileBlock, FileEnd, BlockRestored,
                           TransactionRestored, ResultsRestored, SegmentsRestored, BlockSaved,
                           PauseChanged, ExportRequested, DraftAllowed, SnapshotsShared,
                           BlockForwarded, ClockConfirmed, NoteSigned, SiteMessage, Tick>;

// Answers to requests.

/// The transaction is pending.
struct Acceptance {
    base::EntryId id;
    std::string warning = {};           // why this node does not mine it; empty if it does
    std::optional<bool> is_saved = {};  // if it has private values: a second node has them
};
/// A contract refused the transaction in a dry run.
struct ContractRefusal {
    chain::ValidBlockPtr tip;  // after which the transaction was executed
    std::string token;
    ledger::Receipt receipt;
};
/// The transaction is valid, but `find_doubts` has returned these.
struct DoubtRefusal {
    base::Json::Array doubts;
};
/// The node seeds the exported file.
struct ExportResult {
    wire::FileOffer offer;
};
using Answer = std::variant<Acceptance, ContractRefusal, DoubtRefusal, base::Refusal, ExportResult>;

// Effects: everything that the engine can tell the node to do.

/// Answer the request with this ticket.
struct Reply {
    Ticket ticket = 0;
    Answer answer;
};
/// Send a message to a peer.
struct SendMessage {
    wire::PeerId peer;
    std::string bytes;
    bool is_push = false;  // the peer has not asked for it; drop it if the peer reads slowly
};
/// Close the connection to a peer that broke a rule.
struct Disconnect {
    wire::PeerId peer;
    base::Refusal why;
};
/// Treat the peer as a member with this wallet from now on, or as a stranger.
struct SetPeerWallet {
    wire::PeerId peer;
    std::optional<base::WalletId> wallet;
};
/// This peer has proved the wallet of this node, so the engine has paused (Pause::second_copy).
/// Write that to the disk, so that the pause also applies after a restart.
struct StoreSecondCopy {
    wire::PeerId peer;
};
/// Download a file, then read its blocks to the engine (FileBlock, FileEnd).  It must not replace a
/// file of this node before ShareFile.
struct DownloadFile {
    wire::FileOffer offer;
    wire::PeerId from;
    std::int64_t bytes_max = 0;  // refuse a longer file before downloading its content
};
/// Stop seeding a file, or cancel its download and delete it.
struct RemoveFile {
    base::TorrentId id;
};
/// Store a valid file under its name and seed it.
struct ShareFile {
    enum class Source {
        chain,     // write the blocks from `file.first` to `file.last`
        download,  // move the downloaded file, which is never a segment
        disk,      // the file is already there
    };
    wire::FileOffer file;
    Source source = Source::chain;
    chain::ValidBlockPtr last;  // of a chain with these blocks; only with Source::chain
};
/// Send DraftAllowed when there is time for a draft.  The engine cannot measure how long drafts
/// take, so the node decides when to make one and how large it may be.  A request replaces the
/// previous one.
struct RequestDraft {
    bool new_tip = false;               // true: the miner has nothing useful to do until then
    std::int64_t gas = 0;               // of the transactions that the draft could contain
    std::int64_t interval_seconds = 0;  // between blocks
    bool is_follow_up = false;          // see FollowUpPace
};
/// Search for a nonce for this draft instead of the previous one.
struct StartMining {
    chain::Draft draft;
};
/// Stop searching for a nonce.
struct StopMining {};
/// Write both heights to the disk, then sign the vote with this key and send VoteSigned.
struct SignVote {
    base::KeyId key;
    std::string payload;
    base::Height source;
    base::Height target;
};
/// Sign this payload as a `link+jwt` with the key of the node, and send NoteSigned.  If that fails,
/// the engine asks again.
struct SignNote {
    std::string payload;
};
/// Send a message of the service `sites` to a member.
struct SendSiteMessage {
    wire::PeerId peer;
    std::string text;
};
/// Append a block to the block log.
struct StoreBlock {
    std::string lines;
    base::BlockId id = {};
    base::Height height = {};
    /// If true, this block and all earlier ones must be on the disk before the next effect.  It is
    /// false if another StoreBlock follows before anyone can learn of this block.
    bool must_sync = true;
};
/// Call private_data::Store::write.  The changes must be on the disk before the next effect is
/// performed.
struct StorePrivate {};
/// Add a transaction that has entered the pool to the pending ones on the disk.  It must be there
/// before a later Reply with an Acceptance is sent.
struct StorePending {
    std::string token;
};
/// The pinned block descends from this one, which the best chain lacks.  Pin it too, and start the
/// engine again.
struct PinFork {
    ledger::Checkpoint block;
};
/// Give this answer of a peer to the HistoryDownload, if the node has one.
struct ForwardHistory {
    wire::PeerId from;
    wire::HistoryMessage answer;
};
/// Show this snapshot to the other threads.
struct PublishView {
    std::shared_ptr<const View> view;
};
/// Write a line to the log.
struct LogLine {
    std::string text;
    bool is_debug = false;  // the line is too frequent for the normal log
};
using Effect = std::variant<Reply, SendMessage, Disconnect, SetPeerWallet, DownloadFile, RemoveFile,
                            ShareFile, RequestDraft, StartMining, StopMining, SignVote, StoreBlock,
                            StorePrivate, StorePending, PinFork, StoreSecondCopy, ForwardHistory,
                            SignNote, SendSiteMessage, PublishView, LogLine>;
/// The node performs effects in order.
using Effects = std::vector<Effect>;

}  // namespace engine
