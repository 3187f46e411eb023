// SPDX-License-Identifier: Apache-2.0
#include "swarm/encrypted/encrypted_seeds.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <ranges>

#include "base/bencode.hpp"
#include "base/torrent.hpp"
#include "swarm/encrypted/file_cipher.hpp"

namespace swarm {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::seconds kCopyCheckInterval{10};

/// Returns the members of a file in `file_keys/`, which begins with the hash of the rest.
base::Bencode::List read_key_file(const std::string& path) {
    const PartFile file{path, PartFile::Mode::read};
    const auto text = file.read(0, std::min<std::int64_t>(file.size(), base::kBencodeBytesMax));
    const auto rest = std::string_view{text}.substr(std::min(text.size(), sizeof(base::Hash)));
    const auto value = base::parse_bencode(rest).value_or(base::Bencode{});
    const bool is_intact = text.starts_with(base::view(base::sha256(rest))) && value.list();
    return is_intact ? *value.list() : base::Bencode::List{};
}

std::int64_t time_of_last_write(const std::string& path) {
    std::error_code is_missing;
    return fs::last_write_time(path, is_missing).time_since_epoch() / std::chrono::milliseconds{1};
}

}  // namespace

EncryptedSeeds::EncryptedSeeds(const EncryptionOptions& options, PlainSwarm& swarm)
    : options_{options},
      swarm_{swarm},
      folder_{options.home + '/' + kEncryptedFolder + '/'},
      keys_folder_{options.home + "/file_keys/"} {
    worker_.start({"encrypt", [this](const std::stop_token& stop) { return run_round(stop); },
                   options_.warn});
}

void EncryptedSeeds::share(const std::string& name, const std::string& folder,
                           const base::TorrentId& id) {
    const std::scoped_lock lock{mutex_};
    wanted_.insert_or_assign(name, PlainFile{folder + '/' + name, id});
    due_.insert(name);
    worker_.wake();
}

void EncryptedSeeds::forget(const base::TorrentId& id) {
    const std::scoped_lock lock{mutex_};
    std::erase_if(wanted_, [&](const auto& file) {
        if (file.second.id == id) due_.insert(file.first);
        return file.second.id == id;
    });
    worker_.wake();
}

void EncryptedSeeds::stop() { worker_.stop(); }

bool EncryptedSeeds::contains(const base::TorrentId& id) const {
    const std::scoped_lock lock{mutex_};
    return std::ranges::contains(wanted_ | std::views::values, id, &PlainFile::id);
}

bool EncryptedSeeds::is_encrypting(const base::TorrentId& id) const {
    const std::scoped_lock lock{mutex_};
    return std::ranges::any_of(wanted_, [&](const auto& file) {
        return file.second.id == id && (due_.contains(file.first) || current_ == file.first);
    });
}

std::optional<FileKey> EncryptedSeeds::find_key(const base::TorrentId& id) const {
    const std::scoped_lock lock{mutex_};
    const auto found = keys_.find(id);
    return found == keys_.end() ? std::nullopt : std::optional{found->second};
}

TorrentsByName EncryptedSeeds::torrents() const {
    const std::scoped_lock lock{mutex_};
    return torrents_;
}

os::Worker::Pause EncryptedSeeds::run_round(const std::stop_token& stop) {
    if (!next_check_) {
        load_copies();
        next_check_ = std::chrono::steady_clock::now() + kCopyCheckInterval;
    }
    std::unique_lock lock{mutex_};
    current_ = due_.empty() ? std::string{} : std::move(due_.extract(due_.begin()).value());
    const auto name = current_;
    lock.unlock();
    if (const auto left = os::time_until(*next_check_); name.empty() && left.count() > 0)
        return {{}, left};
    try {
        if (!name.empty()) {
            update(name, stop);
        } else if (!stop.stop_requested()) {
            next_check_ = std::chrono::steady_clock::now() + kCopyCheckInterval;
            check_copies();
        }
    } catch (const std::exception& error) {
        if (!stop.stop_requested() && warned_.insert(name).second)
            options_.warn(name + " cannot be encrypted for other nodes and mirrors: " +
                          error.what() + ". The node keeps trying.");
    }
    return {};
}

/// Deletes all files that do not belong to an intact copy.
void EncryptedSeeds::load_copies() {
    std::error_code ignored;
    std::set<std::string> names;
    for (const auto& entry : fs::directory_iterator{keys_folder_, ignored}) {
        try {
            const auto members = read_key_file(entry.path());
            const auto text = [&](std::size_t index) { return *members.at(index).bytes(); };
            const auto message = decode_key_message(text(0)).value();
            Copy copy{PlainFile{options_.home + text(1), message.file},
                      message.key.value(),
                      encrypted_name(message.key.value().key),
                      std::make_shared<std::string>(text(2)),
                      std::make_shared<std::string>(text(3)),
                      *members.at(4).integer()};
            names.insert(copy.name);
            copies_.emplace(entry.path().filename(), std::move(copy));
        } catch (const std::exception&) {
            fs::remove(entry.path(), ignored);
        }
    }
    for (const auto& entry : fs::directory_iterator{folder_, ignored})
        if (!names.contains(entry.path().filename())) fs::remove(entry.path(), ignored);
}

void EncryptedSeeds::save(const std::string& name, const Copy& copy) const {
    const auto text = base::write_bencode(base::Bencode::List{
        encode_key_message({copy.plain.id, copy.key}), copy.plain.path.substr(options_.home.size()),
        *copy.v2, *copy.v1, copy.written});
    PartFile{keys_folder_ + name, PartFile::Mode::create}.write(
        0, std::string{base::view(base::sha256(text))} + text);
}

void EncryptedSeeds::update(const std::string& name, const std::stop_token& stop) {
    std::optional<PlainFile> plain;
    {
        const std::scoped_lock lock{mutex_};
        if (const auto found = wanted_.find(name); found != wanted_.end()) plain = found->second;
    }
    if (const auto old = copies_.find(name); old != copies_.end()) {
        auto& copy = old->second;
        if (!plain) return set_seeded(copy, false);
        if (copy.plain.id == plain->id && is_unchanged(copy)) return set_seeded(copy, true);
        remove(name);
    }
    if (!plain) return;
    auto& copy = copies_[name] = encrypt(name, *plain, stop);
    set_seeded(copy, true);
    save(name, copy);
    warned_.erase(name);
}

EncryptedSeeds::Copy EncryptedSeeds::encrypt(const std::string& name, const PlainFile& plain,
                                             const std::stop_token& stop) const {
    const PartFile source{plain.path, PartFile::Mode::read};
    const auto bytes = source.size();
    if (static_cast<std::int64_t>(fs::space(options_.home).available) <
        bytes + options_.reserve_bytes)
        throw std::runtime_error{"the disk has too little space"};
    const auto read_part = [&](std::int64_t at) {
        if (stop.stop_requested()) throw std::runtime_error{"the node stops"};
        return source.read(at, std::min(at + kCipherStepBytes, bytes));
    };
    base::TorrentHasher plain_hash;
    std::int64_t hashed = 0;
    const auto key = derive_file_key(name, [&] {
        auto part = read_part(hashed);
        hashed += std::ssize(part);
        plain_hash.add(part);
        return part;
    });
    if (bytes == 0 || plain_hash.id(name) != plain.id) throw std::runtime_error{"it is damaged"};

    fs::create_directory(folder_);
    fs::create_directory(keys_folder_);
    const auto file_name = encrypted_name(key);
    const auto unfinished = folder_ + "unfinished";
    base::TorrentBuilder builder{static_cast<std::uint64_t>(bytes)};
    try {
        PartFile target{unfinished, PartFile::Mode::create};
        for (std::int64_t at = 0; at < bytes; at += kCipherStepBytes) {
            auto part = read_part(at);
            apply_file_cipher(key, at, part);
            builder.add(part);
            target.write(at, part);
        }
        target.move_to(folder_ + file_name);
    } catch (const std::exception&) {
        fs::remove(unfinished);
        throw;
    }
    auto v2 = builder.v2(file_name);
    return {plain,
            {key, v2.id, bytes},
            file_name,
            std::make_shared<std::string>(std::move(v2.text)),
            std::make_shared<std::string>(builder.v1(file_name).text),
            time_of_last_write(folder_ + file_name)};
}

bool EncryptedSeeds::is_unchanged(const Copy& copy) const {
    return time_of_last_write(folder_ + copy.name) == copy.written;
}

void EncryptedSeeds::set_seeded(Copy& copy, bool is_seeded) {
    if (copy.is_seeded == is_seeded) return;
    if (is_seeded)
        for (const auto& torrent : {copy.v2, copy.v1})
            swarm_.share({copy.name, options_.home + '/' + kEncryptedFolder, *torrent});
    else
        swarm_.forget(copy.key.torrent);
    copy.is_seeded = is_seeded;
    const auto stem = fs::path{copy.name}.stem().string();
    const std::scoped_lock lock{mutex_};
    if (is_seeded) {
        keys_[copy.plain.id] = copy.key;
        torrents_[stem + ".torrent"] = copy.v2;
        torrents_[stem + ".v1.torrent"] = copy.v1;
    } else {
        keys_.erase(copy.plain.id);
        torrents_.erase(stem + ".torrent");
        torrents_.erase(stem + ".v1.torrent");
    }
}

void EncryptedSeeds::remove(const std::string& name) {
    auto copy = std::move(copies_.extract(name).mapped());
    set_seeded(copy, false);
    fs::remove(keys_folder_ + name);
    fs::remove(folder_ + copy.name);
}

/// libtorrent checks a piece when a peer asks for it, and then no longer counts a damaged one.
void EncryptedSeeds::check_copies() {
    std::map<std::string, int> complete_torrents;
    for (const auto& torrent : swarm_.stats().torrents)
        if (torrent.total > 0 && torrent.done == torrent.total) ++complete_torrents[torrent.name];
    std::vector<std::string> useless;
    for (auto& [name, copy] : copies_) {
        const bool is_incomplete = copy.is_seeded && complete_torrents[copy.name] < 2;
        const bool is_damaged = std::exchange(copy.was_incomplete, is_incomplete) && is_incomplete;
        if (is_damaged || !is_unchanged(copy) || (!copy.is_seeded && !fs::exists(copy.plain.path)))
            useless.push_back(name);
    }
    for (const auto& name : useless) remove(name);
    const std::scoped_lock lock{mutex_};
    for (const auto& name : wanted_ | std::views::keys)
        if (!copies_.contains(name)) due_.insert(name);
}

}  // namespace swarm
