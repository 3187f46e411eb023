// SPDX-License-Identifier: Apache-2.0
// The headers that all responses of the plain API and of published views get, refusals included.
#pragma once
#include <string>
#include <vector>

#include "api/request.hpp"

namespace api {

/// Whether the request comes from a page of one of these origins, and its endpoint is open to CORS.
bool is_cors_allowed(const Request& request, const std::vector<std::string>& cors_origins);

class AudienceHeaders {
  public:
    /// Only pages of `frame_origins` may show what is below /published/ in a frame.
    AudienceHeaders(const Request& request, const std::vector<std::string>& cors_origins,
                    const std::vector<std::string>& frame_origins);

    /// Returns the headers to add to this response.
    [[nodiscard]] Headers list_for(const Response& response) const;

  private:
    Headers common_;
    bool is_plain_api_;
    bool may_use_basic_;
};

}  // namespace api
