// SPDX-License-Identifier: Apache-2.0
#include "client/clock.hpp"

#include <algorithm>
#include <cstdint>
#include <ctime>
#include <thread>

namespace client {

namespace {

class MachineClock final : public Clock {
  public:
    [[nodiscard]] base::Time now() const override { return client::now(); }
    [[nodiscard]] Instant steady_now() const override { return std::chrono::steady_clock::now(); }
    void sleep_for(Duration duration) override { std::this_thread::sleep_for(duration); }
};

}  // namespace

Clock& machine_clock() {
    static MachineClock clock;
    return clock;
}

// std::time() would show the previous second for up to 10 ms.
base::Time now() {
    return {std::chrono::system_clock::to_time_t(std::chrono::system_clock::now())};
}

lang::UtcOffset find_utc_offset(base::Time time) {
    const std::time_t seconds = time.seconds;
    std::tm local{};
    const auto minutes = ::localtime_r(&seconds, &local) != nullptr ? local.tm_gmtoff / 60 : 0;
    return {std::clamp(minutes, -lang::kUtcOffsetMinutesMax, lang::kUtcOffsetMinutesMax)};
}

}  // namespace client
