// SPDX-License-Identifier: Apache-2.0
// The requests for one file.  Any thread may call the functions.
#pragma once
#include "api/service_requests.hpp"
#include "http/http_server.hpp"

namespace attachments {

class FileKeeper;

http::Reply answer_download(FileKeeper& keeper, const base::Hash& root,
                            const api::Request& request);
/// Answers with 404 unless the file begins like PNG, JPEG or WebP.
http::Reply stream_picture(FileKeeper& keeper, const api::Picture& picture);
api::Response answer_file_status(FileKeeper& keeper, const base::Hash& root,
                                 const api::Request& request, int swarm_port);
void answer_file_torrent(FileKeeper& keeper, const base::Hash& root, const api::Request& request,
                         const http::Respond& respond);

}  // namespace attachments
