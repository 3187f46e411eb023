// SPDX-License-Identifier: Apache-2.0
#include "store/erasable_log.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <vector>

#include "store/data_dir.hpp"

namespace store {

namespace {

constexpr std::size_t kErasableBytesMax = std::size_t{1} << 36U;
constexpr std::size_t kKeyDigits = 2 * sizeof(base::Hash);

}  // namespace

ErasableLog::ErasableLog(std::string path, const Reader& read) : path_{std::move(path)} {
    const auto content = read_file(path_, kErasableBytesMax);
    if (!content) {
        write_file(path_, "", 0600);
        return;
    }
    const std::string_view text{*content};
    size_ = text.size();
    for (std::size_t at = 0, end = 0; (end = text.find('\n', at)) != text.npos; at = end + 1) {
        const auto line = text.substr(at, end - at);
        if (line.starts_with(' ') || line.ends_with(' ')) continue;  // deleted, at least in part
        const auto key = base::hash_from_hex(line.substr(0, kKeyDigits));
        if (key && line.size() > kKeyDigits && read(*key, line.substr(kKeyDigits + 1)))
            lines_[*key] = {at, line.size()};
        else
            ++damaged_lines_;
    }
}

ErasableLog::~ErasableLog() {
    if (file_ >= 0) ::close(file_);
}

void ErasableLog::compact() {
    std::size_t needed = 0;
    for (const auto& [key, line] : lines_) needed += line.length + 1;
    if (needed < size_) {
        const auto old = read_file(path_, kErasableBytesMax).value_or("");
        std::string text;
        for (auto& [key, line] : lines_)
            text.append(old, std::exchange(line.offset, text.size()), line.length + 1);
        write_file(path_, text, 0600);
        size_ = needed;
    }
    file_ = ::open(path_.c_str(), O_WRONLY | O_CLOEXEC);
    if (file_ < 0) throw_errno(path_);
    sync();  // A killed process may have left lines unsynced, which now count as saved.
}

void ErasableLog::write(std::span<const Change> changes) {
    std::string added;
    std::vector<Line> obsolete;
    std::map<base::Hash, Line> new_lines;
    for (const auto& [key, text] : changes) {
        if (const auto old = lines_.find(key); old != lines_.end()) obsolete.push_back(old->second);
        if (const auto old = new_lines.extract(key)) obsolete.push_back(old.mapped());
        if (!text) continue;
        new_lines[key] = {size_ + added.size(), kKeyDigits + 1 + text->size()};
        added += base::hex(key) + ' ' + *text + '\n';
    }
    // A new text must be on the disk before the old one is overwritten.
    write_at(size_, added);
    if (!added.empty()) sync();
    for (const auto& line : obsolete) write_at(line.offset, std::string(line.length, ' '));
    if (!obsolete.empty()) sync();
    size_ += added.size();
    for (const auto& change : changes) lines_.erase(change.first);
    lines_.merge(new_lines);
}

void ErasableLog::write_at(std::size_t offset, std::string_view text) const {
    while (!text.empty()) {
        const auto count = ::pwrite(file_, text.data(), text.size(), static_cast<off_t>(offset));
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) throw_errno(path_);
        text.remove_prefix(static_cast<std::size_t>(count));
        offset += static_cast<std::size_t>(count);
    }
}

void ErasableLog::sync() const {
    if (::fdatasync(file_) != 0) throw_errno(path_);
}

}  // namespace store
