// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <memory>
#include <string>

#include "api/request.hpp"
#include "api/service_requests.hpp"
#include "chain/valid_block.hpp"

namespace api {

/// Describes the registered functions.  A description needs the token from an old block and its
/// parsed source, so the catalog keeps each response until the function's record changes.  Only a
/// registration can make it grow.  Not thread-safe.
class FunctionCatalog {
  public:
    std::shared_ptr<const Response> respond(const FunctionRequest& request,
                                            const chain::ValidBlock& tip);

  private:
    struct Entry {
        std::string record;  // from which it was made
        base::Json summary;  // for the list
        std::shared_ptr<const Response> response;
    };

    /// Returns null if there is no such function.
    const Entry* find(const chain::ValidBlock& tip, const std::string& name, std::int64_t version);
    void update_list(const chain::ValidBlock& tip);

    std::map<std::string, Entry> entries_;  // by NAME@VERSION
    std::shared_ptr<const Response> list_;
    std::string listed_;  // the records functions/NAME from which the list was made
};

}  // namespace api
