// SPDX-License-Identifier: Apache-2.0
// A place that is a directory of this machine, such as a mounted disk or share.
#pragma once
#include <string>

namespace backup {

/// Throws RefusedError if the directory, or its nearest parent that exists, is on the disk of the
/// data directory.  That includes other partitions and volumes of this disk.
void require_other_disk(const std::string& home, const std::string& folder);

/// Throws RefusedError or UsageError if the node cannot use the directory.  Changes nothing.
void check_local_place(const std::string& home, const std::string& folder);
/// Checks and creates the directory.  If root calls this, the owner of the data directory gets it.
/// So only the operator may have named it, and never a file of the node.
void prepare_local_place(const std::string& home, const std::string& folder);

}  // namespace backup
