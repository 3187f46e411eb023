// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <condition_variable>
#include <mutex>
#include <thread>

#include "api/vouchers/voucher_info.hpp"
#include "log/logger.hpp"
#include "node/vouching/outsider.hpp"
#include "node/vouching/voucher_settings.hpp"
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

    void follow(const Outsider& outsider, std::size_t index, const std::stop_token& stop);
    vouchers::Voucher obtain(const Outsider& outsider, const std::optional<vouchers::Voucher>& last,
                             const std::stop_token& stop);
    [[nodiscard]] bool is_due(const std::optional<vouchers::Voucher>& last) const;
    void report(std::size_t index, const std::optional<vouchers::Voucher>& last,
                const std::string& problem);
    void talk_to_members(std::map<wire::PeerId, Connection>& connections);
    void run_exchange(const std::stop_token& stop);

    const std::int64_t interval_seconds_;
    const CurrentTip tip_;
    swarm::ServiceChannel& channel_;
    const logging::Logger& log_;
    const std::shared_ptr<LockedFile> stored_;
    mutable std::mutex mutex_;  // for the next two members
    std::vector<api::OutsiderInfo> outsiders_;
    bool has_messages_ = false;
    std::condition_variable_any wake_;
    std::vector<std::jthread> threads_;
};

}  // namespace node
