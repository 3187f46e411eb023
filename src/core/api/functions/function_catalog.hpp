// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <memory>
#include <string>

#include "api/request.hpp"
#include "api/service_requests.hpp"
#include "chain/valid_block.hpp"
#include "lang/documentation.hpp"

namespace api {

/// Describes the registered functions.  A description needs the token from an old block and its
/// parsed source, so the catalog keeps each response until the function's record changes.  Only a
/// registration can make it grow.  Not thread-safe.
class FunctionCatalog {
  public:
    std::shared_ptr<const Response> respond(const FunctionRequest& request,
                                            const chain::ValidBlock& tip);

  private:
    /// The functions of a contract share it.
    struct Source {
        std::string id;
        std::string quoted;  // the text as a JSON string
        lang::Documentation documentation;
    };
    struct Entry {
        std::string record;                        // from which it was made
        base::Json summary;                        // for the list
        std::shared_ptr<const Response> response;  // without the source
        std::shared_ptr<const Source> source;      // null if the function has none
        std::size_t source_offset = 0;             // where canonical JSON has it in the body
    };

    /// Returns null if there is no such function.
    const Entry* find(const chain::ValidBlock& tip, const std::string& name, std::int64_t version);
    std::shared_ptr<const Source> share_source(const std::string& text);
    void update_list(const chain::ValidBlock& tip);

    std::map<std::string, Entry> entries_;                          // by NAME@VERSION
    std::map<std::string, std::shared_ptr<const Source>> sources_;  // by id
    std::shared_ptr<const Response> list_;
    std::string listed_;  // the records functions/NAME from which the list was made
};

}  // namespace api
