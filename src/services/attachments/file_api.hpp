// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <set>
#include <string>

#include "api/service_requests.hpp"
#include "base/latest.hpp"
#include "engine/view.hpp"
#include "http/http_server.hpp"

namespace attachments {

class FileKeeper;

/// Answers the requests about attached files.  Any thread may call the functions.
class FileApi {
  public:
    /// While the node rebuilds its state, `keeper` is null, and no request for a file arrives.
    FileApi(FileKeeper* keeper, bool is_closed, int swarm_port)
        : keeper_{keeper}, is_closed_{is_closed}, swarm_port_{swarm_port} {}

    /// Requires for both: the table of endpoints allows the request.
    void answer(const api::AttachmentRequest& what, const api::Request& request,
                const http::Respond& respond);
    http::UploadDecision accept(const api::Request& request, std::uint64_t bytes);

    /// The caller must have checked that anybody may see the file.
    http::Reply answer_picture(const api::Picture& picture);

    /// Makes the answer to a request for a transaction say whether its files are saved.
    http::Respond with_copies(const api::Request& request, http::Respond respond);
    /// Returns true for a few seconds while the files of a transaction in a block wait for their
    /// second copy.  Does not block.
    bool is_copying(const engine::View& view, const base::EntryId& transaction);
    /// `listener` is called on another thread when `is_copying` may have changed.
    void set_listener(std::function<void()> listener);

    /// The torrents for which the tracker answers, given that a client asks for this one.
    std::set<std::string> tracked_hashes(const std::string& asked);

  private:
    api::Response add_copies(api::Response response);

    FileKeeper* keeper_;
    bool is_closed_;
    int swarm_port_;
};

}  // namespace attachments
