// SPDX-License-Identifier: Apache-2.0
// Finds what a running node has stored since its last increment, and writes the next one.
//
// restic needs half a second for each start, and a day can have 4,000 increments.  So every eighth
// increment repeats the seven before it and takes their place in the path, like a carry in an octal
// number.  A restore then reads at most 28 of them, and the node sends a change about four times.
// Large increments are not repeated, because that would delay the new changes.
#pragma once
#include <cstddef>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backup/increments.hpp"
#include "backup/own_files.hpp"
#include "backup/sent_files.hpp"
#include "chain/valid_block.hpp"

namespace backup {

/// One thread may use it.  The functions throw std::runtime_error, and can then be called again.
class IncrementWriter {
  public:
    /// Returns when the place has all that `fill` has written.
    using Store = std::function<void(const Increment&, const Output::Fill& fill)>;
    using GetTip = std::function<chain::ValidBlockPtr()>;

    IncrementWriter(std::string home, Base base, GetTip get_tip);

    /// Blocks without a transaction count only if they make one final.
    [[nodiscard]] bool has_changes();
    void write(const Store& store);

    [[nodiscard]] const Base& base() const { return base_; }
    /// Returns how much of the present chain and of the present `private.log` the place has.
    [[nodiscard]] Position find_confirmed() const;
    /// The names of the files at the place.  The pointer changes with them.
    [[nodiscard]] const std::shared_ptr<const FileNames>& files() const { return files_; }

  private:
    [[nodiscard]] const Position& position_after(std::size_t count) const;
    [[nodiscard]] SentIncrement plan_next(std::size_t& kept) const;
    [[nodiscard]] FileNames find_new_files();
    [[nodiscard]] WholeFiles find_whole_files() const;
    // These two write what has changed after the first `kept` increments of the path.
    FileStamps write_small_files(std::size_t kept, Output& output, BackupManifest& manifest) const;
    void write_changes(std::size_t kept, SentIncrement& next, Output& output);

    std::string home_;
    Base base_;
    GetTip get_tip_;
    std::vector<SentIncrement> path_;
    std::shared_ptr<const FileNames> files_;
    NewAttachments attachments_{home_};
    OwnSteps steps_{home_, kIncrementStepsFile};
};

}  // namespace backup
