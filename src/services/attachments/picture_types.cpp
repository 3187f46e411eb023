// SPDX-License-Identifier: Apache-2.0
#include "attachments/picture_types.hpp"

namespace attachments {

std::string_view recognise_picture(std::string_view beginning) {
    if (beginning.size() < kPictureSignatureBytes) return {};
    if (beginning.starts_with("\x89PNG\r\n\x1a\n") && beginning.substr(12, 4) == "IHDR")
        return "image/png";
    if (beginning.starts_with("\xff\xd8\xff")) return "image/jpeg";
    if (beginning.starts_with("RIFF") && beginning.substr(8, 7) == "WEBPVP8") return "image/webp";
    return {};
}

}  // namespace attachments
