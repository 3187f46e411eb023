// SPDX-License-Identifier: Apache-2.0
// Runs systemctl and journalctl.
#pragma once
#include <string>
#include <vector>

namespace hosting {

/// Returns the lines of its output.  Throws std::runtime_error.
std::vector<std::string> systemctl(const std::vector<std::string>& arguments);

/// Returns 0 unless systemd has started this machine.
int read_systemd_version();

struct UnitState {
    bool is_active = false;  // also while it starts
    bool is_enabled = false;
};
UnitState read_unit_state(const std::string& unit);

/// Enables a unit, and starts it again.  Throws std::runtime_error with the end of its log.
void enable_and_restart(const std::string& unit);

/// Returns when a unit of the type oneshot has ended.  Throws like `enable_and_restart`.
void run_unit(const std::string& unit);

/// Returns the last lines that a unit has logged, or none if the journal cannot be read.
std::vector<std::string> read_journal(const std::string& unit, int lines);

}  // namespace hosting
