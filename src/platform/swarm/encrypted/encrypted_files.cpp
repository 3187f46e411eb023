// SPDX-License-Identifier: Apache-2.0
#include "swarm/encrypted/encrypted_files.hpp"

#include <algorithm>
#include <ranges>
#include <stdexcept>
#include <utility>

#include "swarm/encrypted/decryption.hpp"

namespace swarm {
namespace {

constexpr std::chrono::milliseconds kDecryptionPoll{10};
constexpr std::chrono::milliseconds kKeyRequestInterval{500};
constexpr std::chrono::seconds kReleaseInterval{1};
/// After this time without a decrypted byte, a download tries another key if it has one.
constexpr std::chrono::seconds kKeyStall{5};
/// After a failed attempt, a download waits this long for another key.
constexpr std::chrono::seconds kOtherKeyWait{2};

}  // namespace

struct EncryptedFiles::Fetch {
    wire::FetchRequest request;

    // The mutex guards these.
    std::map<wire::PeerId, FileKey> keys = {};
    base::TorrentId torrent = {};  // that the current attempt downloads
    std::string torrent_error = {};
    FetchedEnd end = {};
    bool is_local = false;  // the encrypted file is that of the mirror
    /// The caller may have checked bytes of `end`, so no other attempt may replace them.
    bool is_read = false;
    bool is_complete = false;

    // Only the thread uses these.
    std::unique_ptr<Decryption> attempt = nullptr;
    std::vector<FileKey> tried = {};
    std::string problem = {};  // of the last attempt
    Time last_change = {};
    Time next_request = {};
};

EncryptedFiles::EncryptedFiles(EncryptionOptions options, PlainSwarm& swarm)
    : options_{std::move(options)}, swarm_{swarm} {
    const auto end_attempts = [this] {
        for (const auto& one : running_) one->attempt.reset();
    };
    worker_.start({.name = "decrypt",
                   .round = [this](const std::stop_token&) { return run_round(); },
                   .report = options_.warn,
                   .finish = end_attempts});
}

void EncryptedFiles::stop() {
    seeds_.stop();
    worker_.stop();
    const std::scoped_lock lock{mutex_};
    is_stopped_ = true;
}

bool EncryptedFiles::observe(const wire::SwarmEvent& event) {
    if (const auto* received = std::get_if<wire::MessageReceived>(&event)) {
        const auto message = decode_key_message(received->bytes);
        if (!message) return false;
        const std::scoped_lock lock{mutex_};
        unreleased_.emplace_back(received->peer, received->bytes.size());
        if (!is_stopped_) receive(received->peer, *message);
        return true;
    }
    if (const auto* down = std::get_if<wire::PeerDown>(&event)) set_member(down->peer, false);
    if (const auto* failed = std::get_if<wire::FetchFailed>(&event)) {
        const std::scoped_lock lock{mutex_};
        for (const auto& fetch : fetches_ | std::views::values)
            if (fetch->torrent == failed->id) fetch->torrent_error = failed->reason;
        return true;
    }
    return std::holds_alternative<wire::FileFetched>(event);
}

/// Requires: the mutex is locked.
void EncryptedFiles::receive(wire::PeerId from, const KeyMessage& message) {
    if (!message.key) {
        if (const auto key = members_.contains(from) ? seeds_.find_key(message.file) : std::nullopt)
            swarm_.send(from, encode_key_message({message.file, key}));
        return;
    }
    const auto found = fetches_.find(message.file);
    if (found == fetches_.end()) return;
    auto& fetch = *found->second;
    if ((from != fetch.request.from && !members_.contains(from)) ||
        static_cast<std::size_t>(message.key->bytes) > fetch.request.bytes_max)
        return;
    fetch.keys.emplace(from, *message.key);
    worker_.wake();
}

void EncryptedFiles::set_member(wire::PeerId peer, bool is_member) {
    const std::scoped_lock lock{mutex_};
    if (is_member)
        members_.insert(peer);
    else
        members_.erase(peer);
}

void EncryptedFiles::share(wire::SharedFile file) {
    if (file.name == options_.public_file) return swarm_.share(std::move(file));
    const auto metadata = base::read_torrent(file.torrent);
    if (!metadata) throw std::invalid_argument{"not a torrent"};
    if (!metadata->v2) return;  // the encrypted file gets both torrents
    const auto& id = *metadata->v2;
    seeds_.share(file.name, file.folder, id);
    const std::scoped_lock lock{mutex_};
    if (const auto fetch = fetches_.extract(id); fetch && !fetch.mapped()->is_complete)
        refused_.push_back({id, file.name, "this node has the file"});
}

void EncryptedFiles::fetch(wire::FetchRequest request) {
    const std::scoped_lock lock{mutex_};
    const auto id = request.id;
    const auto known = fetches_.find(id);
    if (seeds_.contains(id) || (known != fetches_.end() && known->second->is_complete))
        refused_.push_back({id, request.name, "this node already has a torrent with this hash"});
    else if (known == fetches_.end())
        fetches_.emplace(id, std::make_shared<Fetch>(Fetch{std::move(request)}));
    worker_.wake();
}

FetchedEnd EncryptedFiles::fetch_from_end(const base::TorrentId& id) {
    const std::scoped_lock lock{mutex_};
    const auto found = fetches_.find(id);
    if (found == fetches_.end() || found->second->end.bytes == 0) return {};
    found->second->is_read = true;
    return found->second->end;
}

void EncryptedFiles::forget(const base::TorrentId& id) {
    seeds_.forget(id);
    const std::scoped_lock lock{mutex_};
    fetches_.erase(id);
}

/// A complete download is not seeded, so nothing is left to keep.
void EncryptedFiles::cancel(const base::TorrentId& id) {
    const std::scoped_lock lock{mutex_};
    fetches_.erase(id);
}

void EncryptedFiles::translate(std::vector<TorrentStats>& torrents) const {
    const std::scoped_lock lock{mutex_};
    for (const auto& [id, fetch] : fetches_) {
        auto stats = std::ranges::find(torrents, fetch->torrent.hex(), &TorrentStats::id);
        if (stats == torrents.end()) {
            stats = torrents.emplace(torrents.end());
            stats->done = fetch->end.bytes;
            stats->total = fetch->is_local || fetch->is_complete ? fetch->end.file_bytes : 0;
            stats->downloaded = fetch->is_local ? 0 : stats->done;
            stats->seeding = fetch->is_complete;
        }
        stats->name = fetch->request.name;
        stats->id = id.hex();
    }
}

/// Only this thread destroys attempts, and does so before it begins others with the same torrent.
os::Worker::Pause EncryptedFiles::run_round() {
    std::unique_lock lock{mutex_};
    const auto now = std::chrono::steady_clock::now();
    if (now >= next_release_) {
        for (const auto& [peer, bytes] : std::exchange(unreleased_, {}))
            swarm_.release(peer, bytes);
        next_release_ = now + kReleaseInterval;
    }
    const auto before = std::exchange(running_, {});
    for (const auto& fetch : fetches_ | std::views::values)
        if (!fetch->is_complete) running_.push_back(fetch);
    auto refused = std::exchange(refused_, {});
    lock.unlock();

    for (const auto& fetch : before)
        if (!std::ranges::contains(running_, fetch)) fetch->attempt.reset();
    for (auto& event : refused) swarm_.report(std::move(event));
    bool is_busy = false;
    for (const auto& fetch : running_) {
        try {
            is_busy = advance(*fetch, now) || is_busy;
        } catch (const std::exception& error) {
            end_attempt(*fetch, error.what(), now);
        }
    }
    if (is_busy) return {};
    return {{}, running_.empty() ? kReleaseInterval : kDecryptionPoll};
}

bool EncryptedFiles::advance(Fetch& fetch, Time now) {
    const auto& request = fetch.request;
    std::unique_lock lock{mutex_};
    if (!fetch.torrent_error.empty()) throw std::runtime_error{fetch.torrent_error};
    const bool is_stalled = !fetch.attempt || now - fetch.last_change > kKeyStall;
    if (is_stalled) ask_for_key(fetch, now);
    const auto key = is_stalled && !fetch.is_read ? choose_key(fetch) : std::nullopt;
    if (key && fetch.attempt) throw std::runtime_error{"no peer sends it"};
    if (key) fetch.torrent = key->torrent;
    const bool is_read = fetch.is_read;
    lock.unlock();

    if (key) {
        fetch.tried.push_back(*key);
        fetch.attempt = std::make_unique<Decryption>(options_, swarm_, request, *key,
                                                     request.folder + "/.decrypt-" +
                                                         std::to_string(++attempts_));
    }
    if (!fetch.attempt) {
        if (!fetch.tried.empty() && (is_read || now - fetch.last_change > kOtherKeyWait))
            finish(fetch, wire::FetchFailed{request.id, request.name, fetch.problem});
        return false;
    }
    const auto progress = fetch.attempt->step();
    if (progress == Decryption::Progress::none) return false;
    fetch.last_change = now;
    lock.lock();
    fetch.end = fetch.attempt->decrypted_end();
    fetch.is_local = fetch.attempt->uses_mirror();
    lock.unlock();
    if (progress == Decryption::Progress::complete)
        finish(fetch, wire::FileFetched{request.id, request.name, request.folder});
    return true;
}

/// Requires: the mutex is locked.
void EncryptedFiles::ask_for_key(Fetch& fetch, Time now) {
    if (now < fetch.next_request) return;
    fetch.next_request = now + kKeyRequestInterval;
    auto peers = members_;
    peers.insert(fetch.request.from);
    for (const auto peer : peers)
        if (!fetch.keys.contains(peer))
            swarm_.send(peer, encode_key_message({fetch.request.id, std::nullopt}));
}

/// Requires: the mutex is locked.
std::optional<FileKey> EncryptedFiles::choose_key(const Fetch& fetch) const {
    for (const auto& key : fetch.keys | std::views::values) {
        const auto downloads_it = [&](const auto& other) {
            return other.second->torrent == key.torrent;
        };
        if (!std::ranges::contains(fetch.tried, key) &&
            std::ranges::none_of(fetches_, downloads_it))
            return key;
    }
    return std::nullopt;
}

void EncryptedFiles::end_attempt(Fetch& fetch, const std::string& problem, Time now) {
    options_.warn("A download of " + fetch.request.name + " is discarded: " + problem +
                  ". The node asks other peers.");
    fetch.attempt.reset();
    fetch.problem = problem;
    fetch.last_change = now;
    const std::scoped_lock lock{mutex_};
    fetch.torrent = {};
    fetch.torrent_error.clear();
    fetch.end = {};
}

void EncryptedFiles::finish(Fetch& fetch, wire::SwarmEvent event) {
    fetch.attempt.reset();
    {
        const std::scoped_lock lock{mutex_};
        const auto found = fetches_.find(fetch.request.id);
        if (found == fetches_.end() || found->second.get() != &fetch) return;  // it was cancelled
        fetch.torrent = {};
        fetch.is_complete = true;
        if (std::holds_alternative<wire::FetchFailed>(event)) fetches_.erase(found);
    }
    swarm_.report(std::move(event));
}

}  // namespace swarm
