// SPDX-License-Identifier: Apache-2.0
#include "client/files/file_transfer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>

#include "api/request.hpp"
#include "base/percent.hpp"
#include "base/sha256_stream.hpp"
#include "client/client.hpp"
#include "client/files/partial_file.hpp"
#include "client/node_reply.hpp"
#include "client/user_files.hpp"
#include "http/streamed_request.hpp"
#include "log/notes.hpp"

namespace client {

using base::Json;

namespace {

/// The node may have to fetch a large file from another one first.
constexpr std::chrono::minutes kFetchTime{10};

/// Repeats the request while the node is busy or fetches the file.  Signs in if the node asks.
void request_file(const Node& node, const std::string& path, http::StreamedRequest request,
                  std::string& bearer) {
    const auto deadline = node.clock().steady_now() + kFetchTime;
    const bool has_caller = node.transport().has_caller();
    for (int attempt = 1;; ++attempt) {
        request.bearer = bearer;
        const auto reply = node.stream(path, request);
        if (reply.status == 200) return;
        if (reply.status == 401 && bearer.empty() && !has_caller) {
            bearer = sign_in(node, "private").bearer();
            continue;
        }
        const std::chrono::seconds delay{std::max(reply.retry_after_seconds, 1)};
        if ((reply.status != 503 && reply.status != 429) ||
            node.clock().steady_now() + delay > deadline) {
            read_reply(reply);
            throw RefusedError{"The node has not sent the file."};
        }
        if (attempt == 3 && !has_caller)
            logging::write_note("note: The node does not have the file yet, or is busy. This "
                                "command tries again for ten minutes.");
        node.clock().sleep_for(delay);
    }
}

}  // namespace

Json upload_file(const Credential& credential, const LocalFile& file) {
    const InputFile input{file.path};
    base::Sha256Stream hash;
    const auto read = [&](std::size_t count) {
        auto piece = input.read_piece(count);
        if (piece.empty()) throw RefusedError{file.path + " has changed during its upload."};
        hash.add(piece);
        return piece;
    };
    // A proxy could log a name in the query, so it is added to the value here.
    const auto* path = file.is_private ? "/v1/files?private=1" : "/v1/files";
    auto value = read_reply(credential.node().stream(
        path, {.bearer = credential.bearer(), .read_body = read, .body_bytes = file.size}));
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

void stream_file(const Node& node, const Json& value, std::string& bearer,
                 const std::function<void(std::string_view)>& write) {
    const bool is_private = value.find(contract::kFileSecretMember) != nullptr;
    const Json& details = is_private ? member_of(value, contract::kFileSecretMember) : value;
    const RefusedError mismatch{"The file that the node has sent does not have the hash in its "
                                "record, so it was not saved. Try another node."};
    base::Sha256Stream hash;
    const auto size = number_of(value, "size");
    auto missing = size;
    http::StreamedRequest request{.write_response = [&](std::string_view piece) {
        missing -= std::ssize(piece);
        if (missing < 0) throw RefusedError{mismatch};
        hash.add(piece);
        write(piece);
    }};
    if (details.find("key") != nullptr)
        request.headers.emplace_back("File-Key", text_of(details, "key"));
    const auto root = base::percent_encode(text_of(value, contract::kFileRootMember));
    try {
        request_file(node, fmt::format("/v1/files/{}?size={}", root, size), std::move(request),
                     bearer);
    } catch (const http::ConnectionError& error) {
        if (missing == size) throw;
        throw http::ConnectionError{std::string{error.what()} +
                                    " If its copy of the file is "
                                    "damaged, the node now repairs it. Try again."};
    }
    if (missing != 0 || base::hex(hash.hash()) != text_of(details, "sha256"))
        throw RefusedError{mismatch};
}

void download_file(const Node& node, const Json& value, const std::string& path, bool may_replace) {
    const bool is_private = value.find(contract::kFileSecretMember) != nullptr;
    const PartialFile output{path, is_private ? 0600U : 0666U};
    if (std::filesystem::exists(path) && !may_replace) refuse_existing_file(path);
    std::string bearer;
    std::uint64_t size = 0;
    stream_file(node, value, bearer, [&](std::string_view piece) {
        output.write_at(size, piece);
        size += piece.size();
    });
    output.complete(may_replace);
}

}  // namespace client
