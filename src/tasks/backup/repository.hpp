// SPDX-License-Identifier: Apache-2.0
// Runs restic for one repository.  Secrets reach it through its environment, which only its own
// user can read, and never as arguments.
#pragma once
#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "backup/backup_key.hpp"
#include "backup/child_process.hpp"
#include "backup/place.hpp"
#include "backup/snapshots.hpp"

namespace backup {

inline constexpr std::chrono::seconds kPatienceDefault{1'800};

/// All functions throw RefusedError.
class Repository {
  public:
    /// `home` has the key for ssh.  restic must make progress within `patience`.
    Repository(std::string home, Place place, std::string password,
               std::chrono::seconds patience = kPatienceDefault);

    /// Makes sure that the password opens the repository, if necessary with an earlier one.
    /// Removes the locks of processes that have ended.
    void open(const std::vector<std::string>& earlier) const;
    /// Does the same, and creates the repository if there is none.
    void open_or_create(const std::vector<std::string>& earlier) const;
    /// Writes nothing, not even a lock.
    [[nodiscard]] Snapshots list() const;

    /// The input of the result becomes a snapshot.
    [[nodiscard]] std::unique_ptr<ChildProcess> begin_backup(const Snapshot& snapshot) const;
    /// The output of the result is the content of the snapshot.
    [[nodiscard]] std::unique_ptr<ChildProcess> begin_restore(const Snapshot& snapshot) const;
    void mark_as_damaged(const Snapshot& snapshot) const;
    /// Checks the structure, and a part of the data that changes with `round`.
    void check(std::int64_t round) const;
    /// Also deletes all data that only these snapshots have.
    void remove(const Snapshots& snapshots) const;
    /// Does nothing if the repository does not accept that password.
    void remove_password(const std::string& password) const;

  private:
    [[nodiscard]] ChildProcess::Call make_call(std::vector<std::string> arguments,
                                               const std::string& password) const;
    /// For a command that needs only a few requests.
    std::string ask(std::vector<std::string> arguments, const std::string& password,
                    std::string_view input = {}) const;
    /// For a command that shows no progress.
    void work(std::vector<std::string> arguments) const;

    std::string home_;
    Place place_;
    std::string password_;
    std::chrono::seconds patience_;
};

}  // namespace backup
