// SPDX-License-Identifier: Apache-2.0
#include "node/files/clock_jump_file.hpp"

#include <filesystem>
#include <fstream>
#include <utility>

#include "base/no_space.hpp"
#include "base/time_text.hpp"
#include "os/whole_file.hpp"

namespace node {

std::optional<base::Time> ClockJumpFile::read_held_time(base::Time clock) const {
    base::Time held;
    base::Time shown;
    if (!(std::ifstream{path_} >> held.seconds >> shown.seconds)) return std::nullopt;
    return clock.seconds + engine::kJumpSecondsMax < shown.seconds ? std::nullopt
                                                                   : std::optional{held};
}

bool ClockJumpFile::update(const engine::ClockGuard& guard, base::Time now) {
    if (guard.jump() == 0) {
        std::filesystem::remove(path_);
        if (std::exchange(is_written_, false))
            log_.write("clock_accepted", "The node relies on its clock again.");
        return false;
    }
    if (is_written_) return !std::filesystem::exists(path_);
    const base::Time clock{now.seconds + guard.jump()};
    const auto text = guard.is_starting() ? ""
                                          : std::to_string(now.seconds) + ' ' +
                                                std::to_string(clock.seconds) + '\n';
    is_written_ = base::write_if_space([&] { os::write_file(path_, text, 0600); });
    if (!is_written_) return false;
    const auto cause = guard.is_starting()
                           ? "The last block is " + base::duration_text(guard.jump()) + " old."
                           : "The clock has jumped to " + base::utc_text(clock) + '.';
    log_.write("clock_jump",
               cause + " The node neither mines nor votes until a newer block, another member or "
                       "`jotchain resume` confirms the time, or the clock is set back.",
               base::Json::object(),
               guard.is_starting() ? logging::Level::info : logging::Level::warning);
    return false;
}

}  // namespace node
