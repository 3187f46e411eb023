// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "api/records/queries.hpp"
#include "engine/view.hpp"
#include "log/logger.hpp"
#include "own_views/saved_view.hpp"

namespace own_views {

/// The views of all people.  Any thread may call it.  A change is on the disk when it returns, or
/// throws std::system_error.  Requires: `node` shows private values.
class ViewStore {
  public:
    ViewStore(std::string path, const logging::Logger& log) : path_{std::move(path)}, log_{log} {}

    SavedViews list(const base::WalletId& owner, const engine::View& node);
    /// Replaces the owner's view with the same id.  Returns a sentence if a limit prevents it.
    std::optional<std::string> save(SavedView view, api::Queries& queries,
                                    const engine::View& node);
    void remove(const base::WalletId& owner, const std::string& id, const engine::View& node);

    bool awaits_erasures(const engine::View& node);
    void apply_erasures(api::Queries& queries, const engine::View& node,
                        const std::optional<base::WalletId>& asker = {});

    void warn(const std::string& problem) const;

  private:
    const SavedViews& load(const engine::View& node);
    void replace(SavedViews views, const engine::View& node);

    const std::string path_;
    const logging::Logger& log_;
    std::mutex mutex_;
    std::optional<SavedViews> views_;  // as the file has them; the key is not known at the start
};

}  // namespace own_views
