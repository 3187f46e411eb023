// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string_view>

namespace attachments {

inline constexpr std::size_t kPictureSignatureBytes = 16;

/// Returns the media type of a file that begins like PNG, JPEG or WebP, and otherwise an empty
/// text. No browser runs a script in these formats.
std::string_view recognise_picture(std::string_view beginning);

}  // namespace attachments
