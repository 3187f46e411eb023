// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <deque>
#include <mutex>

#include "api/vouchers/voucher_info.hpp"
#include "log/logger.hpp"
#include "node/vouching/outsider.hpp"
#include "node/vouching/voucher_settings.hpp"
#include "os/worker.hpp"
#include "store/system_disk.hpp"
#include "swarm/service_channel.hpp"
#include "vouchers/voucher_exchange.hpp"

namespace node {

/// Gets vouchers from outsiders and members, and keeps them.  Each outsider has a thread, so a slow
/// one delays nothing else, and one more thread talks to the members.
class VoucherService {
  public:
    /// Any thread must be able to call `tip` until this object is destroyed.
    VoucherService(const VoucherSettings& settings, const std::string& home, CurrentTip tip,
                   swarm::ServiceChannel& channel, const logging::Logger& log);
    ~VoucherService();

    /// Does not wait for the disk.  The result stays usable after this object is destroyed.
    [[nodiscard]] std::shared_ptr<const api::VoucherInfo> info() const;

  private:
    struct LockedFile {
        explicit LockedFile(const std::string& home) : disk{home} {}
        std::mutex mutex;
        store::SystemDisk disk;
        vouchers::VoucherFile file{disk};
    };
    struct Connection {
        vouchers::VoucherExchange exchange;
        std::size_t offered = 0;
        std::chrono::steady_clock::time_point next_offer = {};
    };

    /// Only the thread of this outsider uses it.
    struct Asked {
        Outsider outsider;
        std::size_t index = 0;
        std::optional<vouchers::Voucher> last = {};
        std::int64_t pause_seconds = 0;  // doubles with each failure
    };

    os::Worker::Pause ask(Asked& asked, const std::stop_token& stop);
    vouchers::Voucher obtain(const Outsider& outsider, const std::optional<vouchers::Voucher>& last,
                             const std::stop_token& stop);
    [[nodiscard]] bool is_due(const std::optional<vouchers::Voucher>& last) const;
    void report(std::size_t index, const std::optional<vouchers::Voucher>& last,
                const std::string& problem);
    os::Worker::Pause talk_to_members();

    const std::int64_t interval_seconds_;
    const CurrentTip tip_;
    swarm::ServiceChannel& channel_;
    const logging::Logger& log_;
    const std::shared_ptr<LockedFile> stored_;
    mutable std::mutex mutex_;  // for the next member
    std::vector<api::OutsiderInfo> outsiders_;
    std::map<wire::PeerId, Connection> connections_;  // only the thread of `exchange_` uses them
    os::Worker exchange_;
    std::deque<os::Worker> askers_;
};

}  // namespace node
