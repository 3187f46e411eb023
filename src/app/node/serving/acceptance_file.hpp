// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "base/json.hpp"
#include "engine/view.hpp"
#include "log/logger.hpp"
#include "private_data/acceptances.hpp"

namespace node {

/// Keeps the file `acceptances.json`.  It reads the file at its first use, and takes a damaged one
/// for an empty one.
class AcceptanceFile final : public private_data::Acceptances {
  public:
    AcceptanceFile(const std::string& home, const logging::Logger& log);

    [[nodiscard]] std::optional<private_data::Acceptance> find(
        const std::string& contract) const override;
    [[nodiscard]] std::int64_t count_changes() const override { return changes_; }
    [[nodiscard]] bool save(const std::string& contract,
                            const private_data::Acceptance& acceptance) override;
    [[nodiscard]] bool replace(const std::string& contract,
                               const private_data::Acceptance& expected,
                               const private_data::Acceptance& acceptance) override;

  private:
    // These three need the lock.
    const base::Json& load() const;
    std::optional<private_data::Acceptance> read(const std::string& contract) const;
    bool write(const std::string& contract, const private_data::Acceptance& acceptance);

    void warn(const std::string& problem) const;

    const std::string path_;
    const logging::Logger& log_;
    std::atomic<std::int64_t> changes_ = 0;
    mutable std::mutex mutex_;
    mutable base::Json decisions_;  // by contract; null until the file is read
};

/// Returns a copy of the engine's view for the API.
std::shared_ptr<const engine::View> add_acceptances(engine::View view,
                                                    std::shared_ptr<AcceptanceFile> file);

}  // namespace node
