// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "http/http_server.hpp"

namespace node {

/// Responds with a file, or with the part of it that the header Range asks for (RFC 9110 section
/// 14).  Ignores that header if it is malformed or has several ranges.  The file is read while the
/// response is sent.  If it is replaced meanwhile, the client still gets the old content.
http::Reply reply_with_file(const std::string& path, std::string_view range);

}  // namespace node
