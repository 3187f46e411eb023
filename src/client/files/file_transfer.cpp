// SPDX-License-Identifier: Apache-2.0
#include "client/files/file_transfer.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <system_error>
#include <thread>

#include "api/request.hpp"
#include "base/percent.hpp"
#include "base/sha256_stream.hpp"
#include "client/client.hpp"
#include "client/node_reply.hpp"
#include "client/user_files.hpp"
#include "http/streamed_request.hpp"
#include "log/notes.hpp"
#include "wallet/random.hpp"

namespace client {

using base::Json;

namespace {

/// The node may have to fetch a large file from another one first.
constexpr std::chrono::minutes kFetchTime{10};

[[noreturn]] void refuse_existing_file(const std::string& path) {
    throw UsageError{path + " exists. Choose another name with --out, or pass --force."};
}

/// Opens a file next to `path` of which even a killed process leaves nothing.  Returns -1 if the
/// system cannot do that.
int open_unnamed(const std::string& path, mode_t mode) {
    if (::access("/proc/self/fd", X_OK) != 0) return -1;
    return ::open(std::filesystem::absolute(path).parent_path().c_str(),
                  O_WRONLY | O_TMPFILE | O_CLOEXEC, mode);
}

/// Grows without a name, or under one that nobody can predict.  It is removed unless it is
/// completed.
class PartialFile {
  public:
    PartialFile(const std::string& path, mode_t mode)
        : path_{path},
          draft_{std::filesystem::path{path}.replace_filename(".download." +
                                                              base::hex(wallet::random_bytes(8)))},
          descriptor_{open_unnamed(draft_, mode)},
          is_unnamed_{descriptor_ >= 0} {
        if (!is_unnamed_)
            descriptor_ = ::open(draft_.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
        check(descriptor_ >= 0);
    }
    ~PartialFile() {
        ::close(descriptor_);
        ::unlink(draft_.c_str());
    }
    PartialFile(const PartialFile&) = delete;
    PartialFile& operator=(const PartialFile&) = delete;

    void append(std::string_view bytes) const {
        while (!bytes.empty()) {
            const auto count = ::write(descriptor_, bytes.data(), bytes.size());
            check(count > 0 || errno == EINTR);
            bytes.remove_prefix(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
        }
    }

    void complete(bool may_replace) const {
        check(::fsync(descriptor_) == 0);
        const auto own = "/proc/self/fd/" + std::to_string(descriptor_);
        check(!is_unnamed_ ||
              ::linkat(AT_FDCWD, own.c_str(), AT_FDCWD, draft_.c_str(), AT_SYMLINK_FOLLOW) == 0);
        // NFS lacks RENAME_NOREPLACE, and FAT lacks links.
        const bool is_named = ::renameat2(AT_FDCWD, draft_.c_str(), AT_FDCWD, path_.c_str(),
                                          may_replace ? 0 : RENAME_NOREPLACE) == 0 ||
                              (errno == EINVAL && ::link(draft_.c_str(), path_.c_str()) == 0);
        if (!is_named && errno == EEXIST) refuse_existing_file(path_);
        check(is_named);
    }

  private:
    void check(bool has_succeeded) const {
        if (!has_succeeded)
            throw std::system_error{errno, std::generic_category(), path_ + " cannot be written"};
    }

    std::string path_;
    std::string draft_;
    int descriptor_;
    bool is_unnamed_;
};

/// Repeats the request while the node is busy or fetches the file.  Signs in if the node asks.
void request_file(const CommonOptions& common, const std::string& path,
                  http::StreamedRequest request) {
    const auto deadline = std::chrono::steady_clock::now() + kFetchTime;
    // The key of the file is as secret as a login.
    const auto url = login_origin(common) + path;
    for (int attempt = 1;; ++attempt) {
        const auto reply = http::streamed_request(url, request);
        if (reply.status == 200) return;
        if (reply.status == 401 && request.bearer.empty()) {
            request.bearer = sign_in(common, "private").bearer();
            continue;
        }
        const std::chrono::seconds delay{std::max(reply.retry_after_seconds, 1)};
        if ((reply.status != 503 && reply.status != 429) ||
            std::chrono::steady_clock::now() + delay > deadline) {
            read_reply(reply);
            throw RefusedError{"The node has not sent the file."};
        }
        if (attempt == 3)
            logging::write_note("note: The node does not have the file yet, or is busy. This "
                                "command tries again for ten minutes.");
        std::this_thread::sleep_for(delay);
    }
}

}  // namespace

Json upload_file(const std::string& origin, const Credential& credential, const LocalFile& file) {
    const InputFile input{file.path};
    base::Sha256Stream hash;
    const auto read = [&](std::size_t count) {
        auto piece = input.read_piece(count);
        if (piece.empty()) throw RefusedError{file.path + " has changed during its upload."};
        hash.add(piece);
        return piece;
    };
    // A proxy could log a name in the query, so it is added to the value here.
    const auto url = origin + (file.is_private ? "/v1/files?private=1" : "/v1/files");
    auto value = read_reply(http::streamed_request(
        url, {.bearer = credential.bearer(), .read_body = read, .body_bytes = file.size}));
    if (!input.read_piece(1).empty())
        throw RefusedError{file.path + " has changed during its upload."};
    const Json* details = contract::find_file_details(value);
    if (details == nullptr || text_of(*details, "sha256") != base::hex(hash.hash()) ||
        number_of(value, "size") != file.size)
        throw RefusedError{"The node has stored another content than that of " + file.path +
                           ". Nothing was signed. Try again, or use another node."};
    auto named = *details;
    named.set("name", file.name);
    named.set("type", file.media_type);
    if (!file.is_private) return named;
    value.set(contract::kFileSecretMember, std::move(named));
    return value;
}

void download_file(const CommonOptions& common, const Json& value, const std::string& path,
                   bool may_replace) {
    const auto existing = std::filesystem::symlink_status(path);
    if (std::filesystem::exists(existing) && !std::filesystem::is_regular_file(existing))
        throw UsageError{path + " exists and is not a regular file. Choose another name."};
    if (std::filesystem::exists(existing) && !may_replace) refuse_existing_file(path);
    const bool is_private = value.find(contract::kFileSecretMember) != nullptr;
    const Json& details = is_private ? member_of(value, contract::kFileSecretMember) : value;
    const RefusedError mismatch{"The file that the node has sent does not have the hash in its "
                                "record, so it was not saved. Try another node."};
    const PartialFile output{path, is_private ? 0600U : 0666U};
    base::Sha256Stream hash;
    const auto size = number_of(value, "size");
    auto missing = size;
    http::StreamedRequest request{.write_response = [&](std::string_view piece) {
        missing -= std::ssize(piece);
        if (missing < 0) throw RefusedError{mismatch};
        hash.add(piece);
        output.append(piece);
    }};
    if (details.find("key") != nullptr)
        request.headers.emplace_back("File-Key", text_of(details, "key"));
    const auto root = base::percent_encode(text_of(value, contract::kFileRootMember));
    try {
        request_file(common, fmt::format("/v1/files/{}?size={}", root, size), std::move(request));
    } catch (const http::ConnectionError& error) {
        if (missing == size) throw;
        throw http::ConnectionError{std::string{error.what()} +
                                    " If its copy of the file is "
                                    "damaged, the node now repairs it. Try again."};
    }
    if (missing != 0 || base::hex(hash.hash()) != text_of(details, "sha256"))
        throw RefusedError{mismatch};
    output.complete(may_replace);
}

}  // namespace client
