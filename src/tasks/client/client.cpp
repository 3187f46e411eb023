// SPDX-License-Identifier: Apache-2.0
#include "client/client.hpp"

#include "api/functions/functions.hpp"
#include "base/hash.hpp"
#include "base/percent.hpp"
#include "client/errors.hpp"
#include "client/node_reply.hpp"
#include "http/http_client.hpp"
#include "log/notes.hpp"

namespace client {

using base::Json;

namespace {

[[noreturn]] void refuse_answer(const std::string& why) {
    throw RefusedError{"The answer of the node is not valid: " + why +
                       ". The address may belong to another program, or to a node of another "
                       "version."};
}

/// Returns the value if it has the right type.
template <class Value>
const Value& checked(const Value* value, std::string_view member) {
    if (value == nullptr) refuse_answer("member " + std::string{member} + " has the wrong type");
    return *value;
}

/// Returns an empty string if the response has no such text.
std::string text_in_reply(const http::HttpReply& reply, std::string_view member) {
    const auto json = base::parse_json(reply.body).value_or(Json{});
    const Json* value = json.find(member);
    return value != nullptr && value->string() != nullptr ? *value->string() : "";
}

}  // namespace

bool has_code(const http::HttpReply& reply, std::string_view code) {
    return reply.status >= 400 && text_in_reply(reply, "code") == code;
}

bool is_absent(const http::HttpReply& reply) {
    return reply.status == 404 && text_in_reply(reply, "type").starts_with("/v1/errors/") &&
           !text_in_reply(reply, "detail").starts_with("No such endpoint");
}

Json read_reply(const http::HttpReply& reply) {
    auto json = base::parse_json(reply.body);
    if (reply.status >= 200 && reply.status < 300) {
        if (!json) refuse_answer("it is not JSON");
        return std::move(*json);
    }
    const auto member = [&json](const char* name) {
        const Json* value = json ? json->find(name) : nullptr;
        return value == nullptr ? nullptr : value->string();
    };
    const auto* detail = member("detail");
    std::string message = detail != nullptr ? *detail
                                            : "The node answered with HTTP status " +
                                                  std::to_string(reply.status) + '.';
    if (member("rule") != nullptr && member("name") != nullptr)
        message += " (rule " + *member("rule") + ' ' + *member("name") + ')';
    if (const Json* failure = json ? json->find("failure") : nullptr)
        message += " (" + place_of(*failure) + ')';
    if (json && json->find("doubts") != nullptr)
        message += " Nothing was saved. " + advise_force(*json);
    const auto* name = member("name");
    if (name != nullptr && *name == base::rule(base::Fault::needs_approval).name)
        throw NeedsApprovalError{message};
    throw RefusedError{message};
}

void throw_unconfirmed(const std::string& id, const std::string& why) {
    throw UnknownOutcomeError{why + " Transaction " + id +
                              " may have applied, or may still apply. `jotchain tx " + id +
                              "` shows its state."};
}

Json acceptance_of(const Json& transaction) {
    auto answer = Json::object(
        {{"id", text_of(transaction, "id")}, {"status", text_of(transaction, "status")}});
    if (transaction.find("private")) answer.set("private", text_of(transaction, "private"));
    return answer;
}

std::string id_of_transaction(std::string_view token) {
    return base::hex(base::sha256(token.substr(0, token.find('~'))));
}

std::string write_force_query(const std::string& force) {
    return force.empty() ? "" : "?force=" + base::percent_encode(force);
}

http::HttpReply post_transaction(const Node& node, std::string_view token,
                                 const DoubtAnswers& answers) {
    const auto id = id_of_transaction(token);
    http::HttpReply reply;
    std::string why;
    try {
        reply = node.send("POST", "/v1/tokens" + write_force_query(answers.force),
                          {"application/jwt", token});
        why = "The submission got HTTP status " + std::to_string(reply.status) + '.';
    } catch (const http::ConnectionError& error) {
        why = error.what();
    }
    if (const auto codes = join_doubt_codes(base::parse_json(reply.body).value_or(Json{}));
        !codes.empty() && answers.ask && answers.ask(text_in_reply(reply, "detail")))
        return post_transaction(
            node, token,
            {answers.force.empty() ? codes : answers.force + ',' + codes, answers.ask});
    const bool is_error = reply.status >= 400;
    if (!is_error && text_in_reply(reply, "id") == id) return reply;
    const bool is_refused =
        is_error && (reply.status == 503 || (reply.status < 500 && reply.status != 408));
    // A proxy may have sent the request twice, and a node that stops answers 503 at any point.
    const bool may_have_arrived = has_code(reply, "seq_used") ||
                                  (reply.status == 503 && text_in_reply(reply, "rule").empty());
    if (is_refused && !may_have_arrived) return reply;
    try {
        const auto found = node.send_with_retries("GET", "/v1/transactions/" + id);
        const bool is_unknown = is_absent(found) || has_code(found, "not_indexed") ||
                                text_in_reply(found, "status") == "lost" ||
                                text_in_reply(found, "status") == "dropped";
        if (!is_unknown)
            return {202, "application/json", base::write_json(acceptance_of(read_reply(found)))};
        if (is_refused) return reply;
    } catch (const std::runtime_error&) {
        // The first failure says more about the cause.
    }
    throw_unconfirmed(id, why);
}

Json read_acceptance(const http::HttpReply& reply) {
    auto accepted = read_reply(reply);
    if (accepted.find("warning") != nullptr)
        logging::write_note("warning: " + text_of(accepted, "warning"));
    return accepted;
}

Json submit_token(const Node& node, std::string_view token, const DoubtAnswers& answers) {
    return read_acceptance(post_transaction(node, token, answers));
}

const Json& member_of(const Json& answer, std::string_view member) {
    const Json* value = answer.find(member);
    if (value == nullptr) refuse_answer("member " + std::string{member} + " is missing");
    return *value;
}

std::string text_of(const Json& answer, std::string_view member) {
    return checked(member_of(answer, member).string(), member);
}

std::int64_t number_of(const Json& answer, std::string_view member) {
    return checked(member_of(answer, member).integer(), member);
}

bool flag_of(const Json& answer, std::string_view member) {
    return checked(member_of(answer, member).boolean(), member);
}

const Json::Array& list_of(const Json& answer, std::string_view member) {
    return checked(member_of(answer, member).array(), member);
}

Json::Array& mutable_list_of(Json& answer, std::string_view member) {
    return const_cast<Json::Array&>(list_of(answer, member));
}

std::vector<std::string> texts_of(const Json& answer, std::string_view member) {
    std::vector<std::string> texts;
    for (const Json& text : list_of(answer, member))
        texts.push_back(checked(text.string(), member));
    return texts;
}

const Json::Object& members_of(const Json& answer) {
    if (answer.members() == nullptr) refuse_answer("it is not an object");
    return *answer.members();
}

std::string place_of(const Json& failure) {
    text_of(failure, "function");
    for (const char* number : {"version", "line"})
        if (failure.find(number) != nullptr) number_of(failure, number);
    return api::place_of(failure);
}

base::NetworkId parse_network_id(const std::string& text) {
    const auto id = base::id_from_hex<base::NetworkId>(text);
    if (!id)
        throw UsageError{text +
                         " is not the id of a network, which `jotchain network show` prints."};
    return *id;
}

base::NetworkId request_network_id(const Node& node) {
    return parse_network_id(text_of(node.get("/v1/network"), "id"));
}

}  // namespace client
