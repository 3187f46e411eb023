// SPDX-License-Identifier: Apache-2.0
#include "swarm/encrypted/file_cipher.hpp"

#include <fcntl.h>
#include <openssl/evp.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <filesystem>
#include <memory>
#include <stdexcept>
#include <utility>

#include "base/assert.hpp"

namespace swarm {
namespace {

/// Returns the result of a system call, unless that has failed.
template <class Number>
Number checked_call(Number result, const std::string& path) {
    if (result < 0) os::throw_errno(path);
    return result;
}

void require_openssl(bool has_worked) {
    if (!has_worked) throw std::runtime_error{"OpenSSL cannot encrypt a file"};
}

}  // namespace

/// Without O_NONBLOCK, a pipe in the folder of a mirror would stop the thread.
PartFile::PartFile(std::string path, Mode mode)
    : path_{std::move(path)},
      file_{path_, mode == Mode::read ? O_RDONLY | O_NONBLOCK : O_RDWR | O_CREAT | O_TRUNC, 0600} {}

std::int64_t PartFile::size() const {
    struct stat status{};
    checked_call(::fstat(file_.descriptor(), &status), path_);
    return status.st_size;
}

std::string PartFile::read(std::int64_t begin, std::int64_t end) const {
    std::string bytes(static_cast<std::size_t>(end - begin), '\0');
    for (auto at = begin; at < end;) {
        const auto count = checked_call(::pread(file_.descriptor(), bytes.data() + (at - begin),
                                                static_cast<std::size_t>(end - at), at),
                                        path_);
        if (count == 0) throw std::runtime_error{path_ + " is too short"};
        at += count;
    }
    return bytes;
}

void PartFile::write(std::int64_t begin, std::string_view bytes) const {
    while (!bytes.empty()) {
        const auto count =
            checked_call(::pwrite(file_.descriptor(), bytes.data(), bytes.size(), begin), path_);
        bytes.remove_prefix(static_cast<std::size_t>(count));
        begin += count;
    }
}

void PartFile::move_to(const std::string& path) {
    if (!file_.sync()) os::throw_errno(path_);
    std::filesystem::rename(path_, path);
    path_ = path;
    const PartFile folder{std::filesystem::path{path}.parent_path(), Mode::read};
    if (!folder.file_.sync()) os::throw_errno(path_);
}

base::Hash derive_file_key(std::string_view name, const std::function<std::string()>& next_part) {
    const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context{EVP_MD_CTX_new(),
                                                                          EVP_MD_CTX_free};
    require_openssl(context && EVP_DigestInit_ex(context.get(), EVP_sha256(), nullptr) == 1);
    for (auto part = "jotchain file key\n" + std::string{name} + '\n'; !part.empty();
         part = next_part())
        require_openssl(EVP_DigestUpdate(context.get(), part.data(), part.size()) == 1);
    base::Hash key{};
    require_openssl(EVP_DigestFinal_ex(context.get(), key.data(), nullptr) == 1);
    return key;
}

std::string encrypted_name(const base::Hash& key) {
    return base::hex(base::sha256_of({"jotchain file name\n", base::view(key)})).substr(0, 32) +
           ".bin";
}

void apply_file_cipher(const base::Hash& key, std::int64_t position, std::string& bytes) {
    JOT_ASSERT(position % 16 == 0 && std::ssize(bytes) <= kCipherStepBytes);
    std::array<unsigned char, 16> counter{};
    auto block = static_cast<std::uint64_t>(position / 16);
    for (auto digit = counter.rbegin(); block > 0; block >>= 8U)
        *digit++ = static_cast<unsigned char>(block);
    const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> context{
        EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free};
    auto* data = reinterpret_cast<unsigned char*>(bytes.data());
    int length = 0;
    require_openssl(
        context &&
        EVP_EncryptInit_ex(context.get(), EVP_aes_256_ctr(), nullptr, key.data(), counter.data()) ==
            1 &&
        EVP_EncryptUpdate(context.get(), data, &length, data, static_cast<int>(bytes.size())) == 1);
}

}  // namespace swarm
