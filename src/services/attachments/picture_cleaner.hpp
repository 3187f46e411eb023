// SPDX-License-Identifier: Apache-2.0
// A photo can say where it was taken, and who owns the camera.  So visitors get only what a browser
// needs to show it: the pixels, the colour profile and the orientation.
//
// All else is overwritten with zeros, and not cut out.  The length is then known in advance, and
// one pass with constant memory is enough.  That includes what follows the picture, such as the
// video of a motion photo, and what follows a part that is malformed.
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace attachments {

/// Reads a PNG, JPEG or WebP file without its metadata.
class PictureCleaner {
  public:
    /// Overwrites the whole string with the next bytes of the file.
    using Read = std::function<void(std::string&)>;

    PictureCleaner(Read read, std::uint64_t bytes);

    /// Is empty if the file is no such picture.
    [[nodiscard]] std::string_view type() const { return type_; }
    /// Like `Read`.  Requires: the file has that many further bytes.
    void read(std::string& out);

  private:
    /// These three begin the next part of their format.
    void begin_segment();
    void begin_png_chunk();
    void begin_riff_chunk();
    void continue_part();

    /// Returns fewer bytes at the end of the file.
    std::string_view peek(std::size_t count);
    /// Writes these bytes in place of as many of the file.
    void replace(std::string_view bytes);
    void keep_orientation(std::uint64_t bytes);
    void blank_rest() { to_blank_ = UINT64_MAX; }

    Read read_;
    std::uint64_t unread_;
    std::string input_;
    std::size_t used_ = 0;  // of `input_`
    std::string output_;
    std::string_view type_;
    // What remains of the present part, in this order.
    std::uint64_t to_copy_ = 0;
    std::uint64_t to_blank_ = 0;
    std::optional<std::uint32_t> crc_;  // of a PNG chunk that is overwritten
    bool is_in_scan_ = false;           // of a JPEG
};

}  // namespace attachments
