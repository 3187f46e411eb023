// SPDX-License-Identifier: Apache-2.0
// Requests that need state besides the chain.  The module `node` keeps this state.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "base/hash.hpp"

namespace api {

/// A request to the FunctionCatalog.
struct FunctionRequest {
    std::optional<std::string> name = {};  // nullopt: the list of all functions
    std::int64_t version = 0;              // 0: the current one
    bool has_source = true;
};

/// A request that can compute for long or waits for the disk, so an HTTP thread must not handle it.
enum class WorkerRequest : std::uint8_t {
    dry_run,
    parse_register,
    attention,
    list_join_requests,
    add_join_request,
    add_organisation_request,
    find_join_request,
    decline_join_requests,
    describe_mail,
    subscribe_mail,
    confirm_mail,
    unsubscribe_mail,
};

/// A request that runs a task of the client inside the node (node::TableJobs).
struct TableRequest {
    enum class Kind : std::uint8_t {
        check_import,
        workbook,
        spreadsheet,
        statement,
        proposal,
        compile,
        cells,
        values
    };
    Kind kind = Kind::check_import;
    std::optional<std::string> action = {};  // of an import
};

/// A request about the views that the node keeps for the caller (module `own_views`).
enum class OwnViewRequest : std::uint8_t { list, save, remove };

/// A request for a page of the log of reads (module `read_log`), by someone who may see it.
struct ReadLogRequest {};

/// A request for an encrypted backup, or the client's word that it has all of it.
enum class BackupRequest : std::uint8_t { download, receipt };

/// Each of these is defined next to the rows of its endpoints.
enum class AccountRequest : std::uint8_t;    // api/services/account_endpoints.hpp
enum class CheckRequest : std::uint8_t;      // api/services/check_endpoints.hpp
enum class InboxRequest : std::uint8_t;      // api/services/inbox_endpoints.hpp
enum class PlainRequest : std::uint8_t;      // api/services/plain_endpoints.hpp
enum class PublishedRequest : std::uint8_t;  // api/services/published_endpoints.hpp

/// A file that a published view shows to anybody.
struct Picture {
    base::Hash root = {};
    std::int64_t size = 0;
    std::string key = {};  // as the record has it; empty if the file is not encrypted
};

/// A request about attached files.  The body of an upload can be larger than the memory.
struct AttachmentRequest {
    enum class Kind : std::uint8_t { room, upload, content, status, torrent };
    Kind kind = Kind::room;
    base::Hash root = {};  // of the last three
};

}  // namespace api
