// SPDX-License-Identifier: Apache-2.0
#define ZLIB_CONST
#include "archive/deflate.hpp"

#include <zlib.h>

#include <new>

#include "archive/bytes.hpp"

namespace archive {

namespace {

constexpr int kWithoutZlibHeader = -MAX_WBITS;

const Bytef* as_zlib_input(std::string_view bytes) {
    return reinterpret_cast<const Bytef*>(bytes.data());
}

void set_input(z_stream& stream, std::string_view bytes) {
    stream.next_in = as_zlib_input(bytes);
    stream.avail_in = static_cast<uInt>(bytes.size());
}

/// Lets zlib write to `count` new bytes at the end.
void add_room(z_stream& stream, std::string& bytes, std::size_t count) {
    bytes.resize(bytes.size() + count);
    stream.next_out = reinterpret_cast<Bytef*>(&bytes[bytes.size() - count]);
    stream.avail_out = static_cast<uInt>(count);
}

template <int (*set)(z_stream*, const Bytef*, uInt)>
void set_dictionary(z_stream& stream, std::string_view bytes) {
    if (!bytes.empty() &&
        set(&stream, as_zlib_input(bytes), static_cast<uInt>(bytes.size())) != Z_OK)
        throw std::bad_alloc{};
}

template <int (*end)(z_stream*)>
void delete_stream(z_stream* stream) {
    end(stream);
    delete stream;
}

}  // namespace

std::uint32_t add_to_crc(std::uint32_t crc, std::string_view bytes) {
    if (bytes.empty()) return crc;  // for a null pointer, zlib begins again
    return static_cast<std::uint32_t>(crc32_z(crc, as_zlib_input(bytes), bytes.size()));
}

std::string compress_as_zlib(std::string_view bytes) {
    auto size = compressBound(bytes.size());
    std::string packed(size, '\0');
    if (compress2(reinterpret_cast<Bytef*>(packed.data()), &size, as_zlib_input(bytes),
                  bytes.size(), Z_BEST_COMPRESSION) != Z_OK)
        throw std::bad_alloc{};
    packed.resize(size);
    return packed;
}

Deflater::Deflater(std::string_view dictionary)
    : stream_{new z_stream{}, delete_stream<deflateEnd>} {
    constexpr int kLevel = 2;
    constexpr int kMemoryLevel = 8;  // the default
    if (deflateInit2(stream_.get(), kLevel, Z_DEFLATED, kWithoutZlibHeader, kMemoryLevel,
                     Z_DEFAULT_STRATEGY) != Z_OK)
        throw std::bad_alloc{};
    set_dictionary<deflateSetDictionary>(*stream_, dictionary);
}

std::string Deflater::pack(std::string_view bytes, bool is_last) {
    std::string packed;
    set_input(*stream_, bytes);
    do {
        add_room(*stream_, packed, (bytes.size() / 2) + 1'024);
        deflate(stream_.get(), is_last ? Z_FINISH : Z_NO_FLUSH);
    } while (stream_->avail_out == 0);
    packed.resize(packed.size() - stream_->avail_out);
    return packed;
}

Inflater::Inflater(std::string_view dictionary)
    : stream_{new z_stream{}, delete_stream<inflateEnd>} {
    if (inflateInit2(stream_.get(), kWithoutZlibHeader) != Z_OK) throw std::bad_alloc{};
    set_dictionary<inflateSetDictionary>(*stream_, dictionary);
}

std::string Inflater::unpack(std::string_view& packed, std::size_t count) {
    std::string bytes;
    set_input(*stream_, packed);
    add_room(*stream_, bytes, count);
    const int result = inflate(stream_.get(), Z_NO_FLUSH);
    if (result == Z_MEM_ERROR) throw std::bad_alloc{};
    if (result != Z_OK && result != Z_STREAM_END) throw Error{"it cannot be unpacked"};
    has_ended_ = result == Z_STREAM_END;
    packed.remove_prefix(packed.size() - stream_->avail_in);
    bytes.resize(count - stream_->avail_out);
    return bytes;
}

}  // namespace archive
