// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

namespace client {

/// If the file is a certificate, as a token or in a picture, returns a message that says where to
/// check it.  Otherwise returns an empty text.  It verifies nothing.
std::string explain_certificate_file(const std::string& name, std::string_view bytes);

}  // namespace client
