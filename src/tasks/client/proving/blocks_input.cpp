// SPDX-License-Identifier: Apache-2.0
#include "client/proving/blocks_input.hpp"

#include <sys/mman.h>
#include <unistd.h>
#include <cerrno>
#include <cstring>
#include <system_error>
#include <tuple>

#include "ledger/limits.hpp"
#include "os/file.hpp"
#include "text/saved_text.hpp"

namespace client {

namespace {

/// A file without a name that exists only in memory.
class MemoryFile {
  public:
    MemoryFile() : file_{os::File::adopt(::memfd_create("blocks", MFD_CLOEXEC))} {
        if (!file_.is_open()) os::throw_errno(kProblem);
    }

    void append(std::string_view bytes) {
        size_ += bytes.size();
        os::write_all(file_, bytes, kProblem);
    }
    [[nodiscard]] int descriptor() const { return file_.descriptor(); }
    [[nodiscard]] std::size_t size() const { return size_; }

  private:
    static constexpr const char* kProblem = "Cannot copy the blocks to memory";

    os::File file_;
    std::size_t size_ = 0;
};

bool has_token_form(const std::string& line) {
    constexpr const char* kCharacters =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.";
    return std::strspn(line.c_str(), kCharacters) == line.size() &&
           line.find('.') != line.rfind('.');
}

/// Returns false if the text has a token in each line.  One damaged byte can spoil two lines.  Such
/// a text is not unwrapped either, so that the validation names the rule that it breaks.
bool needs_unwrapping(std::string_view text) {
    int spoiled = 0;
    for (std::string line; !text.empty(); text.remove_prefix(line.size() + 1)) {
        const auto end = text.substr(0, ledger::kEntryBytesMax + 1).find('\n');
        if (end == std::string_view::npos) return true;
        line = text.substr(0, end);
        if (has_token_form(line)) continue;
        if (line.empty() || text::trim_blanks(line) != line || ++spoiled > 2) return true;
    }
    return false;
}

}  // namespace

BlocksInput::BlocksInput(const InputFile& file, const std::string& start) {
    if (const auto size = file.check_size(text::kBlocksLimit)) {
        map(file.descriptor(), *size, file.name());
        while (text_.ends_with("\n\n")) text_.remove_suffix(1);
        if (!needs_unwrapping(text_)) return;
        unmap();
    }
    map_unwrapped_copy(file, start);
}

void BlocksInput::map(int descriptor, std::size_t size, const std::string& name) {
    if (size == 0) return;
    void* const mapping = ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, descriptor, 0);
    if (mapping == MAP_FAILED)
        throw UsageError{name + " has " + text::describe_size(size) +
                         ", which cannot be mapped into memory: " + std::strerror(errno) +
                         ". Raise the limit of `ulimit -v`, or copy the file to a local disk."};
    mapping_ = mapping;
    mapped_bytes_ = size;
    text_ = {static_cast<const char*>(mapping), size};
}

void BlocksInput::unmap() {
    if (mapping_ != nullptr) ::munmap(mapping_, mapped_bytes_);
    mapping_ = nullptr;
    text_ = {};
}

void BlocksInput::map_unwrapped_copy(const InputFile& file, const std::string& start) {
    constexpr std::size_t kPieceBytes = 256 * text::kKiB;
    const auto& limit = text::kCopiedBlocksLimit;
    std::ignore = file.check_size(limit);
    MemoryFile copy;
    text::TokenLines lines;
    std::size_t read = 0;
    for (auto piece = start; !piece.empty(); piece = file.read_piece(kPieceBytes)) {
        read += piece.size();
        if (read > limit.bytes) throw TooLargeError{text::describe_excess(file.name(), limit)};
        copy.append(lines.add(piece));
        if (lines.open_bytes() > 2 * ledger::kEntryBytesMax) break;
    }
    copy.append(lines.add({}));
    map(copy.descriptor(), copy.size(), file.name());
}

}  // namespace client
