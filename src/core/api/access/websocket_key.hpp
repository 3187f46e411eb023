// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "base/base64.hpp"
#include "base/hash.hpp"

namespace api {

/// Returns the header Sec-WebSocket-Accept for this Sec-WebSocket-Key (RFC 6455 section 4.2.2).
inline std::string accept_websocket_key(std::string_view key) {
    return base::base64(
        base::view(base::sha1(std::string{key} + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11")));
}

}  // namespace api
