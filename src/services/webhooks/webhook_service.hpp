// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>

#include "os/worker.hpp"
#include "webhooks/delivery.hpp"

namespace webhooks {

/// Runs a Delivery for each webhook of a data directory.  It reads their files once per second, so
/// that the commands need no endpoint, and nobody but the operator can set an address.
class WebhookService {
  public:
    WebhookService(const std::string& home, chain::ValidBlockPtr tip, const logging::Logger& log);
    ~WebhookService();

    // These functions wait neither for the disk nor for a receiver.
    void follow(chain::ValidBlockPtr tip);
    [[nodiscard]] std::vector<api::WebhookInfo> info() const;

  private:
    /// A webhook without a delivery is paused, or has a problem with its files.
    struct Entry {
        std::unique_ptr<Delivery> delivery;
        std::string problem = {};
        bool is_paused = false;
        base::Height height = {};  // of a paused one
    };

    os::Worker::Pause read_files();
    void update(const std::string& name);
    void replace(const std::string& name, std::optional<Entry> entry);

    const WebhookFiles files_;
    FollowedChain chain_;
    const logging::Logger& log_;
    mutable std::mutex mutex_;  // only the thread changes `entries_`, and reads it without a lock
    std::map<std::string, Entry> entries_;
    os::Worker worker_;
};

}  // namespace webhooks
