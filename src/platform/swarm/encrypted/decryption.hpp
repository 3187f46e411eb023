// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "base/torrent.hpp"
#include "swarm/encrypted/file_cipher.hpp"
#include "swarm/encrypted/key_messages.hpp"
#include "swarm/encrypted/plain_swarm.hpp"

namespace swarm {

/// One attempt to get a plain file with the key that a peer has named.  It takes the encrypted file
/// from the mirror if that has an intact copy, and otherwise downloads it.  It decrypts the end
/// first, because a snapshot is checked in this order.  Only one thread may use it.
class Decryption {
  public:
    /// All files of the attempt are in `folder`.  The references must outlive this object.
    Decryption(const EncryptionOptions& options, PlainSwarm& swarm,
               const wire::FetchRequest& request, const FileKey& key, std::string folder);
    /// Stops the download, and deletes the folder.
    ~Decryption();
    Decryption(const Decryption&) = delete;
    Decryption& operator=(const Decryption&) = delete;

    enum class Progress : std::uint8_t { none, some, complete };
    /// Does a few milliseconds of work.  After `complete`, the plain file has its place and the
    /// requested info-hash.  Throws std::runtime_error if the attempt has failed.
    Progress step();

    [[nodiscard]] const FileKey& key() const { return key_; }
    [[nodiscard]] FetchedEnd decrypted_end() const {
        return {path_, key_.bytes, key_.bytes - begin_};
    }
    [[nodiscard]] bool uses_mirror() const { return !is_downloading_; }

  private:
    enum class Stage : std::uint8_t { start, check_mirror, decrypt, check_plain };

    void start();
    void check_mirror();
    void download();
    Progress decrypt();
    Progress check_plain();
    /// Hashes the next part of the file.  Returns its info-hash after the last one.
    std::optional<base::TorrentId> hash_part(const PartFile& file, const std::string& name);

    const EncryptionOptions& options_;
    PlainSwarm& swarm_;
    const wire::FetchRequest& request_;
    FileKey key_;
    std::string name_;  // of the encrypted file
    std::string folder_;
    std::string path_;  // of the plain file
    Stage stage_ = Stage::start;
    bool is_downloading_ = false;
    std::optional<PartFile> source_;
    std::optional<PartFile> target_;
    std::int64_t begin_;  // of the decrypted part
    base::TorrentHasher hasher_;
    std::int64_t hashed_ = 0;
};

}  // namespace swarm
