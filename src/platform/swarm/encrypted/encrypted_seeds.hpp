// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>

#include "os/worker.hpp"
#include "swarm/encrypted/key_messages.hpp"
#include "swarm/encrypted/plain_swarm.hpp"

namespace swarm {

/// Encrypts the files that a node shares, on a thread of its own, and seeds the results.  Any
/// thread may call the functions, and none of them blocks.
///
/// `encrypted/` has only what anyone may read.  The keys and torrents are in `file_keys/`, so that
/// a start need not read the files again.  Both folders are derived: the thread replaces a file
/// that is missing or damaged, and deletes one whose plain text is gone.
class EncryptedSeeds {
  public:
    EncryptedSeeds(const EncryptionOptions& options, PlainSwarm& swarm);

    /// Replaces the file with the same name.  `id` belongs to the plain text.
    void share(const std::string& name, const std::string& folder, const base::TorrentId& id);
    void forget(const base::TorrentId& id);
    /// Ends the thread.
    void stop();

    [[nodiscard]] bool contains(const base::TorrentId& id) const;
    /// Returns true until the thread has tried to seed this file.
    [[nodiscard]] bool is_encrypting(const base::TorrentId& id) const;
    /// Returns nullopt unless the encrypted file is seeded.
    [[nodiscard]] std::optional<FileKey> find_key(const base::TorrentId& id) const;
    [[nodiscard]] TorrentsByName torrents() const;

  private:
    struct PlainFile {
        std::string path;
        base::TorrentId id;
    };
    struct Copy {
        PlainFile plain;
        FileKey key;
        std::string name;
        std::shared_ptr<const std::string> v2;
        std::shared_ptr<const std::string> v1;
        std::int64_t written = 0;  // time of the last change of the file
        bool is_seeded = false;
        bool was_incomplete = false;  // at the last check
    };

    // These functions run on the thread.
    os::Worker::Pause run_round(const std::stop_token& stop);
    void load_copies();
    void save(const std::string& name, const Copy& copy) const;
    void update(const std::string& name, const std::stop_token& stop);
    [[nodiscard]] Copy encrypt(const std::string& name, const PlainFile& plain,
                               const std::stop_token& stop) const;
    [[nodiscard]] bool is_unchanged(const Copy& copy) const;
    void set_seeded(Copy& copy, bool is_seeded);
    void remove(const std::string& name);
    void check_copies();

    const EncryptionOptions& options_;
    PlainSwarm& swarm_;
    std::string folder_;
    std::string keys_folder_;
    std::map<std::string, Copy> copies_;  // by the name of the plain file; only for the thread
    std::set<std::string> warned_;        // likewise
    /// Only the thread uses it.  It is nullopt until the copies are loaded.
    std::optional<std::chrono::steady_clock::time_point> next_check_;

    mutable std::mutex mutex_;                 // guards the members below
    std::map<std::string, PlainFile> wanted_;  // by name
    std::set<std::string> due_;                // names that `update` must look at
    std::string current_;                      // the name that it looks at now
    std::map<base::TorrentId, FileKey> keys_;
    TorrentsByName torrents_;

    os::Worker worker_;
};

}  // namespace swarm
