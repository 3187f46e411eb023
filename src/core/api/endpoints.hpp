// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "api/access/login_request.hpp"
#include "api/access/peer_route.hpp"
#include "api/access/sign_on_request.hpp"
#include "api/admission/doubts.hpp"
#include "api/events/event_request.hpp"
#include "api/records/queries.hpp"
#include "api/request.hpp"
#include "api/service_requests.hpp"
#include "api/status/node_info.hpp"
#include "contract/disclosure.hpp"
#include "engine/event.hpp"
#include "engine/view.hpp"

namespace api {

/// Who may use an endpoint.  `refuse_access` in respond.cpp checks this for all endpoints.
enum class Access : std::uint8_t {
    outsiders,        // anyone, in a closed network too
    anyone,           // in a closed network, this is `signed_in`
    reader,           // api.key, an API key, or an access token with the scope `private`
    signed_in,        // api.key, an API key or any access token
    browser_command,  // an access token with the scope `browser`
    browser_page,     // an access token with the scope `page`
    held_key,         // an access token with the scope `sign`
    node_operator,    // api.key
    monitoring,       // api.key, or a metrics token, which the module `node` verifies
};

/// Tells the engine to do something.  The response follows when the engine has answered.
struct SubmitToken {
    std::string token;
    std::vector<contract::Disclosure> disclosures = {};
    Force force = {};
    /// Guards::prepare makes `find_doubts` of `transaction`, which is null for a malformed token.
    std::shared_ptr<const ledger::Transaction> transaction = {};
    engine::DoubtSearch find_doubts = {};
};
struct ExportBlocks {
    base::Height from;
    base::Height to;
};
using Command = std::variant<SubmitToken, ExportBlocks>;
/// Transactions that the engine gets in this order, until it refuses one.
struct SubmitBatch {
    std::vector<SubmitToken> tokens;
    std::optional<Response> refusal;  // of the transaction that follows them in the request
};

/// A file of blocks that the node seeds.  The module `node` reads it from the disk.
struct SeededFile {
    std::string name;
};
/// A file of the web page.  The module `node` contains their text.
struct PageFile {
    std::string name;  // as the client has sent it
};
/// A request to the BitTorrent tracker (api/tracker.hpp), whose state the module `node` keeps.
struct TrackerRequest {};
/// A request for the metrics (api/status/metrics.hpp), whose counters the module `node` keeps.
struct MetricsRequest {};

/// What a handler returns: the response, or what the node must do to get it.
using Outcome =
    std::variant<Response, Command, Query, PageFile, SeededFile, TrackerRequest, FunctionRequest,
                 WorkerRequest, LoginRequest, EventRequest, MetricsRequest, TableRequest,
                 AttachmentRequest, SubmitBatch, SignOnRequest, BackupRequest, OwnViewRequest,
                 ReadLogRequest, AccountRequest, PlainRequest, PublishedRequest, InboxRequest,
                 TunnelRequest, CheckRequest>;

/// A request for blocks or records.  The response to it depends on nothing else, so clients that
/// send the same request can share one response until the tip changes.
struct ChainRequest {
    const PathValues& path;
    const std::string& query;
    const chain::ValidBlock& tip;
    const ledger::Trie<chain::ValidBlockPtr>& blocks;  // by id, of all branches
};
using ChainHandler = Response (*)(const ChainRequest&);

/// Any other request.
struct NodeRequest {
    const PathValues& path;
    const Request& http;
    const engine::View& view;
    const NodeInfo& info;
};
using NodeHandler = Outcome (*)(const NodeRequest&);

/// The handler of an endpoint that a service answers.
template <auto request>
Outcome ask_service(const NodeRequest&) {
    return request;
}

struct Endpoint {
    std::string_view method;  // "GET", which includes HEAD, "POST", "PATCH" or "DELETE"
    std::string_view path;    // {name} matches one segment, for example /v1/blocks/{block}
    std::variant<ChainHandler, NodeHandler> handler;  // it answers, or names the service that does
    Access access;
    std::string_view summary;         // one sentence
    std::string_view body_type = {};  // the Content-Type that a POST or a PATCH must have
    Policy policy = {};
};

/// All endpoints of the HTTP API.
std::span<const Endpoint> endpoints();

}  // namespace api
