// SPDX-License-Identifier: Apache-2.0
// The steps of a plan that need neither a key nor the terminal.  After a crash, each is either done
// or can be done again.  They throw std::runtime_error.
#pragma once
#include <string>

#include "hosting/plan.hpp"

namespace hosting {

/// Replaces kProgramFolder by a copy of an archive's folder, or of a single program.  Links the
/// program into /usr/local/bin, unless that has one.  Puts the copy into the PATH of this
/// process, because the user of the node may not reach the restic of the original.
void copy_program(const std::string& source);

/// A new file is readable for all users, and an old one keeps its mode and its owner.
void write_system_file(const std::string& path, const std::string& text);

/// Installs the settings of a restored machine, unless this one has settings of its own.
void install_restored_settings(const std::string& text);

/// Returns when Caddy offers a certificate.  After `seconds`, the error says what to check.
void wait_for_certificate(const std::string& domain, const Plan& plan, int seconds);

/// Makes a backup with the user, the variables and the limits of the timer's unit.
void back_up_through_unit();

}  // namespace hosting
