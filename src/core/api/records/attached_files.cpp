// SPDX-License-Identifier: Apache-2.0
#include "api/records/attached_files.hpp"

#include "api/records/read_notes.hpp"
#include "api/respond.hpp"

namespace api {

namespace {

Outcome ask_for_attachment(AttachmentRequest::Kind kind, const std::string& digits) {
    const auto root = base::hash_from_hex(digits);
    if (!root)
        return refused({base::Fault::bad_hex, "expected the member @file of a file's value"});
    return AttachmentRequest{kind, *root};
}

}  // namespace

std::optional<Outcome> get_attached_file(const NodeRequest& request) {
    const auto root = base::hash_from_hex(request.path.at("file"));
    if (!root) return std::nullopt;
    // The endpoint is open to outsiders, because it also serves the encrypted files of blocks.
    if (is_outsider(request.http, request.view)) return members_only();
    if (const auto& reads = request.http.caller.reads; reads && !request.http.file_key.empty())
        reads->set_download(base::hex(*root));
    return AttachmentRequest{AttachmentRequest::Kind::content, *root};
}

Outcome get_file_status(const NodeRequest& request) {
    return ask_for_attachment(AttachmentRequest::Kind::status, request.path.at("file"));
}

Outcome get_file_torrent(const NodeRequest& request) {
    return ask_for_attachment(AttachmentRequest::Kind::torrent, request.path.at("file"));
}

}  // namespace api
