// SPDX-License-Identifier: Apache-2.0
// Runs restic for one repository.  Secrets reach it through its environment, which only its own
// user can read, and never as arguments.
#pragma once
#include <chrono>
#include <memory>
#include <stop_token>
#include <string>
#include <vector>

#include "backup/backup_key.hpp"
#include "backup/child_process.hpp"
#include "backup/increments.hpp"
#include "backup/output.hpp"
#include "backup/place.hpp"
#include "backup/snapshots.hpp"

namespace backup {

inline constexpr std::chrono::seconds kPatienceDefault{1'800};
inline constexpr std::chrono::seconds kAnswerTimeMax{120};

/// A check has found that files of the repository are changed or missing.
class DamageError : public client::RefusedError {
  public:
    using RefusedError::RefusedError;
};

/// restic has the same exit status for most failures, so these two read its message.
bool reports_damage(const ProgramError& error);
bool reports_no_space(const ProgramError& error);

/// restic fails if it finds a lock, and a check or a prune needs the repository alone.  So these
/// and the increments take turns.  The turn ends when the file is closed.  Throws RefusedError.
[[nodiscard]] os::File wait_for_turn(const std::string& home, const std::stop_token& stop = {});

/// All functions throw RefusedError.
class Repository {
  public:
    /// `home` has the key for ssh.  restic must make progress within `patience`.
    Repository(std::string home, Place place, std::string password,
               std::chrono::seconds patience = kPatienceDefault, std::stop_token stop = {});

    [[nodiscard]] const Place& place() const { return place_; }
    /// Returns a repository with the same password in another directory.
    [[nodiscard]] Repository relocate(const std::string& folder) const;

    /// Makes sure that the password opens the repository, if necessary with an earlier one.
    /// Removes the locks of processes that have ended.
    void open(const std::vector<std::string>& earlier) const;
    /// Does the same, and creates the repository if there is none.
    void open_or_create(const std::vector<std::string>& earlier) const;
    /// Calls `read` with a copy of this object for which restic downloads its index and its
    /// snapshots only once.  If TMPDIR has no room for them, calls it again without that cache.
    void read_with_cache(const std::function<void(const Repository&)>& read) const;

    // These write nothing, not even a lock.

    /// Makes a few requests, and throws unless they succeed.
    void require_answer() const;
    [[nodiscard]] Snapshots list() const;
    /// Returns the increments of one base.  Of copies of a snapshot, it returns only one.
    [[nodiscard]] Increments list_series(const std::string& base) const;
    /// Returns an empty one if there is none.
    [[nodiscard]] Increment find_latest_increment() const;

    /// The input of the result becomes a snapshot.
    [[nodiscard]] std::unique_ptr<ChildProcess> begin_backup(const Snapshot& snapshot) const;
    /// Requires: the caller has the turn.
    void store_increment(const Increment& increment, const Output::Fill& fill) const;
    /// The output of the result is the content of the snapshot.
    [[nodiscard]] std::unique_ptr<ChildProcess> begin_restore(const Snapshot& snapshot) const;
    void mark_as_damaged(const Snapshot& snapshot) const;

    /// Checks the structure, and a part of the data that changes with `round`.  Throws DamageError.
    void check(std::int64_t round) const;
    void check_all() const;
    /// Reads the whole snapshot.  Returns false only for damage, and throws for other failures.
    [[nodiscard]] bool is_readable(const Snapshot& snapshot) const;
    /// Drops missing and truncated packs from the index, so that a backup sends their data again.
    void rebuild_index() const;
    /// Also drops those with a damaged header.
    void rebuild_index_from_packs() const;

    /// Removes the snapshots, but not their data.
    void forget(const Snapshots& snapshots) const;
    /// Removes the increments that these backups do not need.  Returns true if there were any.
    bool forget_increments(const Snapshots& kept) const;
    /// Deletes all data that no snapshot has.  It needs room to rewrite packs that are partly used.
    void prune() const;
    /// Needs room only for the index.
    void delete_unused_packs() const;
    /// Does nothing if the repository does not accept that password.
    void remove_password(const std::string& password) const;

  private:
    [[nodiscard]] ChildProcess::Call make_call(std::vector<std::string> arguments,
                                               const std::string& password) const;
    /// For a command that needs only a few requests.
    std::string ask(std::vector<std::string> arguments, const std::string& password,
                    std::string_view input = {}) const;
    void require_room_in_cache() const;
    [[noreturn]] void explain(const ProgramError& error) const;
    /// Returns the output of `restic snapshots` with these options.
    [[nodiscard]] Source open_list(std::vector<std::string> options) const;
    /// For a command that shows no progress, and needs the repository alone.
    void work(std::vector<std::string> arguments) const;
    void run_check(const std::string& option) const;

    std::string home_;
    Place place_;
    std::string password_;
    std::chrono::seconds patience_;
    std::stop_token stop_;
    std::string cache_;  // a folder, or empty
};

}  // namespace backup
