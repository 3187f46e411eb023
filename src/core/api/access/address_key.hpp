// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace api {

/// Clients with the same key share their limits.  It is the first four groups of an IPv6 address,
/// or the whole IPv4 address.  If `::` stands for some of the four groups, the key is the text
/// before it.
inline std::string address_key(const std::string& client) {
    std::size_t end = 0;
    for (int groups = 0; groups < 4; ++groups) {
        end = client.find(':', end);
        if (end == std::string::npos) return client;
        if (client.compare(end, 2, "::") == 0) return client.substr(0, end);
        ++end;
    }
    return client.substr(0, end - 1);
}

}  // namespace api
