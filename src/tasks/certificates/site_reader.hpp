// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <string>

#include "client/node.hpp"
#include "client/records.hpp"
#include "jose/jws.hpp"

namespace certificates {

enum class Values : std::uint8_t { all, only_public };

/// Reads the records that certificates use.  It never continues without their private values.
struct SiteReader {
    client::Node node;
    jose::Signer* wallet = nullptr;  // as for client::RecordReader

    /// Throws RefusedError if the user may not read the values.
    void read(const std::string& collection, const client::RecordSelection& selection,
              const std::function<void(client::ListedRecord)>& visit,
              Values values = Values::all) const;
};

/// Returns whether a private value of a certificate's record has not reached the node.
bool lacks_private_value(const base::Json& certificate);

}  // namespace certificates
