// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <optional>
#include <string>

#include "log/logger.hpp"
#include "private_data/exchange.hpp"
#include "store/erasable_log.hpp"

namespace node {

/// Returns when the last backup has begun.  Its mark lacks that time if a restore has written it.
std::optional<base::Time> read_backup_time(const std::string& home);

/// The file `private.log`, with one JWE for each private value, deposit and reader token.
class PrivateFile {
  public:
    /// Gives the content to the exchange.  Throws StartupError if the file was written with another
    /// key, and std::system_error.
    PrivateFile(const std::string& home, std::shared_ptr<const jose::DataKeys> keys,
                jose::RandomBytes random_bytes, private_data::Exchange& exchange,
                logging::Logger& log);

    /// Returns when the changes are on the disk.
    void write(private_data::Writes writes);

  private:
    std::shared_ptr<const jose::DataKeys> keys_;
    jose::RandomBytes random_bytes_;
    std::unique_ptr<store::ErasableLog> file_;
};

}  // namespace node
