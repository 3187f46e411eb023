// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "engine/view.hpp"
#include "published/forms/offered_form.hpp"
#include "published/publication.hpp"

namespace published {

/// What the contracts declare for strangers, whether it is switched on or not.
struct Offers {
    std::vector<Publication> views;
    std::vector<std::shared_ptr<const OfferedForm>> forms;

    /// Returns null if no contract declares it.
    [[nodiscard]] std::shared_ptr<const OfferedForm> find_form(const ViewName& name) const;
};

/// Keeps the offers until a contract changes, so that a request makes none.  Any thread may call
/// it.
class Catalog {
  public:
    std::shared_ptr<const Offers> read(const engine::View& node);

  private:
    std::mutex mutex_;
    base::BlockId tip_;
    std::vector<std::string> contracts_;  // as they are stored after that block
    std::shared_ptr<const Offers> offers_ = std::make_shared<const Offers>();
};

}  // namespace published
