// SPDX-License-Identifier: Apache-2.0
#include "backup/encryption/sealed_file.hpp"

#include <utility>

#include "base/hash.hpp"
#include "client/errors.hpp"
#include "jose/gcm.hpp"
#include "jose/value_jwe.hpp"
#include "os/random.hpp"
#include "wallet/passphrase.hpp"

namespace backup {

namespace {

constexpr std::string_view kFirstLine = "jotchain backup 1\n";
constexpr std::size_t kKeyLineBytesMax = 1'024;
constexpr std::size_t kRecordBytes = 64 << 10;  // of plaintext; only the last record has fewer

std::string make_record_nonce(std::uint64_t number, bool is_last) {
    std::string nonce(12, '\0');
    nonce.back() = is_last ? '\1' : '\0';
    for (std::size_t at = 10; number > 0; --at, number >>= 8U)
        nonce[at] = static_cast<char>(number & 0xFFU);
    return nonce;
}

/// Anyone could encrypt for a public key.  The password shows that the node has made the file.
std::string derive_file_key(std::string_view seed, std::string_view password) {
    return std::string{
        base::view(base::sha256(jose::Secret{wallet::copy_secret(seed, password)}.bytes))};
}

}  // namespace

Sealer::Sealer(const BackupKey& key, Sink sink) : sink_{std::move(sink)} {
    const jose::Secret seed{os::random_bytes(32)};
    const auto jwe = jose::encrypt_for(seed.bytes, key.recipient, os::random_bytes);
    if (!jwe) throw client::RefusedError{std::string{kKeyFile} + " is damaged."};
    key_.emplace(derive_file_key(seed.bytes, key.password));
    sink_(std::string{kFirstLine} + *jwe + '\n');
}

void Sealer::write(std::string_view bytes) {
    std::string_view rest = pending_.append(bytes);
    for (; rest.size() >= kRecordBytes; rest.remove_prefix(kRecordBytes))
        sink_(jose::seal_gcm(*key_, make_record_nonce(records_++, false),
                             rest.substr(0, kRecordBytes)));
    pending_.erase(0, pending_.size() - rest.size());
}

std::string Sealer::finish() const {
    return jose::seal_gcm(*key_, make_record_nonce(records_, true), pending_);
}

void require_sealed_file(const Source& source, const std::string& name) {
    if (source(kFirstLine.size()) != kFirstLine)
        throw client::RefusedError{
            name + " is not a downloaded backup that this version of jotchain can read. Pass the "
                   "file as the browser has saved it, or a directory of `jotchain backup`."};
}

Unsealer::Unsealer(std::string_view code, Source source, std::string name)
    : source_{std::move(source)}, name_{std::move(name)} {
    require_sealed_file(source_, name_);
    std::string line;
    for (auto next = source_(1); next != "\n"; next = source_(1))
        if (next.empty() || line.append(next).size() > kKeyLineBytesMax)
            throw client::RefusedError{name_ + " is cut off or damaged. Use another backup."};
    auto seed = jose::decrypt_as_recipient(line, jose::Secret{derive_private_key(code)});
    if (!seed)
        throw client::RefusedError{"This code does not open " + name_ +
                                   ". Use the recovery sheet that was the newest of its node at "
                                   "the time of the download. If you did, the file is damaged."};
    key_.emplace(derive_file_key(jose::Secret{std::move(*seed)}.bytes, derive_password(code)));
}

std::string Unsealer::read(std::size_t count) {
    while (plain_.size() < count && !has_ended_) {
        const auto record = source_(kRecordBytes + kRecordTagBytes);
        has_ended_ = record.size() < kRecordBytes + kRecordTagBytes;
        const auto opened =
            jose::open_gcm(*key_, make_record_nonce(records_++, has_ended_), record);
        if (!opened)
            throw client::RefusedError{name_ + " is cut off or was changed. Nothing was restored. "
                                               "Use another backup."};
        plain_ += *opened;
    }
    auto bytes = plain_.substr(0, count);
    plain_.erase(0, count);
    return bytes;
}

}  // namespace backup
