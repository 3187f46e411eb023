// SPDX-License-Identifier: Apache-2.0
#include "swarm/encrypted/decryption.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

namespace swarm {

Decryption::Decryption(const EncryptionOptions& options, PlainSwarm& swarm,
                       const wire::FetchRequest& request, const FileKey& key, std::string folder)
    : options_{options},
      swarm_{swarm},
      request_{request},
      key_{key},
      name_{encrypted_name(key.key)},
      folder_{std::move(folder)},
      path_{folder_ + "/plain"},
      begin_{key.bytes} {}

Decryption::~Decryption() {
    try {
        // The peer may have named the torrent of a file that this node must go on seeding.
        if (is_downloading_) swarm_.cancel(key_.torrent);
        if (swarm_.fetch_from_end(key_.torrent, 0).path.starts_with(folder_ + '/'))
            swarm_.forget(key_.torrent);
    } catch (const std::exception& error) {
        options_.warn("A download cannot be stopped: " + std::string{error.what()});
    }
    std::error_code ignored;  // libtorrent may still delete files in the folder
    std::filesystem::remove_all(folder_, ignored);
}

Decryption::Progress Decryption::step() {
    switch (stage_) {
        case Stage::start: start(); break;
        case Stage::check_mirror: check_mirror(); break;
        case Stage::decrypt: return decrypt();
        case Stage::check_plain: return check_plain();
    }
    return Progress::some;
}

void Decryption::start() {
    std::filesystem::create_directories(folder_);
    if (std::filesystem::space(folder_).available / 2 < static_cast<std::uint64_t>(key_.bytes))
        throw std::runtime_error{"the disk has too little space"};
    target_.emplace(path_, PartFile::Mode::create);
    std::filesystem::resize_file(path_, static_cast<std::uint64_t>(key_.bytes));
    std::error_code is_missing;
    if (options_.mirror.empty() ||
        !std::filesystem::exists(options_.mirror + '/' + name_, is_missing))
        return download();
    stage_ = Stage::check_mirror;
}

void Decryption::check_mirror() {
    const auto path = options_.mirror + '/' + name_;
    std::string problem = "it is damaged";
    try {
        if (!source_) source_.emplace(path, PartFile::Mode::read);
        const auto id = hash_part(*source_, name_);
        if (!id) return;
        stage_ = Stage::decrypt;
        if (id == key_.torrent) return;
    } catch (const std::runtime_error& error) {
        problem = error.what();
    }
    options_.warn(path + " is not used, and the node downloads " + request_.name +
                  " from its peers. The reason is: " + problem + '.');
    download();
}

void Decryption::download() {
    source_.reset();
    hasher_ = {};
    hashed_ = 0;
    stage_ = Stage::decrypt;
    is_downloading_ = true;
    swarm_.fetch(
        {key_.torrent, name_, folder_, "", static_cast<std::size_t>(key_.bytes), request_.from});
}

Decryption::Progress Decryption::decrypt() {
    std::int64_t available = 0;  // the position from which the encrypted file can be read
    if (is_downloading_) {
        const auto end = swarm_.fetch_from_end(key_.torrent, key_.bytes - begin_);
        if (!end.path.starts_with(folder_ + '/')) return Progress::none;
        if (end.file_bytes != key_.bytes)
            throw std::runtime_error{"it does not have the length that the peer has stated"};
        available = key_.bytes - end.bytes;
        if (available >= begin_) return Progress::none;
        try {
            if (!source_) source_.emplace(end.path, PartFile::Mode::read);
        } catch (const std::system_error& error) {
            if (error.code() != std::errc::no_such_file_or_directory) throw;
            return Progress::none;  // libtorrent moves the complete file
        }
    }
    const auto begin = std::max(available, (begin_ - 1) / kCipherStepBytes * kCipherStepBytes);
    if (begin % 16 != 0) throw std::runtime_error{"its torrent has pieces of a wrong length"};
    auto part = source_.value().read(begin, begin_);
    apply_file_cipher(key_.key, begin, part);
    target_.value().write(begin, part);
    begin_ = begin;
    if (begin_ == 0) stage_ = Stage::check_plain;
    return Progress::some;
}

Decryption::Progress Decryption::check_plain() {
    const auto id = hash_part(target_.value(), request_.name);
    if (!id) return Progress::some;
    if (id != request_.id) throw std::runtime_error{"the decrypted file has another info-hash"};
    path_ = request_.folder + '/' + request_.name;
    target_.value().move_to(path_);
    return Progress::complete;
}

std::optional<base::TorrentId> Decryption::hash_part(const PartFile& file,
                                                     const std::string& name) {
    const auto end = std::min(hashed_ + kCipherStepBytes, key_.bytes);
    hasher_.add(file.read(std::exchange(hashed_, end), end));
    if (end < key_.bytes) return std::nullopt;
    hashed_ = 0;
    return std::exchange(hasher_, {}).id(name);
}

}  // namespace swarm
