// SPDX-License-Identifier: Apache-2.0
// Reads and writes the plainest form of a ZIP file, piece by piece.
//
// ZIP allows several readings of one file: a comment can hold a second directory, a gap a second
// part, and an extra field a second name.  So a checked file could show something else to the user
// who opens it.  libzip accepts all of these, and this reader none.  Nor can libzip write a part
// while its content is being computed.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "archive/bytes.hpp"
#include "archive/deflate.hpp"

namespace archive {

inline constexpr std::size_t kPartsMax = 60'000;
inline constexpr std::uint64_t kZipBytesMax = std::uint64_t{2} << 30;

enum class Packing : std::uint8_t { stored = 0, deflated = 8 };

struct Part {
    std::string name;
    Packing packing = Packing::stored;
    std::uint64_t offset = 0;  // of its packed bytes
    std::uint64_t packed_size = 0;
    std::uint64_t size = 0;
    std::uint32_t crc = 0;
};

bool begins_like_zip(std::string_view bytes);

/// Returns the parts in the order of their bytes.  Their names are distinct and visible ASCII.
/// Throws `Error`.
std::vector<Part> read_directory(const Input& zip);

/// Unpacks a part.  Both arguments must outlive it.
class PartReader {
  public:
    PartReader(const Input& zip, const Part& part);
    /// Returns the next piece, or an empty one at the end.  Throws `Error` as soon as the part
    /// exceeds its size, and at the end unless it has its size and its checksum.
    std::string read();

  private:
    std::string read_packed();
    std::string unpack();

    const Input& zip_;
    const Part& part_;
    std::optional<Inflater> inflater_;
    std::string packed_;
    std::size_t used_ = 0;  // of `packed_`
    std::uint64_t packed_size_ = 0;
    std::uint64_t size_ = 0;
    std::uint32_t crc_ = 0;
};

/// The caller must have checked the size.
std::string read_part(const Input& zip, const Part& part);

/// The content of a part that is itself an archive.  If it is deflated, each step backwards unpacks
/// it again from its beginning.  Both arguments must outlive it.
class PartInput : public Input {
  public:
    PartInput(const Input& zip, const Part& part) : zip_{zip}, part_{part} {}
    [[nodiscard]] std::uint64_t size() const override { return part_.size; }
    [[nodiscard]] std::string read(std::uint64_t offset, std::size_t count) const override;

  private:
    const Input& zip_;
    const Part& part_;
    mutable std::optional<PartReader> reader_;
    mutable std::string piece_;
    mutable std::uint64_t piece_offset_ = 0;
};

/// Appends an archive to the output.  Equal parts give equal bytes.  Throws `Error` at the limits
/// above, and for a part of 4 GiB.
class ZipWriter {
  public:
    /// With a higher limit than the default, only a PartReader can read the output.
    explicit ZipWriter(Output& output, std::uint64_t bytes_max = kZipBytesMax)
        : output_{output}, bytes_max_{bytes_max}, start_{output.size()} {}

    /// A stored part gets all that is appended to the output, also by another ZipWriter.
    void begin_part(std::string name, Packing packing);
    void write(std::string_view bytes);
    /// The result can be read from the output at once.
    Part end_part();
    Part add_part(std::string name, std::string_view content);
    void finish();

  private:
    void append(std::string_view bytes);
    void pack_pending(bool is_last);

    Output& output_;
    std::uint64_t bytes_max_;
    std::uint64_t start_;
    std::string directory_;
    std::size_t count_ = 0;
    Part part_;
    std::optional<Deflater> deflater_;
    std::string pending_;  // for the deflater
};

}  // namespace archive
