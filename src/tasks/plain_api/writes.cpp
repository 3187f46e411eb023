// SPDX-License-Identifier: Apache-2.0
#include "plain_api/writes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <exception>
#include <functional>
#include <optional>
#include <ranges>
#include <string>
#include <string_view>
#include <utility>

#include "api/access/same_origin.hpp"
#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/normal_texts.hpp"
#include "plain_api/final_reads.hpp"
#include "plain_api/flat_record.hpp"
#include "plain_api/given_values.hpp"
#include "plain_api/reads.hpp"
#include "plain_api/record_actions.hpp"
#include "plain_api/refusal.hpp"
#include "plain_api/submitter.hpp"

namespace plain_api {

namespace loose = base::loose;
using base::Json;
using Draft = Submitter::Draft;

namespace {

/// Checks the caller and the query, and returns the body.
Json admit_write(const api::Request& request) {
    if (request.caller.account_key.empty())
        throw Refusal{api::problem(403, "Forbidden",
                                   "A write needs the API key of a service account, because the "
                                   "node signs it. See `jotchain service-account --help`.")};
    const auto accepts = api::query_value(request.query, "accept_new_readers").value_or("true");
    if ((accepts != "true" && accepts != "false") ||
        !api::omit_query_parameter(api::omit_query_parameter(request.query, "force"),
                                   "accept_new_readers")
             .empty())
        throw Refusal{api::bad_request("A write takes its values and its _reason in the body, "
                                       "because proxies log URLs. Remove the query.")};
    if (!request.if_match.empty() && request.method == "POST")
        throw Refusal{api::bad_request("Only PATCH and DELETE take If-Match.")};
    return parse_body(request.body);
}

/// A program keeps working after a column is renamed.
Json use_current_names(const Table& table, const Json& body) {
    auto renamed = Json::object();
    for (const auto& [name, value] : loose::members_or_none(body)) {
        const auto current = table.find(name) != nullptr ? name : table.lineage.current_name(name);
        if (renamed.find(current) != nullptr)
            refuse_field(current,
                         current +
                             " was renamed, and the body has two of its names. Send only one.");
        renamed.set(current, name == kMissingMember ? use_current_names(table, value) : value);
    }
    return renamed;
}

/// A majority of the admins must not get the values of an organisation by changing the contract.
void check_readers(const Call& call, const client::ArgumentFields& fields) {
    if (api::query_value(call.request.query, "accept_new_readers") == "true") return;
    const auto opened = list_opened_arguments(call.state, fields);
    if (opened.empty()) return;
    throw Refusal{api::problem(
        409, "Conflict",
        fmt::format("The readers have changed. Only your organisation and those that you named "
                    "could read {}, and now others can. If you agree, add ?accept_new_readers=true "
                    "to the URL.",
                    fmt::join(opened, ", ")))};
}

/// A proxy that compresses makes a tag weak, as nginx does, or adds the coding, as Caddy does.
std::string_view undo_compression_marks(std::string_view tag) {
    if (tag.starts_with("W/")) tag.remove_prefix(2);
    for (const std::string_view suffix : {"-br", "-deflate", "-gzip", "-zstd"})
        if (tag.ends_with(suffix)) tag.remove_suffix(suffix.size());
    return tag;
}

/// A tag also matches if a shell has removed its quotes.
bool lists_revision(std::string header, const std::string& revision) {
    std::erase_if(header, [](char c) { return c == ' ' || c == '\t' || c == '"'; });
    return std::ranges::any_of(std::views::split(header, ','), [&](const auto& part) {
        const std::string_view tag{part.begin(), part.end()};
        return tag == "*" || undo_compression_marks(tag) == revision;
    });
}

/// Returns the record that the path names, if it has the revision that the caller expects.
Row read_expected_row(const Call& call, const Table& table, const Json& body) {
    using registers::kRevisionArgument;
    auto row = read_row(call, table, call.request.route.values.at("key"));
    const Json& revision = loose::member_or_null(row.flat, kRevisionArgument);
    const auto& header = call.request.if_match;
    if (!header.empty() && !lists_revision(header, base::write_json(revision)))
        refuse_stale_revision();
    const Json& named = loose::member_or_null(body, kRevisionArgument);
    if (!named.is_null() &&
        read_value(kRevisionArgument, Json::object({{"type", "integer"}}), named) != revision)
        refuse_stale_revision();
    return row;
}

struct FinalWrite {
    Json transaction;
    bool is_repeat = false;

    [[nodiscard]] const Json::Array& events() const {
        return client::list_of(client::member_of(transaction, "receipt"), "events");
    }

    [[nodiscard]] api::Response add_headers(api::Response response) const {
        response.headers.emplace_back("Jotchain-Transaction", client::text_of(transaction, "id"));
        if (is_repeat) response.headers.emplace_back("Idempotent-Replayed", "true");
        return response;
    }
};

FinalWrite submit_write(const Call& call, const Json& body,
                        const std::function<Draft()>& make) try {
    Submitter submitter{call, body};
    // Otherwise the writers of one record would refuse each other's revisions again and again.
    std::optional<Turns::Turn> record_turn;
    if (const auto& path = call.request.route.values; path.contains("key"))
        record_turn.emplace(call.turns, "record " + path.at("table") + '/' + path.at("key"));
    auto transaction = submitter.submit([&] {
        auto draft = make();
        check_readers(call, draft.fields);
        return draft;
    });
    return {std::move(transaction), submitter.is_repeat()};
} catch (const Refusal& refusal) {
    throw Refusal{confirm_refusal(call, refusal.response)};
}

/// The write has applied, so the answer is a success even if the record cannot be read any more.
api::Response present_written(const Call& call, const Table& table, const std::string& key) {
    try {
        auto response = read_final(call, [&](const Call& reading) {
            return present_record(read_row(reading, table, key).flat);
        });
        if (response.status == 200) return response;
    } catch (const std::exception&) {  // NOLINT(bugprone-empty-catch): the key is still an answer
    }
    return present_record(Json::object({{kKeyMember, key}}));
}

}  // namespace

api::Response create_record(const Call& call) {
    const auto body = admit_write(call.request);
    const auto table = find_table(call.state, call.request.route.values.at("table"));
    const auto written = submit_write(call, body, [&] {
        auto fields = find_action(call.state, table, registers::Verb::create);
        auto action = make_create({call.node, table, fields, use_current_names(table, body)});
        return Draft{std::move(fields), std::move(action)};
    });
    std::string key;  // only the last event has a running number
    for (const Json& event : written.events())
        key = loose::text_or_empty(loose::member_or_null(event, "data"), "key");
    auto response = present_written(call, table, key);
    response.status = 201;
    // A relative reference also works behind a proxy that adds a path.
    response.headers.emplace_back("Location", table.name + '/' + base::percent_encode(key));
    return written.add_headers(std::move(response));
}

api::Response update_record(const Call& call) {
    const auto body = admit_write(call.request);
    const auto& path = call.request.route.values;
    const auto table = find_table(call.state, path.at("table"));
    const auto written = submit_write(call, body, [&] {
        auto fields = find_action(call.state, table, registers::Verb::update);
        const bool merges = api::has_content_type(call.request, api::kMergePatchType);
        auto action =
            make_update({call.node, table, fields, use_current_names(table, body), merges},
                        read_expected_row(call, table, body));
        return Draft{std::move(fields), std::move(action), true};
    });
    return written.add_headers(present_written(call, table, path.at("key")));
}

api::Response delete_record(const Call& call) {
    const auto body = admit_write(call.request);
    const auto table = find_table(call.state, call.request.route.values.at("table"));
    const auto written = submit_write(call, body, [&] {
        auto fields = find_action(call.state, table, registers::Verb::remove);
        auto action =
            make_delete({call.node, table, fields, body}, read_expected_row(call, table, body));
        return Draft{std::move(fields), std::move(action)};
    });
    return written.add_headers({204, {}, {}, {}});
}

api::Response run_action(const Call& call) {
    const auto body = admit_write(call.request);
    const auto written = submit_write(call, body, [&] {
        auto fields = find_action(call.state, call.request.route.values.at("name"));
        auto action = read_members(fields.schema().document(), body);
        action.set("action", fields.action());
        auto normal = client::NormalTexts{call.node}.normalise(fields, action);
        check_normalised(fields.schema().document(), action, normal);
        return Draft{std::move(fields), std::move(normal)};
    });
    return written.add_headers(api::json_response(
        Json::object({{"events", written.events()},
                      {"transaction", client::text_of(written.transaction, "id")}})));
}

}  // namespace plain_api
