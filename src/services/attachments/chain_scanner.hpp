// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "attachments/file_value.hpp"
#include "chain/valid_block.hpp"

namespace attachments {

/// A record names a file.
struct Naming {
    FileValue value;
    bool is_final = false;
    std::optional<base::ValueId> secret = {};      // set if it is final and the file is private
    std::optional<std::string> organisation = {};  // of the sender, if that is known
};

struct Findings {
    std::vector<Naming> namings;
    std::vector<std::string> removed_digests;  // by final blocks
    /// The chain lacks a final block that was read.  The scanner begins again.
    bool has_left_chain = false;
    /// Reading a block again does no harm, so blocks without files rarely cause a write.
    bool must_save_position = false;
};

/// Finds the files in a chain, a batch at a time.  It is pure.
///
/// It reads each block twice: at once, so that copying can begin, and when it is final.  Only the
/// second time decides for how long a file is kept, so a reorganisation has nothing to undo.  After
/// a start from a snapshot, it reads the records instead of the older blocks.  Nothing counts as
/// final then, because the node lacks the private values of these blocks.
class ChainScanner {
  public:
    /// `position` is the last final block that was read before, if any.
    explicit ChainScanner(std::optional<ledger::Checkpoint> position) : position_{position} {}

    /// Throws as ValidBlock::block_at does.
    Findings scan(const chain::ValidBlock& tip, const chain::ValidBlock& final);
    /// Returns true if the last call of `scan` has read all blocks.
    [[nodiscard]] bool is_current() const { return is_current_; }
    /// For the next start.
    [[nodiscard]] std::optional<ledger::Checkpoint> position() const {
        return is_after_snapshot_ ? std::nullopt : position_;
    }

  private:
    void scan_snapshot(Findings& findings);
    void scan_block(const chain::ValidBlock& tip, base::Height height, bool is_final,
                    Findings& findings);

    std::optional<ledger::Checkpoint> position_;
    std::map<base::Height, base::BlockId> later_blocks_;  // that were read once
    bool is_after_snapshot_ = false;
    std::optional<ledger::State> snapshot_;  // while it is read
    ledger::RecordKey next_record_;
    std::int64_t work_left_ = 0;
    std::int64_t unsaved_work_ = 0;  // that a start would repeat
    bool is_current_ = false;
};

}  // namespace attachments
