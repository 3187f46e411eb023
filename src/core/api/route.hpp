// SPDX-License-Identifier: Apache-2.0
// What a request knows of its row in the table of endpoints (endpoints.cpp).  Code that treats some
// endpoints differently asks their `Policy`, and never compares paths.
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace api {

/// What a request takes from the budget of its caller (api/access/limits.hpp).
enum class Cost : std::uint8_t {
    by_method,  // a safe method costs as much as a read, and any other as much as a command
    read,       // for a POST that pays for its processor time instead (node::ApiWorker)
    by_size,    // a command, and more for a large body
};

inline constexpr std::size_t kHttpBodyBytesMax = 128 * 1024;
/// A spreadsheet of 32 MiB, and 4 MiB for the choices of the user.
inline constexpr std::size_t kTableBodyBytesMax = 36 << 20;

/// A form with three files of 10 MB.
inline constexpr std::size_t kFormBodyBytesMax = 32 << 20;
inline constexpr const char* kFormType = "application/x-www-form-urlencoded";
/// An endpoint that takes kFormType also takes this.
inline constexpr const char* kFormWithFilesType = "multipart/form-data";

struct BodyLimit {
    std::uint64_t bytes = kHttpBodyBytesMax;
    std::string_view refusal = {};  // the sentence for a larger body
};

/// The line that a request leaves in the log (api/access/access_log.hpp).
enum class Logging : std::uint8_t { none, private_read, login, logout };

/// How a request refers to transactions.
enum class Subject : std::uint8_t {
    other,
    transaction_id,  // the path names one, and the response describes it
    transaction,     // the body is one, and the response can describe it
    batch,           // the body lists several
    dry_run,         // the body has the actions of one that is not signed
};

/// For whom an endpoint is made.  Pages of other origins can use only the last two (CORS).
enum class Audience : std::uint8_t {
    members,    // the node's own page, the commands and the libraries
    programs,   // the plain API, whose 401 also offers Basic authentication
    strangers,  // published views and the check page: no credentials, and a budget of their own
};

/// How the node treats a request before and after its handler.
struct Policy {
    Cost cost = Cost::by_method;
    BodyLimit body = {};
    Logging logging = Logging::none;
    Subject subject = Subject::other;
    bool is_paid_by_address = false;  // even if the caller has a wallet
    bool is_page_file = false;        // an address has another budget for these
    bool is_health_check = false;     // it is free, and may name any host
    bool is_link_target = false;      // a link on another site may open it
    bool works_during_rebuild = false;
    bool works_without_tls = false;  // for other machines too
    /// How the log of reads names the private values that the request or its task gets.
    std::string_view read_way = "list";
    Audience audience = Audience::members;
    /// A request that needs a login, and whose method is not safe, works with an API key only if
    /// this is set.
    bool takes_account_key = false;
    bool is_for_any_origin = false;  // any page may read the response, and none may frame it
};

struct Endpoint;

/// The decoded values of the parameters in a path, by name.
using PathValues = std::map<std::string_view, std::string>;

struct Route {
    const Endpoint* endpoint = nullptr;  // null if the table has no such row
    PathValues values = {};

    /// Returns the path of the row, such as /v1/blocks/{block}.  It is empty without a row.
    [[nodiscard]] std::string_view name() const;
    /// Returns the defaults if there is no row.
    [[nodiscard]] Policy policy() const;
};

/// `path` is percent-encoded.  HEAD finds the row of GET.
Route find_route(std::string_view method, std::string_view path);

/// Returns the methods that the path has, as the header Allow lists them.  It may be empty.
std::string list_methods(std::string_view path);
/// All rows of one path have the same audience.
Audience find_audience(std::string_view path);

}  // namespace api
