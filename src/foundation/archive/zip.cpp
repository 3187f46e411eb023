// SPDX-License-Identifier: Apache-2.0
#include "archive/zip.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace archive {

namespace {

constexpr std::string_view kLocalMark = "PK\3\4";
constexpr std::string_view kDirectoryMark = "PK\1\2";
constexpr std::string_view kEndMark = "PK\5\6";
constexpr std::size_t kSharedBytes = 26;  // of the fields that both headers of a part have
constexpr std::size_t kLocalBytes = 30;
constexpr std::size_t kDirectoryItemBytes = 46;
constexpr std::size_t kEndBytes = 22;
constexpr std::size_t kNameBytesMax = 128;
constexpr std::size_t kPieceBytes = 64 << 10;
constexpr std::uint64_t kPartBytesMax = 0xFFFF'FFFE;  // the next number announces ZIP64
constexpr unsigned kZipVersion = 20;

std::uint64_t read_number(std::string_view bytes, std::size_t offset, std::size_t count) {
    std::uint64_t number = 0;
    while (count > 0) number = number << 8U | static_cast<unsigned char>(bytes[offset + --count]);
    return number;
}

std::string write_number(std::uint64_t number, std::size_t count) {
    std::string bytes;
    for (; count > 0; --count, number >>= 8U) bytes += static_cast<char>(number & 0xFFU);
    return bytes;
}

std::string write_shared_fields(const Part& part) {
    constexpr unsigned kFirstDayOf1980 = 1U << 5U | 1U;
    return write_number(kZipVersion, 4) + write_number(std::to_underlying(part.packing), 4) +
           write_number(kFirstDayOf1980, 2) + write_number(part.crc, 4) +
           write_number(part.packed_size, 4) + write_number(part.size, 4) +
           write_number(part.name.size(), 4);
}

std::string write_end(std::size_t count, std::uint64_t bytes, std::uint64_t offset) {
    return std::string{kEndMark} + write_number(0, 4) + write_number(count, 2) +
           write_number(count, 2) + write_number(bytes, 4) + write_number(offset, 4) +
           write_number(0, 2);
}

[[noreturn]] void refuse_directory() { throw Error{"its directory is damaged"}; }

[[noreturn]] void refuse_part(const Part& part, const std::string& why) {
    throw Error{"its part " + part.name + ' ' + why};
}

/// Removes an item from the beginning of the directory.  Its local header must be at `position`.
Part take_part(std::string_view& directory, std::uint64_t position) {
    constexpr unsigned kHarmlessFlags = 0x806;  // the level of compression, and names in UTF-8
    if (directory.size() < kDirectoryItemBytes || !directory.starts_with(kDirectoryMark))
        refuse_directory();
    const auto field = [item = directory](std::size_t offset, std::size_t count) {
        return read_number(item, offset, count);
    };
    Part part{.name = std::string{directory.substr(kDirectoryItemBytes, field(28, 2))},
              .packing = field(10, 2) == 0 ? Packing::stored : Packing::deflated,
              .offset = position + kLocalBytes + field(28, 2),
              .packed_size = field(20, 4),
              .size = field(24, 4),
              .crc = static_cast<std::uint32_t>(field(16, 4))};
    if (part.name.size() != field(28, 2) || part.name.empty()) refuse_directory();
    if (part.name.size() > kNameBytesMax ||
        std::ranges::any_of(part.name, [](char c) { return c < ' ' || c > '~'; }))
        throw Error{"the name of a part is too long, or is not ASCII"};
    if ((field(8, 2) & 1U) != 0) refuse_part(part, "is encrypted");
    if (field(10, 2) != std::to_underlying(part.packing))
        refuse_part(part, "is neither stored nor deflated");
    if ((field(8, 2) & ~kHarmlessFlags) != 0 || field(30, 6) != 0 || part.size > kPartBytesMax)
        refuse_part(part, "has further fields, so another program has packed it again");
    if (field(42, 4) != position) refuse_part(part, "does not follow the one before");
    if (part.packing == Packing::stored && part.size != part.packed_size)
        refuse_part(part, "has two sizes");
    directory.remove_prefix(kDirectoryItemBytes + part.name.size());
    return part;
}

}  // namespace

bool begins_like_zip(std::string_view bytes) { return bytes.starts_with(kLocalMark); }

std::vector<Part> read_directory(const Input& zip) {
    if (zip.size() > kZipBytesMax) throw Error{"it has more than 2 GiB"};
    const auto end = zip.size() < kEndBytes ? "" : zip.read(zip.size() - kEndBytes, kEndBytes);
    if (!end.starts_with(kEndMark)) throw Error{"it is cut off, or has further bytes at its end"};
    const auto count = read_number(end, 10, 2);
    const auto bytes = read_number(end, 12, 4);
    const auto offset = read_number(end, 16, 4);
    if (count > kPartsMax) throw Error{"it has more than 60,000 parts"};
    if (end != write_end(count, bytes, offset) || offset + bytes + kEndBytes != zip.size() ||
        bytes > count * (kDirectoryItemBytes + kNameBytesMax))
        refuse_directory();
    const auto directory = zip.read(offset, bytes);
    std::vector<Part> parts;
    std::set<std::string> names;
    std::uint64_t position = 0;
    for (std::string_view rest = directory; !rest.empty();) {
        const auto item = rest;
        const auto& part = parts.emplace_back(take_part(rest, position));
        if (!names.insert(part.name).second) refuse_part(part, "occurs twice");
        if (part.offset + part.packed_size > offset) refuse_directory();
        if (zip.read(position, part.offset - position) !=
            std::string{kLocalMark}.append(item.substr(6, kSharedBytes)) + part.name)
            refuse_part(part, "has two different headers");
        position = part.offset + part.packed_size;
    }
    if (parts.size() != count || position != offset) refuse_directory();
    return parts;
}

PartReader::PartReader(const Input& zip, const Part& part) : zip_{zip}, part_{part} {
    if (part.packing == Packing::deflated) inflater_.emplace();
}

std::string PartReader::read() {
    auto piece = inflater_ ? unpack() : read_packed();
    size_ += piece.size();
    crc_ = add_to_crc(crc_, piece);
    if (size_ > part_.size) refuse_part(part_, "is larger than the directory says");
    if (piece.empty() && (size_ != part_.size || crc_ != part_.crc ||
                          packed_size_ - (packed_.size() - used_) != part_.packed_size))
        refuse_part(part_, "is damaged");
    return piece;
}

std::string PartReader::read_packed() {
    const auto count = std::min<std::uint64_t>(kPieceBytes, part_.packed_size - packed_size_);
    return zip_.read(part_.offset + std::exchange(packed_size_, packed_size_ + count), count);
}

std::string PartReader::unpack() {
    std::string piece;
    while (piece.empty() && !inflater_->has_ended()) {
        if (used_ == packed_.size()) {
            packed_ = read_packed();
            used_ = 0;
        }
        auto rest = std::string_view{packed_}.substr(used_);
        try {
            piece = inflater_->unpack(rest, kPieceBytes);
        } catch (const Error&) {
            refuse_part(part_, "is damaged");
        }
        used_ = packed_.size() - rest.size();
    }
    return piece;
}

std::string read_part(const Input& zip, const Part& part) {
    PartReader reader{zip, part};
    std::string content;
    for (auto piece = reader.read(); !piece.empty(); piece = reader.read()) content += piece;
    return content;
}

std::string PartInput::read(std::uint64_t offset, std::size_t count) const {
    if (part_.packing == Packing::stored) return zip_.read(part_.offset + offset, count);
    if (!reader_ || offset < piece_offset_) {
        reader_.emplace(zip_, part_);
        piece_.clear();
        piece_offset_ = 0;
    }
    std::string bytes;
    while (bytes.size() < count) {
        if (const auto skipped = offset + bytes.size() - piece_offset_; skipped < piece_.size()) {
            bytes.append(piece_, skipped, count - bytes.size());
            continue;
        }
        piece_offset_ += piece_.size();
        piece_ = reader_->read();  // throws if the part ends early
    }
    return bytes;
}

void ZipWriter::begin_part(std::string name, Packing packing) {
    if (++count_ > kPartsMax) throw Error{"it would have more than 60,000 parts"};
    append(std::string{kLocalMark} + std::string(kSharedBytes, '\0') + name);
    part_ = {std::move(name), packing, output_.size()};
    if (packing == Packing::deflated) deflater_.emplace();
}

void ZipWriter::write(std::string_view bytes) {
    if (!deflater_) return append(bytes);
    if ((part_.size += bytes.size()) > kPartBytesMax)
        refuse_part(part_, "would have more than 4 GiB");
    pending_ += bytes;
    if (pending_.size() >= kPieceBytes) pack_pending(false);
}

void ZipWriter::pack_pending(bool is_last) {
    part_.crc = add_to_crc(part_.crc, pending_);
    append(deflater_->pack(pending_, is_last));
    pending_.clear();
}

Part ZipWriter::end_part() {
    if (deflater_) pack_pending(true);
    deflater_.reset();
    part_.packed_size = output_.size() - part_.offset;
    while (part_.packing == Packing::stored && part_.size < part_.packed_size) {
        const auto count = std::min<std::uint64_t>(kPieceBytes, part_.packed_size - part_.size);
        part_.crc = add_to_crc(part_.crc, output_.read(part_.offset + part_.size, count));
        part_.size += count;
    }
    const auto header = part_.offset - part_.name.size() - kLocalBytes;
    const auto fields = write_shared_fields(part_);
    output_.write(header + kLocalMark.size(), fields);
    directory_ += std::string{kDirectoryMark} + write_number(kZipVersion, 2) + fields +
                  std::string(10, '\0') + write_number(header - start_, 4) + part_.name;
    return part_;
}

Part ZipWriter::add_part(std::string name, std::string_view content) {
    begin_part(std::move(name), Packing::deflated);
    write(content);
    return end_part();
}

void ZipWriter::finish() {
    append(directory_ + write_end(count_, directory_.size(), output_.size() - start_));
}

void ZipWriter::append(std::string_view bytes) {
    if (output_.size() + bytes.size() > bytes_max_) throw Error{"it would have more than 2 GiB"};
    output_.write(output_.size(), bytes);
}

}  // namespace archive
