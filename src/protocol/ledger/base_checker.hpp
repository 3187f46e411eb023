// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base_format.hpp"

namespace ledger {

/// What the header of a trusted block says about its base file.
struct ExpectedBase {
    base::Height height;
    base::BlockId block;
    base::Hash state_root{};
    base::Hash ledger_root{};
};

/// Checks a base file from a stranger while it arrives, from its end to its beginning.  It accepts
/// only the bytes that BaseWriter writes for the expected block, and needs a few kB of memory.
///
/// The roots prove the forks, the forks prove the leaves, and the leaves prove the records.  The
/// records are in strict order and as many as the leaves, so none is missing.  A false part is
/// refused as soon as it is complete.  Only the index and its names must wait for the records, and
/// by then the number of records is proven and limits their size.
class BaseChecker {
  public:
    enum class Verdict : std::uint8_t { incomplete, accepted, refused };

    BaseChecker(const ExpectedBase& expected, std::uint64_t file_bytes);

    /// `end_of_file` is all that has arrived without a gap before the end of the file.  The time
    /// depends on the number of new bytes.  Requires: it ends with the bytes of the previous call.
    Verdict check(std::string_view end_of_file);
    /// A sentence that says why the file was refused.
    [[nodiscard]] const std::string& reason() const { return reason_; }

  private:
    enum class Stage : std::uint8_t { footer, forks, leaves, records, accepted, refused };
    struct PendingSubtree {
        Subtree subtree;
        std::size_t depth = 0;
    };

    // These functions return false if they need more bytes, or have reached a verdict.
    bool check_next();
    bool check_footer();
    bool check_next_subtree();
    bool check_fork(const PendingSubtree& next);
    bool check_group(const PendingSubtree& next);
    bool check_next_page();
    bool check_records(std::uint64_t offset, std::string_view first_name);
    bool refuse(std::string_view why);

    void begin_trees(Stage stage);
    [[nodiscard]] bool has_leaf_for(const StoredRecord& record) const;
    [[nodiscard]] bool has_arrived(std::uint64_t offset) const;
    [[nodiscard]] std::string_view bytes_from(std::uint64_t offset) const;
    [[nodiscard]] std::string_view leaves_of(const Subtree& group) const;

    ExpectedBase expected_;
    std::uint64_t file_bytes_;
    std::string_view arrived_;  // valid only during `check`
    Stage stage_ = Stage::footer;
    BaseFooter footer_;
    BaseFooter unchecked_;                 // the sizes that remain in this stage
    std::vector<PendingSubtree> pending_;  // their hashes are proven; the last one is next
    std::string lowest_name_;              // of the checked records
    std::string reason_;
};

}  // namespace ledger
