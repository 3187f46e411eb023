// SPDX-License-Identifier: Apache-2.0
#include "private_data/erasable_log.hpp"

#include <utility>

namespace private_data {

ErasableLog::ErasableLog(disk::Disk& disk, const std::string& path) : file_{disk.open(path)} {
    if (file_ == nullptr) file_ = disk.create(path);
    // A killed process may have left lines or the name unsynced, which now count as saved.
    file_->sync();
    disk.sync_folder(disk::folder_of(path));
    written_ = file_->size();
}

std::string ErasableLog::read(const Line& line) const {
    if (line.offset < written_) return file_->read_at(line.offset, line.length);
    return appended_.substr(line.offset - written_, line.length);
}

std::uint64_t ErasableLog::for_each(
    std::uint64_t offset, const std::function<bool(const Line&, std::string_view)>& visit) const {
    constexpr std::size_t kPartBytes = 1 << 20;
    for (std::string text;;) {
        const auto part = file_->read_at(offset + text.size(), kPartBytes);
        if (part.empty()) return offset;
        text += part;
        std::size_t at = 0;
        for (std::size_t end = 0; (end = text.find('\n', at)) != text.npos; at = end + 1)
            if (!visit({offset + at, end - at}, std::string_view{text}.substr(at, end - at)))
                return offset + end + 1;
        text.erase(0, at);
        offset += at;
    }
}

void ErasableLog::truncate(std::uint64_t size) {
    if (std::exchange(written_, size) == size) return;
    file_->truncate(size);
    file_->sync();
}

Line ErasableLog::append(std::string_view text) {
    const Line line{size(), text.size()};
    appended_.append(text).push_back('\n');
    return line;
}

void ErasableLog::write() {
    // A new text must be on the disk before the one that it replaces is overwritten.
    if (!appended_.empty()) {
        file_->append(appended_);
        written_ += std::exchange(appended_, {}).size();
        file_->sync();
    }
    if (erased_.empty()) return;
    for (const auto& line : erased_) file_->overwrite(line.offset, std::string(line.length, ' '));
    file_->sync();
    erased_ = {};
}

}  // namespace private_data
