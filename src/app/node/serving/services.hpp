// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "api/status/node_info.hpp"
#include "base/latest.hpp"
#include "engine/view.hpp"
#include "node/options.hpp"

namespace attachments {
class FileKeeper;
}
namespace inbox {
class Inbox;
}
namespace mail {
class MailService;
}
namespace read_model {
class ReadModel;
}

namespace backup {
class ContinuousBackup;
}

namespace node {

class Network;

/// All that follows the chain beside the loop.  The engine knows nothing of it, and the loop never
/// waits for it.  A new service needs one entry in the constructor.  Only the loop thread may use
/// this class.
class Services {
  public:
    /// `key` is that of the node's wallet.  The other arguments must outlive this object.
    Services(const Options& options, Network& network, std::optional<base::KeyId> key,
             const base::Latest<engine::View>& view, const base::Latest<api::NodeInfo>& node_info,
             const logging::Logger& log);

    void follow(const std::shared_ptr<const engine::View>& view);
    /// Adds what the status shows about each service.
    void describe(api::NodeInfo& info) const;

    /// Call it when the node stops.  It can take some seconds.
    void send_last_changes();

    [[nodiscard]] attachments::FileKeeper* files() const { return files_; }
    [[nodiscard]] inbox::Inbox* entries() const { return entries_; }
    /// Returns null if the node has no read model.
    [[nodiscard]] read_model::ReadModel* lists() const { return lists_; }
    /// Returns null if the node sends no mail.
    [[nodiscard]] mail::MailService* mail() const { return mail_; }

  private:
    /// The two functions own the service.  Neither may block.
    struct Service {
        std::function<void(const std::shared_ptr<const engine::View>&)> follow;
        std::function<void(api::NodeInfo&)> describe;
    };

    std::vector<Service> services_;
    attachments::FileKeeper* files_ = nullptr;
    read_model::ReadModel* lists_ = nullptr;
    backup::ContinuousBackup* backups_ = nullptr;
    inbox::Inbox* entries_ = nullptr;
    mail::MailService* mail_ = nullptr;
};

}  // namespace node
