// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace node {

/// The file `second_copy` in the data directory.  While it exists, the node does not mine or vote.
/// The node writes it when a peer proves the node's own wallet, and `jotchain resume` deletes it.
/// All functions throw std::system_error.
class SecondCopyFile {
  public:
    explicit SecondCopyFile(const std::string& home) : path_{home + "/second_copy"} {}

    [[nodiscard]] bool exists() const;
    /// Returns the address of the other node, or an empty text if the file is missing or damaged.
    [[nodiscard]] std::string read_address() const;
    void write(const std::string& address) const;
    void remove() const;

  private:
    std::string path_;
};

}  // namespace node
