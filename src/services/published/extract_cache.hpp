// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "published/extract.hpp"

namespace published {

/// Returns a text that changes whenever the extract can.
std::string describe_inputs(const Publication& publication, const engine::View& node);

/// Keeps extracts in memory until the node has another block, other private values or another day.
/// Any thread may call the functions.
class ExtractCache {
  public:
    /// `asked` is the height of the tip when the request arrived.  The result is at least that new.
    /// Requests that have waited for one extract share it, even if further blocks have arrived.
    std::shared_ptr<const ExtractOrError> find_or_make(const Publication& publication,
                                                       base::Height asked, api::Queries& queries,
                                                       const engine::View& node);
    /// Removes the extracts that may have an erased value.
    void drop_outdated(const engine::View& node);

  private:
    struct Entry {
        Publication publication;
        std::string inputs;  // empty if the read model was behind the node
        base::Height height;
        std::shared_ptr<const ExtractOrError> extract;
    };

    std::mutex mutex_;
    std::map<std::string, Entry> entries_;  // by the path of the view
};

}  // namespace published
