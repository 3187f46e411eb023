// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <sys/types.h>

#include <string>
#include <vector>

#include "os/file.hpp"

namespace client {

// Operators run commands as root in the data directory of the service.  An attacker who controls
// the node can put symbolic links there, and root must not follow them to other files.

/// If root runs the command for the data directory of another user, the process permanently becomes
/// this user.  Returns the path under which it can still reach the directory.
std::string become_owner_of(const std::string& home);

/// Does the same for the effective user, and only during its lifetime.  It changes the working
/// directory, so no other thread may use files meanwhile.
class ActingAsOwner {
  public:
    explicit ActingAsOwner(std::string home);
    ~ActingAsOwner();
    ActingAsOwner(const ActingAsOwner&) = delete;
    ActingAsOwner& operator=(const ActingAsOwner&) = delete;

    [[nodiscard]] const std::string& home() const { return home_; }

  private:
    std::string home_;
    os::File earlier_folder_;  // not open if nothing has changed
    gid_t earlier_group_ = 0;
    std::vector<gid_t> earlier_groups_;
};

/// Throws RefusedError if root has opened a file that lies outside the data directory of another
/// user, and does not belong to this user.  `path` is for the message.
void refuse_foreign_file(const std::string& home, int descriptor, const std::string& path);

}  // namespace client
