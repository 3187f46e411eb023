// SPDX-License-Identifier: Apache-2.0
#include "api/access/join_code.hpp"

#include <utility>

#include "base/json.hpp"
#include "base/loose_json.hpp"
#include "contract/contract.hpp"
#include "ledger/tx.hpp"

namespace api {

namespace {

constexpr std::string_view kJoinCodeAlphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr std::size_t kJoinCodeLength = 16;

std::string group_join_code(std::string code) {
    for (std::size_t at = 4; at < code.size(); at += 5) code.insert(at, 1, '-');
    return code;
}

std::string write_identity(const base::KeyId& key, const std::string& name,
                           const std::string& subject) {
    return base::text(key) + '.' + name + (subject.empty() ? "" : '\n' + subject);
}

std::string make_join_code(const std::string& text) {
    const auto hash = base::sha256(text);
    std::string code;
    for (std::size_t i = 0; i < kJoinCodeLength; ++i)
        code += kJoinCodeAlphabet[hash[i] % kJoinCodeAlphabet.size()];
    return group_join_code(std::move(code));
}

}  // namespace

const char* name_of(ledger::Post post) {
    switch (post) {
        case ledger::Post::staff: return "staff";
        case ledger::Post::first_manager: return "first_manager";
        case ledger::Post::manager: return "manager";
    }
    std::unreachable();
}

std::optional<Applicant> read_applicant(std::string_view token) {
    const auto jws = jose::parse_jws(token, jose::Typ::wallet);
    if (!jws) return std::nullopt;
    const auto payload = base::parse_json(jws->payload).value_or(base::Json{});
    const auto* name = payload.find("name");
    const auto* exp = payload.find("exp");
    if (!name || !name->string() || !exp || !exp->integer()) return std::nullopt;
    const auto* member = payload.find("sub");
    const auto subject = member && member->string() ? *member->string() : "";
    Applicant applicant{make_join_code(write_identity(jws->kid, *name->string(), subject)),
                        *name->string(),
                        jws->kid,
                        {*exp->integer()}};
    const auto id = subject.substr(subject.find('.') + 1);
    for (const auto post :
         {ledger::Post::staff, ledger::Post::first_manager, ledger::Post::manager})
        if (contract::is_name(id) && subject == ledger::staff_subject(id, post)) {
            applicant.organisation = id;
            applicant.post = post;
        }
    applicant.is_held = contract::is_name(id) && subject == ledger::held_subject(id);
    if (applicant.is_held) applicant.organisation = id;
    return applicant;
}

std::optional<OrganisationRequest> read_organisation_request(const base::Json& json) {
    using base::loose::text_or_empty;
    if (!base::has_members(json, {"manager", "name", "node"})) return std::nullopt;
    OrganisationRequest request{text_or_empty(json, "name"), text_or_empty(json, "manager"),
                                text_or_empty(json, "node")};
    const auto manager = read_applicant(request.manager_token);
    const auto node = read_applicant(request.node_token);
    if (!manager || !node || manager->post != ledger::Post::first_manager ||
        !node->organisation.empty() || manager->key == node->key || !ledger::is_label(request.name))
        return std::nullopt;
    request.manager = *manager;
    request.node = *node;
    const auto claims =
        base::parse_json(jose::parse_jws(request.manager_token, jose::Typ::wallet)->payload);
    request.manager.code =
        make_join_code(write_identity(manager->key, manager->name, text_or_empty(*claims, "sub")) +
                       '\n' + write_identity(node->key, node->name, "") + '\n' + request.name +
                       '\n' + text_or_empty(*claims, "aud"));
    return request;
}

base::Json to_json(const OrganisationRequest& request) {
    return base::Json::object(
        {{"manager", request.manager_token}, {"name", request.name}, {"node", request.node_token}});
}

std::optional<std::string> parse_join_code(std::string_view text) {
    std::string code;
    for (char c : text) {
        if (c == '-' || c == ' ') continue;
        if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
        if (c == 'O') c = '0';
        if (c == 'I' || c == 'L') c = '1';
        if (!kJoinCodeAlphabet.contains(c)) return std::nullopt;
        code += c;
    }
    if (code.size() != kJoinCodeLength) return std::nullopt;
    return group_join_code(std::move(code));
}

}  // namespace api
