// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "wire/magnet.hpp"

namespace client {

/// Reads a magnet link, a file that contains one, a .torrent file, or the HTTP address of one.
/// Adds their trackers to `trackers`.
wire::Magnet read_join_link(const std::string& link, std::vector<std::string>& trackers);

}  // namespace client
