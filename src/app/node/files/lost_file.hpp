// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/event.hpp"
#include "store/data_dir.hpp"

namespace node {

/// The file `lost.txt`: the lost transactions that were in a reverted block, and that nobody has
/// sent again.  Their senders have seen them in a block, so the node must still report them after a
/// crash.  A start does not read old branches.  Each line has a height, a space and a token.
/// Lines of JSON with the results that a reorganisation has changed follow them.  The last
/// line lists in `needs_check` the ids of all dropped transactions that need one.
class LostFile {
  public:
    explicit LostFile(const store::DataDir& dir) : dir_{dir} {}

    void load(const std::function<void(engine::Event)>& restore);
    /// Returns true if the loaded file says that of this transaction.
    [[nodiscard]] bool needs_check(const std::string& token) const;
    /// Writes the file if its content changes.  Does nothing until `load` has returned.  On a full
    /// disk, the file stays as it is, and the next call tries again.
    void update(const engine::View& view);

  private:
    const store::DataDir& dir_;
    bool is_loaded_ = false;
    std::string text_;                              // of the file
    std::shared_ptr<const engine::LostList> list_;  // from which it was made
    std::shared_ptr<const engine::ChangedList> changed_;
    std::vector<std::string> unchecked_ids_;  // at the start
};

}  // namespace node
