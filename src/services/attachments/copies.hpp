// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "attachments/fetches.hpp"

namespace attachments {

/// Finds out which members have which files, and answers their questions.  Not thread-safe.
///
/// No node can make another one keep a file.  It only says that it has one that lacks a copy, and
/// the others fetch it if their settings want it.
class Copies {
  public:
    Copies(FileIndex& index, Inventory& inventory, Members& members, Seeds& seeds, Fetches& fetches)
        : index_{index},
          inventory_{inventory},
          members_{members},
          seeds_{seeds},
          fetches_{fetches} {}

    void handle(const Members::Heard& heard);
    using Paths = std::shared_ptr<const std::set<std::string>>;
    /// These files have their second copy at the place of the backups.  Null means none.
    void confirm_sent(const Paths& paths);
    /// Asks for a batch of the rows that are due.  Returns true if there were any.
    bool review_due();
    /// Returns the number of other nodes that are known to keep the file, and asks all members, so
    /// that the next call knows more.
    std::int64_t count(const FileRow& row);

  private:
    struct Watched {
        std::int64_t asked = 0;
        std::map<std::string, std::int64_t> keepers;  // when each wallet has confirmed
    };

    void note_answer(FileRow& row, const Members::Heard& heard);
    void review_row(FileRow row);

    FileIndex& index_;
    Inventory& inventory_;
    Members& members_;
    Seeds& seeds_;
    Fetches& fetches_;
    std::map<base::TorrentId, Watched> watched_;
    std::optional<Paths> sent_;
};

}  // namespace attachments
