// SPDX-License-Identifier: Apache-2.0
// Reads the ZIP archives of other programs from memory, with libzip.
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

struct zip;

namespace sheets {

inline constexpr std::uint64_t kUnpackedBytesMax = 512 << 20;
inline constexpr std::size_t kZipEntriesMax = 10'000;

/// All methods throw `Refusal`.  The case of a name does not matter.
class ZipReader {
  public:
    /// `bytes` must outlive the reader.
    explicit ZipReader(std::string_view bytes);
    [[nodiscard]] bool contains(const std::string& name) const;
    /// Passes the content to `consume` in pieces, until that returns false.  All calls together
    /// unpack at most `kUnpackedBytesMax`.
    void read(const std::string& name, const std::function<bool(std::string_view)>& consume);

  private:
    std::unique_ptr<zip, void (*)(zip*)> archive_;
    std::uint64_t unpacked_bytes_ = 0;
};

/// `files` has names and contents.
std::string write_zip(const std::vector<std::pair<std::string, std::string>>& files);

}  // namespace sheets
