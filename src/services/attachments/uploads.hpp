// SPDX-License-Identifier: Apache-2.0
// `POST /v1/files`, and the question whether it would succeed.  Any thread may call the functions.
#pragma once
#include "http/http_server.hpp"

namespace attachments {

class FileKeeper;

/// Decides from the header.  `is_closed` is that of the network.  The result must not outlive the
/// keeper.  Requires: the caller is signed in.
http::UploadDecision accept_upload(FileKeeper& keeper, const api::Request& request,
                                   std::uint64_t bytes, bool is_closed);
/// Answers `GET /v1/files?size=N`.
api::Response answer_room_check(FileKeeper& keeper, const api::Request& request, bool is_closed);

}  // namespace attachments
