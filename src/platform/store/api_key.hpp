// SPDX-License-Identifier: Apache-2.0
// The file `api.key`, with which the operator of a node proves access to its data directory.
//
// When a node has ended, another user of the machine can listen on the port in `api.url` and wait
// for the key.  Two measures prevent that attack:
// - The file exists only while the node listens, or after a crash.  Commands use it only while the
//   data directory is locked.
// - Each start creates a new key, so the key of a node that has ended is useless.
#pragma once
#include <optional>
#include <string>

namespace store {

class ApiKey {
  public:
    /// Removes the file of an earlier start.  Requires: `home` is locked.
    ApiKey(const std::string& home, const std::string& random_bytes);

    [[nodiscard]] const std::string& text() const { return text_; }
    /// Requires: the node listens, and has written `api.url`.
    void write_file() const;
    void remove_file() const;

  private:
    std::string path_;
    std::string text_;
};

/// Returns the key if the node of this data directory is running and has exactly this origin.
std::optional<std::string> find_api_key(const std::string& home, const std::string& origin);

}  // namespace store
