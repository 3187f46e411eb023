// SPDX-License-Identifier: Apache-2.0
#include "tables/table_call.hpp"

#include <cstddef>

#include "base/base64url.hpp"

namespace tables {

void TableCall::stream_file(std::string_view bytes) const {
    constexpr std::size_t kPieceBytes = 192 << 10;
    for (std::size_t offset = 0; offset < bytes.size(); offset += kPieceBytes)
        stream(R"({"bytes":")" + base::base64url(bytes.substr(offset, kPieceBytes)) + "\"}\n");
}

}  // namespace tables
