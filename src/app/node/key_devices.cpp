// SPDX-License-Identifier: Apache-2.0
#include "node/key_devices.hpp"

#include <algorithm>
#include <chrono>
#include <future>
#include <optional>
#include <utility>

#include "jose/device_signer.hpp"

namespace node {

class KeyDevices::Device final : public jose::Signer {
  public:
    Device(std::shared_ptr<jose::Signer> signer, const logging::Logger& log)
        : signer_{std::move(signer)}, log_{log} {}

    [[nodiscard]] const jose::PublicKey& key() const override { return signer_->key(); }
    [[nodiscard]] bool is_failing() const { return !failure_.empty(); }

    std::string sign(std::string_view text) override {
        if (!is_failing() && call_.valid()) finish_call(started_ + kTimeout);
        if (is_failing()) throw SigningError{failure_};
        start_call(text);
        auto signature = finish_call(started_ + kTimeout);
        if (!signature) throw SigningError{failure_};
        return std::move(*signature);
    }

    void poll() {
        if (call_.valid())
            finish_call(Clock::now());
        else if (Clock::now() >= started_ + (is_failing() ? kRetryInterval : kTestInterval))
            start_call("test");  // without a dot, this cannot be the signing input of a token
    }

  private:
    using Clock = std::chrono::steady_clock;
    static constexpr std::chrono::seconds kTimeout{5};
    static constexpr std::chrono::seconds kRetryInterval{2};
    static constexpr std::chrono::seconds kTestInterval{60};

    void start_call(std::string_view text) {
        started_ = Clock::now();
        call_ = std::async(std::launch::async,
                           [this, copy = std::string{text}] { return signer_->sign(copy); });
    }

    /// Returns nullopt if the call has failed, or has not ended by this time.
    std::optional<std::string> finish_call(Clock::time_point until) {
        if (call_.wait_until(until) != std::future_status::ready) {
            if (!is_failing() && until >= started_ + kTimeout)
                report_failure("The HSM has not answered for 5 s. Check the connection to it.");
            return std::nullopt;
        }
        try {
            auto signature = call_.get();
            if (is_failing()) log_.write("hsm_recovered", "The HSM signs again.");
            failure_.clear();
            return signature;
        } catch (const std::runtime_error& error) {
            report_failure(error.what());
            return std::nullopt;
        }
    }

    void report_failure(const std::string& reason) {
        if (std::exchange(failure_, reason) == reason) return;
        log_.write("hsm_failed", "This node cannot sign, but still serves reads. " + reason,
                   base::Json::object({{"key", base::text(key().id())}}), logging::Level::error);
    }

    std::shared_ptr<jose::Signer> signer_;
    const logging::Logger& log_;
    std::string failure_;
    Clock::time_point started_;      // of the last call
    std::future<std::string> call_;  // its destructor waits for the thread that uses `signer_`
};

std::shared_ptr<jose::Signer> KeyDevices::watch(std::shared_ptr<jose::Signer> key) {
    if (dynamic_cast<jose::DeviceSigner*>(key.get()) == nullptr) return key;
    auto device = std::make_shared<Device>(std::move(key), log_);
    devices_.push_back(device.get());
    return device;
}

std::string KeyDevices::sign_vote(jose::Signer& key, const std::string& payload) {
    unsigned_votes_.erase(&key);
    try {
        return jose::sign_token(key, jose::Typ::vote, payload);
    } catch (const SigningError&) {
        unsigned_votes_.emplace(&key, payload);
        return {};
    }
}

std::vector<std::string> KeyDevices::poll() {
    for (auto* const device : devices_) device->poll();
    std::vector<std::string> votes;
    for (const auto& [key, payload] : std::exchange(unsigned_votes_, {}))
        if (auto vote = sign_vote(*key, payload); !vote.empty()) votes.push_back(std::move(vote));
    return votes;
}

bool KeyDevices::is_failing() const { return std::ranges::any_of(devices_, &Device::is_failing); }

}  // namespace node
