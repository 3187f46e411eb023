// SPDX-License-Identifier: Apache-2.0
// A form with files is in memory until its entry is on the disk.  This limits that memory.  A form
// without files needs no slot, so slow senders of files cannot block it.
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace published {

/// Any thread may call it.  It must be in a std::shared_ptr, which each slot keeps alive.
class UploadSlots : public std::enable_shared_from_this<UploadSlots> {
  public:
    static constexpr std::uint64_t kBytesMax = 128 << 20;
    static constexpr int kSlotsPerAddress = 2;

    /// The slot ends with the last copy of the result, which is null if there is none.
    std::shared_ptr<void> take(const std::string& address, std::uint64_t bytes);

  private:
    void release(const std::string& key, std::uint64_t bytes);

    std::mutex mutex_;
    std::uint64_t bytes_ = 0;
    std::map<std::string, int> by_address_;
};

}  // namespace published
