// SPDX-License-Identifier: Apache-2.0
// The table of the HTTP API, after the handlers that only pass a request on.  The table decides
// which requests get 403, 404, 405 or 415, so a handler does not check that.  The folder
// `services` has further rows.
#include "api/endpoints.hpp"

#include <array>
#include <limits>
#include <span>

#include "api/access/backup_access.hpp"
#include "api/access/organisations.hpp"
#include "api/access/own_organisation.hpp"
#include "api/access/read_log_access.hpp"
#include "api/admission/submissions.hpp"
#include "api/batch_limits.hpp"
#include "api/contracts/contracts.hpp"
#include "api/contracts/parsed_registers.hpp"
#include "api/contracts/unerased_values.hpp"
#include "api/error_pages.hpp"
#include "api/events/changes.hpp"
#include "api/functions/functions.hpp"
#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/openapi.hpp"
#include "api/problems.hpp"
#include "api/records/attached_files.hpp"
#include "api/records/chain_reads.hpp"
#include "api/records/change_log.hpp"
#include "api/records/documents.hpp"
#include "api/records/entry_search.hpp"
#include "api/records/identifiers.hpp"
#include "api/records/keys.hpp"
#include "api/records/lists.hpp"
#include "api/records/private_values.hpp"
#include "api/records/proofs.hpp"
#include "api/records/seeded_files.hpp"
#include "api/records/totals.hpp"
#include "api/records/trails.hpp"
#include "api/respond.hpp"
#include "api/rights/acceptance.hpp"
#include "api/rights/wallet_rights.hpp"
#include "api/services/account_endpoints.hpp"
#include "api/services/check_endpoints.hpp"
#include "api/services/inbox_endpoints.hpp"
#include "api/services/login_endpoints.hpp"
#include "api/services/plain_endpoints.hpp"
#include "api/services/published_endpoints.hpp"
#include "api/status/health.hpp"
#include "api/status/protocol_switch.hpp"
#include "api/status/sign_on_status.hpp"
#include "api/status/sites.hpp"
#include "api/status/status.hpp"
#include "api/status/waiting_views.hpp"
#include "api/vouchers/voucher_endpoints.hpp"
#include "chain/genesis.hpp"
#include "ledger/limits.hpp"

namespace api {

using base::Fault;
using base::Json;

namespace {

Response get_changes(const ChainRequest& request) {
    return list_changes(request.tip, request.query);
}

Outcome list_functions(const NodeRequest&) { return FunctionRequest{}; }

Outcome get_function(const NodeRequest& request) {
    const auto& wanted = request.path.at("function");
    const auto at = wanted.find('@');
    std::int64_t version = 0;
    if (at != std::string::npos) {
        version = parse_number(std::string_view{wanted}.substr(at + 1)).value_or(0);
        if (version == 0) return bad_request("The path must end with NAME or NAME@VERSION.");
    }
    return FunctionRequest{wanted.substr(0, at), version,
                           query_value(request.http.query, "source") != "false"};
}

/// JOSE libraries use this to find the key that `kid` names.
Response get_jwks(const ChainRequest& request) {
    auto response = json_response(jwks_document(request.tip.state));
    response.type = "application/jwk-set+json";
    return response;
}

Outcome get_page(const NodeRequest&) { return PageFile{"index.html"}; }
Outcome get_style_sheet(const NodeRequest&) { return PageFile{"main.css"}; }
Outcome get_further_styles(const NodeRequest&) { return PageFile{"pages.css"}; }
Outcome get_script(const NodeRequest& request) { return PageFile{request.path.at("script")}; }
Outcome get_docs_index(const NodeRequest&) { return PageFile{"docs"}; }
Outcome get_docs_style(const NodeRequest&) { return PageFile{"docs/style.css"}; }
Outcome get_docs_page(const NodeRequest& request) {
    return PageFile{"docs/" + request.path.at("document")};
}

/// Proxies log URLs, so a query with a private value belongs in the body.
template <NodeHandler handler>
Outcome take_query_from_body(const NodeRequest& request) {
    const auto body = base::parse_json(request.http.body).value_or(Json{});
    const auto* query = base::has_members(body, {"query"}) ? body.find("query")->string() : nullptr;
    if (query == nullptr || query->size() > kHttpHeaderBytesMax)
        return bad_request(R"(The body must be {"query":"NAME=VALUE&…"}, with at most 16 KiB.)");
    auto http = request.http;
    http.query += '&' + *query;
    return handler({request.path, http, request.view, request.info});
}

Outcome check_import(const NodeRequest& request) {
    return TableRequest{TableRequest::Kind::check_import, request.path.at("action")};
}

template <TableRequest::Kind kind>
Outcome ask_table_jobs(const NodeRequest&) {
    return TableRequest{kind};
}

template <AttachmentRequest::Kind kind>
Outcome ask_attachments(const NodeRequest&) {
    return AttachmentRequest{kind};
}

Outcome get_health(const NodeRequest& request) { return health_response(request.info); }

Outcome get_readiness(const NodeRequest& request) {
    return readiness_response(request.view, request.info);
}

Response get_openapi(const ChainRequest&) {
    return {200, "application/json", openapi_text() + '\n', {}};
}

Outcome ask_tracker(const NodeRequest&) { return TrackerRequest{}; }

Outcome get_metrics(const NodeRequest&) { return MetricsRequest{}; }

/// Block 0 has these facts, and anyone who has the link can download it.
Outcome get_welcome(const NodeRequest& request) {
    const auto& genesis = *request.view.genesis;
    auto json = Json::object({{"closed", chain::is_closed(genesis)},
                              {"key_bits_max", request.view.tip->params().key_bits_max},
                              {"name", chain::network_name(genesis)},
                              {"network", genesis.id().hex()}});
    if (!request.info.peer_address.empty()) json.set("peer_address", request.info.peer_address);
    if (const auto& sign_on = request.info.sign_on)
        json.set("sign_on", Json::object({{"label", sign_on->label}}));
    return json_response(json);
}

Outcome open_tunnel(const NodeRequest& request) {
    jose::Verifier verifier;
    auto tunnel = admit_tunnel(request.http, request.view, request.info, verifier);
    return tunnel ? Outcome{std::move(*tunnel)} : Outcome{std::move(tunnel.error())};
}

Outcome get_network(const NodeRequest& request) {
    auto json = network_document(request.view, request.info);
    json.set("closed", chain::is_closed(*request.view.genesis));
    return json_response(json);
}

Outcome get_status(const NodeRequest& request) {
    return json_response(status_document(request.view, request.info));
}

Outcome get_sites(const NodeRequest& request) {
    return json_response(describe_sites(request.view, request.info));
}

Outcome get_switch_warnings(const NodeRequest& request) {
    const auto json = base::parse_json(request.http.body);
    const auto* actions =
        json && base::has_members(*json, {"actions"}) ? json->find("actions")->array() : nullptr;
    if (actions == nullptr || actions->size() > ledger::kActionsMax)
        return bad_request(R"(The body must be {"actions":[ACTION,…]}, with at most 64 actions.)");
    return json_response(
        Json::object({{"warnings", warn_of_switch(*actions, request.view, request.info)}}));
}

Outcome get_chain(const NodeRequest& request) {
    return json_response(chain_document(request.view));
}

Outcome get_events(const NodeRequest& request) {
    auto wanted = parse_event_request(request.http.query);
    if (!wanted) return bad_request(wanted.error());
    return std::move(*wanted);
}

Outcome get_transaction(const NodeRequest& request) {
    return search_entry(request, answer_transaction);
}

/// Also accepts the thumbprint of the wallet's current key, which differs from the id if the key
/// was replaced.
Outcome get_wallet(const NodeRequest& request) {
    const auto id = base::id_from_text<base::WalletId>(request.path.at("wallet"));
    if (!id) return refused({Fault::bad_base64url, "expected the id of a wallet"});
    const auto& state = request.view.tip->state;
    auto wallet = ledger::find_wallet(state, *id);
    if (!wallet) wallet = ledger::find_wallet_by_key(state, base::KeyId{id->hash});
    if (!wallet) return not_found(std::string{base::rule(Fault::unknown_wallet).text});
    return json_response(wallet_document(request.view, *wallet));
}

// ---- the table ----

using enum Access;

constexpr std::string_view kNoBody;

constexpr Policy kStartPage{.is_page_file = true, .is_link_target = true};
constexpr Policy kPageFile{.is_page_file = true};
constexpr Policy kLivenessCheck{.is_health_check = true, .works_during_rebuild = true};
constexpr Policy kReadinessCheck{.is_health_check = true};
constexpr Policy kAlsoDuringRebuild{.works_during_rebuild = true};
/// BitTorrent clients refuse a tracker with a self-signed certificate.
constexpr Policy kAlsoWithoutTls{.works_without_tls = true};
constexpr Policy kReadsPrivateValues{.logging = Logging::private_read};
constexpr Policy kPostsQuery{.cost = Cost::read};
constexpr Policy kPostsPrivateQuery{
    .cost = Cost::read, .logging = Logging::private_read, .takes_account_key = true};
constexpr Policy kNamesTransaction{.subject = Subject::transaction_id};
constexpr Policy kSubmitsTransaction{.subject = Subject::transaction};
constexpr Policy kSubmitsBatch{
    .cost = Cost::by_size, .body = kBatchBody, .subject = Subject::batch};
constexpr Policy kTriesActions{.cost = Cost::read, .subject = Subject::dry_run};
constexpr Policy kTakesTable{
    .body = {kTableBodyBytesMax, "The file is larger than 32 MiB. Split it."}};
/// The module `attachments` limits a file, because it knows the caller's quota and the free space.
constexpr Policy kTakesFile{.body = {std::numeric_limits<std::uint64_t>::max()},
                            .takes_account_key = true};

constexpr Policy with_way(std::string_view read_way, Policy policy = kReadsPrivateValues) {
    policy.read_way = read_way;
    return policy;
}

constexpr Policy also_for_accounts(Policy policy) {
    policy.takes_account_key = true;
    return policy;
}

constexpr std::array kEndpoints{
    Endpoint{"GET", "/", get_page, outsiders, "Returns the web page.", kNoBody, kStartPage},
    Endpoint{"GET", "/app/main.css", get_style_sheet, outsiders,
             "Returns the style sheet of the web page.", kNoBody, kPageFile},
    Endpoint{"GET", "/app/pages.css", get_further_styles, outsiders,
             "Returns the styles that the web page loads after its first screen.", kNoBody,
             kPageFile},
    Endpoint{"GET", "/app/{script}", get_script, outsiders, "Returns a script of the web page.",
             kNoBody, kPageFile},
    Endpoint{"GET", "/docs", get_docs_index, outsiders, "Lists the documents of this program."},
    Endpoint{"GET", "/docs/style.css", get_docs_style, outsiders,
             "Returns the style sheet of the documents."},
    Endpoint{"GET", "/docs/{document}", get_docs_page, outsiders,
             "Returns a document as a web page."},
    Endpoint{"GET", "/healthz", get_health, outsiders, "Says whether the loop of the node runs.",
             kNoBody, kLivenessCheck},
    Endpoint{"GET", "/readyz", get_readiness, outsiders,
             "Says whether the node is synchronised and takes transactions.", kNoBody,
             kReadinessCheck},
    Endpoint{"GET", "/v1/openapi.json", get_openapi, outsiders,
             "Describes this API in OpenAPI 3.1."},
    Endpoint{"GET", "/v1/errors/{code}", get_error_page, outsiders,
             "Explains what an error means, and what to do."},
    Endpoint{"GET", "/metrics", get_metrics, monitoring,
             "Returns the metrics of this node in the text format of Prometheus."},
    Endpoint{"GET", "/announce", ask_tracker, outsiders,
             "Answers BitTorrent clients, as the tracker for the torrents of this node.", kNoBody,
             kAlsoWithoutTls},
    Endpoint{"GET", "/v1/peer", open_tunnel, outsiders,
             "Opens a WebSocket that carries the BitTorrent connection of another node."},
    Endpoint{"GET", "/.well-known/jwks.json", get_jwks, anyone,
             "Returns the public keys of the registered wallets as a JWK Set."},
    Endpoint{"GET", "/v1/welcome", get_welcome, outsiders,
             "Returns the id and the name of the network, whether it is closed, and the size for "
             "new keys."},
    Endpoint{"GET", "/v1/network", get_network, anyone,
             "Returns the name, the parameters and the magnet link of the network."},
    Endpoint{"GET", "/v1/status", get_status, anyone,
             "Returns the status of this node, and what its operator should do.", kNoBody,
             kAlsoDuringRebuild},
    Endpoint{"GET", "/v1/sites", get_sites, signed_in,
             "Returns the nodes of all members, and how many more of them may fail."},
    Endpoint{"GET", "/v1/chain", get_chain, anyone, "Returns the best chain and its branches."},
    Endpoint{"GET", "/v1/events", get_events, anyone,
             "Sends changes of blocks, records and transactions as server-sent events."},
    Endpoint{"GET", "/v1/changes", get_changes, anyone,
             "Lists the final changes of records from a position on, oldest first."},
    Endpoint{"GET", "/v1/blocks", list_blocks, anyone, "Lists blocks, newest first."},
    Endpoint{"GET", "/v1/blocks/{block}", get_block, anyone,
             "Returns the block with this height or id."},
    Endpoint{"GET", "/v1/transactions/{transaction}", get_transaction, anyone,
             "Returns a transaction and its status.", kNoBody, kNamesTransaction},
    Endpoint{"GET", "/v1/applied", list_applied, anyone,
             "Says which of the given transactions recent blocks have applied."},
    Endpoint{"POST", "/v1/dry-run", ask_service<WorkerRequest::dry_run>, anyone,
             "Says what a transaction would change.", "application/json", kTriesActions},
    Endpoint{"POST", "/v1/protocol-check", get_switch_warnings, anyone,
             "Says what stands against a change of the protocol version.", "application/json"},
    Endpoint{"POST", "/v1/import/{action}", check_import, signed_in,
             "Reads a spreadsheet, and says what its rows would change.",
             "application/octet-stream", also_for_accounts(with_way("check", kTakesTable))},
    Endpoint{"POST", "/v1/workbook", ask_table_jobs<TableRequest::Kind::workbook>, signed_in,
             "Returns rows as an .xlsx file.", "application/json", also_for_accounts(kTakesTable)},
    Endpoint{"POST", "/v1/spreadsheets", ask_table_jobs<TableRequest::Kind::spreadsheet>, anyone,
             "Exports a list or the change log as CSV or .xlsx.", "application/json",
             with_way("export", kTakesTable)},
    Endpoint{"POST", "/v1/statements", ask_table_jobs<TableRequest::Kind::statement>, signed_in,
             "Makes a file that proves whole collections and their changes.", "application/json",
             also_for_accounts(with_way("statement", {}))},
    Endpoint{"POST", "/v1/design/proposal", ask_table_jobs<TableRequest::Kind::proposal>, signed_in,
             "Reads a spreadsheet, and proposes the source of a register for it.",
             "application/octet-stream", with_way("check", kTakesTable)},
    Endpoint{"POST", "/v1/design/compile", ask_table_jobs<TableRequest::Kind::compile>, signed_in,
             "Edits and compiles a source, and says what registering it would change.",
             "application/json", with_way("check", kTakesTable)},
    Endpoint{"POST", "/v1/design/cells", ask_table_jobs<TableRequest::Kind::cells>, signed_in,
             "Says which texts an import could not convert to a type.", "application/json",
             kTakesTable},
    Endpoint{"POST", "/v1/design/values", ask_table_jobs<TableRequest::Kind::values>, signed_in,
             "Checks the formulas of a button, and computes them for some records.",
             "application/json", with_way("list", {})},
    Endpoint{"GET", "/v1/attention", ask_service<WorkerRequest::attention>, anyone,
             "Lists waiting and refused transactions, open changes and requests to join."},
    Endpoint{"GET", "/v1/attention/views", list_waiting_views, signed_in,
             "Counts the records that wait for the caller, in each view that calls for attention."},
    Endpoint{"GET", "/v1/mail", ask_service<WorkerRequest::describe_mail>, signed_in,
             "Says whether the caller gets the daily mail."},
    Endpoint{"POST", "/v1/mail/subscribe", ask_service<WorkerRequest::subscribe_mail>, signed_in,
             "Sends a code to a new address, or changes the language of the daily mail.",
             "application/json"},
    Endpoint{"POST", "/v1/mail/confirm", ask_service<WorkerRequest::confirm_mail>, signed_in,
             "Confirms an address with its code.", "application/json"},
    Endpoint{"POST", "/v1/mail/unsubscribe", ask_service<WorkerRequest::unsubscribe_mail>,
             signed_in, "Ends the daily mail, and deletes the address.", "application/json"},
    Endpoint{"GET", "/v1/join-requests", ask_service<WorkerRequest::list_join_requests>, anyone,
             "Lists the requests to join that wait on this node."},
    Endpoint{"POST", "/v1/join-requests", ask_service<WorkerRequest::add_join_request>, outsiders,
             "Keeps a wallet token until an admin or a manager answers.", "application/jwt"},
    Endpoint{"POST", "/v1/join-requests/decline", ask_service<WorkerRequest::decline_join_requests>,
             signed_in, "Removes requests to join, for an admin, a manager or the operator.",
             "application/json"},
    Endpoint{"POST", "/v1/organisation-requests",
             ask_service<WorkerRequest::add_organisation_request>, outsiders,
             "Keeps the request of a new organisation, with its manager and its node.",
             "application/json"},
    Endpoint{"GET", "/v1/organisation-requests/{request}",
             ask_service<WorkerRequest::find_join_request>, outsiders,
             "Says whether the request of an organisation still waits."},
    Endpoint{"GET", "/v1/functions", list_functions, anyone,
             "Lists the functions with their schemas, roles and examples."},
    Endpoint{"GET", "/v1/functions/{function}", get_function, anyone,
             "Returns the current version of a function, or the version in NAME@VERSION."},
    Endpoint{"GET", "/v1/contracts", list_contracts, anyone,
             "Lists the contracts with their functions and collections."},
    Endpoint{"GET", "/v1/contracts/{contract}", get_contract, anyone,
             "Returns a contract with its source."},
    Endpoint{
        "GET", "/v1/uploads/{wallet}", list_uploaded_parts, anyone,
        "Lists the parts of contracts that an admin has uploaded, and that are not registered."},
    Endpoint{"GET", "/v1/registers", list_parsed_registers, anyone,
             "Lists the contracts with their tables, columns, rights, views and forms."},
    Endpoint{"GET", "/v1/registers/{contract}", get_parsed_register, anyone,
             "Returns the tables, columns, rights, views and forms of a contract."},
    Endpoint{"POST", "/v1/registers", ask_service<WorkerRequest::parse_register>, anyone,
             "Returns the same for a draft, a proposal or an earlier version of a contract.",
             "application/json"},
    Endpoint{"GET", "/v1/organisations", list_organisations, anyone, "Lists the organisations."},
    Endpoint{"GET", "/v1/organisations/{organisation}", get_organisation, anyone,
             "Returns an organisation with its staff."},
    Endpoint{"GET", "/v1/wallets/{wallet}", get_wallet, anyone, "Returns a registered wallet."},
    Endpoint{"GET", "/v1/wallets/{wallet}/organisation-plan", plan_own_organisation, anyone,
             "Plans the organisation that an admin needs for service accounts."},
    Endpoint{"GET", "/v1/state/{collection}", get_protocol_collection, anyone,
             "Returns the records of a collection of the protocol."},
    Endpoint{"GET", "/v1/state/{collection}/{key}", get_record, anyone, "Returns a record."},
    Endpoint{"GET", "/v1/private/{collection}", list_private_records, reader,
             "Lists, sorts and searches records with their private values.", kNoBody,
             kReadsPrivateValues},
    Endpoint{"GET", "/v1/private/{collection}/{key}/history", list_private_versions, reader,
             "Lists the versions of a record with their private values.", kNoBody,
             with_way("history")},
    Endpoint{"GET", "/v1/private/{collection}/{key}", get_private_record, reader,
             "Returns a record with its private values.", kNoBody, with_way("record")},
    Endpoint{"POST", "/v1/disclosures", find_disclosures, reader,
             "Returns private values that records had at given heights.", "application/json",
             also_for_accounts(with_way("statement"))},
    Endpoint{"GET", "/v1/disclosures/{transaction}", get_disclosures, reader,
             "Returns the private values of a dropped or refused transaction to its sender.",
             kNoBody, with_way("resubmission")},
    Endpoint{"GET", "/v1/collections", list_collections, anyone,
             "Lists the collections, and counts their records."},
    Endpoint{"GET", "/v1/records/{collection}", list_records, anyone,
             "Lists, sorts and searches the records of a collection."},
    Endpoint{"GET", "/v1/totals/{collection}", get_totals, anyone,
             "Counts and adds up the records that a list would have, also in groups.", kNoBody,
             with_way("totals", {})},
    Endpoint{"GET", "/v1/totals/{collection}/private", get_private_totals, reader,
             "Counts, adds up and groups records with their private values.", kNoBody,
             with_way("totals")},
    Endpoint{"GET", "/v1/keys/{collection}", list_keys, anyone,
             "Lists the keys of all records that a list would have."},
    Endpoint{"GET", "/v1/keys/{collection}/private", list_private_keys, reader,
             "Lists the keys of the records that meet conditions on private values.", kNoBody,
             kReadsPrivateValues},
    Endpoint{"POST", "/v1/private/{collection}", take_query_from_body<list_private_records>, reader,
             "Answers as GET does, but takes the query in the body.", "application/json",
             kPostsPrivateQuery},
    Endpoint{"POST", "/v1/totals/{collection}/private", take_query_from_body<get_private_totals>,
             reader, "Answers as GET does, but takes the query in the body.", "application/json",
             with_way("totals", kPostsPrivateQuery)},
    Endpoint{"POST", "/v1/keys/{collection}/private", take_query_from_body<list_private_keys>,
             reader, "Answers as GET does, but takes the query in the body.", "application/json",
             kPostsPrivateQuery},
    Endpoint{"POST", "/v1/records/{collection}", take_query_from_body<list_records>, anyone,
             "Answers as GET does, but takes the query in the body.", "application/json",
             kPostsQuery},
    Endpoint{"POST", "/v1/totals/{collection}", take_query_from_body<get_totals>, anyone,
             "Answers as GET does, but takes the query in the body.", "application/json",
             with_way("totals", kPostsQuery)},
    Endpoint{"POST", "/v1/keys/{collection}", take_query_from_body<list_keys>, anyone,
             "Answers as GET does, but takes the query in the body.", "application/json",
             kPostsQuery},
    Endpoint{"GET", "/v1/rights", get_rights, signed_in,
             "Says what a wallet may read on this node, and what it may write."},
    Endpoint{"POST", "/v1/rights/acceptances", save_acceptance, reader,
             "Lets a manager accept the reading rights of a contract on this node.",
             "application/json", kReadsPrivateValues},
    Endpoint{"GET", "/v1/own-views", ask_service<OwnViewRequest::list>, reader,
             "Lists the views with private filters that the caller has saved on this node.",
             kNoBody, with_way("saved_view")},
    Endpoint{"POST", "/v1/own-views", ask_service<OwnViewRequest::save>, reader,
             "Saves a view for the caller, or replaces the one with its id.", "application/json",
             with_way("saved_view")},
    Endpoint{"POST", "/v1/own-views/remove", ask_service<OwnViewRequest::remove>, reader,
             "Deletes a view of the caller.", "application/json", with_way("saved_view")},
    Endpoint{"POST", "/v1/keys", find_keys, anyone,
             "Finds the keys of records that are the given texts, or look like them.",
             "application/json"},
    Endpoint{"POST", "/v1/identifiers/{collection}", list_next_identifiers, anyone,
             "Returns the next numbers of a key or a unique column.", "application/json"},
    Endpoint{"GET", "/v1/transactions", list_transactions, anyone,
             "Lists the transactions in blocks, newest first."},
    Endpoint{"GET", "/v1/history/{collection}/{key}", list_versions, anyone,
             "Lists the versions of a record, newest first."},
    Endpoint{"GET", "/v1/mentions/{collection}", list_mentions, anyone,
             "Lists the keys of the records that have or had a text, also of deleted ones."},
    Endpoint{"GET", "/v1/unerased/{collection}", list_unerased, anyone,
             "Lists the records that have or keep private values, also deleted ones."},
    Endpoint{"GET", "/v1/change-log", list_change_log, anyone,
             "Lists the changes of a period with their authors and reasons, newest first."},
    Endpoint{"GET", "/v1/change-log/private", list_private_change_log, reader,
             "Lists the changes of a period with their private values and reasons.", kNoBody,
             with_way("change_log")},
    Endpoint{"GET", "/v1/reads", list_reads, reader,
             "Lists who was given private values by this node, newest first.", kNoBody,
             kReadsPrivateValues},
    Endpoint{"GET", "/v1/trails/{collection}", get_trail, anyone,
             "Returns the final entries of a trail, as lines of a label and a body."},
    Endpoint{
        "GET", "/v1/proofs", get_proof, anyone,
        "Returns one proof for several records: what they contain, or that they do not exist."},
    Endpoint{"GET", "/v1/proofs/{collection}/{key}", get_record_proof, anyone,
             "Returns a proof of what a record contains, or that it does not exist."},
    Endpoint{"GET", "/v1/proofs/{transaction}", get_transaction_proof, anyone,
             "Returns a proof of what a transaction did."},
    Endpoint{"GET", "/v1/succession", get_succession, anyone,
             "Returns the votes that lead from a final block to the last one."},
    Endpoint{"GET", "/v1/vouchers", get_vouchers, anyone,
             "Returns the time stamps and cosignatures of outsiders that cover a block."},
    Endpoint{"GET", "/v1/checkpoint", get_checkpoint, anyone,
             "Returns the root of all final blocks, and a proof that it continues an earlier one."},
    Endpoint{"GET", "/v1/files", ask_attachments<AttachmentRequest::Kind::room>, signed_in,
             "Says whether the node would take a file of this size from the caller."},
    Endpoint{"POST", "/v1/files", ask_attachments<AttachmentRequest::Kind::upload>, signed_in,
             "Stores a file, and returns the value with which a record names it.",
             "application/octet-stream", kTakesFile},
    Endpoint{"GET", "/v1/files/{file}", get_seeded_file, outsiders,
             "Returns an attached file, or a file of blocks or a range of its bytes.", kNoBody,
             with_way("file", {})},
    Endpoint{"GET", "/v1/files/{file}/status", get_file_status, anyone,
             "Says whether this node and others keep an attached file."},
    Endpoint{"GET", "/v1/files/{file}/torrent", get_file_torrent, anyone,
             "Returns the .torrent file of an attached file, which the node then seeds."},
    Endpoint{"GET", "/v1/torrents", list_torrents, outsiders,
             "Lists the .torrent files of all that this node seeds to mirrors."},
    Endpoint{"GET", "/v1/torrents/{file}", get_torrent, outsiders,
             "Returns a .torrent file that names this node as the tracker."},
    Endpoint{"POST", "/v1/tokens", submit_token, anyone, "Submits a transaction.",
             "application/jwt", kSubmitsTransaction},
    Endpoint{"POST", "/v1/batches", submit_tokens, anyone,
             "Submits transactions in their order, until one is refused.", "application/json",
             kSubmitsBatch},
    Endpoint{"POST", "/v1/backup", download_backup, reader,
             "Returns a backup that only the recovery sheet of the node opens.", "application/json",
             with_way("backup", {})},
    Endpoint{"POST", "/v1/backup/receipt", confirm_backup, reader,
             "Confirms that a backup has arrived completely, so that it counts.",
             "application/json"},
    Endpoint{"POST", "/v1/exports", export_blocks, node_operator,
             "Exports blocks to `blocks.txt` and seeds the file.", "application/json"},
};

std::vector<Endpoint> join_endpoints() {
    std::vector<Endpoint> all{kEndpoints.begin(), kEndpoints.end()};
    for (const auto rows : {login_endpoints(), account_endpoints(), plain_endpoints(),
                            published_endpoints(), inbox_endpoints(), check_endpoints()})
        all.insert(all.end(), rows.begin(), rows.end());
    return all;
}

}  // namespace

std::span<const Endpoint> endpoints() {
    static const auto all = join_endpoints();
    return all;
}

}  // namespace api
