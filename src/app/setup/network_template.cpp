// SPDX-License-Identifier: Apache-2.0
#include "setup/network_template.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "client/client.hpp"
#include "client/clock.hpp"
#include "client/contracts/upload_plan.hpp"
#include "client/errors.hpp"
#include "client/sealing.hpp"
#include "lang/compiler.hpp"
#include "ledger/limits.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/tx.hpp"

namespace setup {

using namespace client;
using base::Json;

namespace {

Source read_template_file(const std::string& file, int generation) {
    if (std::error_code ignored; !std::filesystem::is_regular_file(file, ignored))
        throw UsageError{file + " is neither a template nor a file. Choose one of " +
                         list_template_names() + ", or pass the source of a contract."};
    auto source = compile_file(file, generation);
    if (source.contract.actions.empty())
        throw RefusedError{file + " has no actions. Add one, or pass --template none."};
    if (const auto tests = run_tests(source); tests.failed > 0)
        throw RefusedError{"No network was created, because tests of " + file + " failed.\n" +
                           tests.text};
    return source;
}

std::string sign_template_token(jose::Signer& admin, jose::Typ typ, Json payload) {
    payload.set("iat", now().seconds);
    return jose::sign_token(admin, typ, base::write_json(payload));
}

/// Returns the payload of the contract token.
Json add_part_uploads(const Source& source, std::vector<Json>& actions) {
    const auto parts = lang::split_contract(source.contract, source.text);
    for (const Json& part : parts.list()) actions.push_back(make_part_upload(part));
    return parts.token;
}

/// Returns the payload of the contract token.
Json add_whole_uploads(const Source& source, jose::Signer& admin, std::vector<Json>& actions) {
    actions.push_back(Json::object({{"action", "contract.upload"}, {"source", source.text}}));
    std::vector<std::string> ids;
    for (const auto& action : source.contract.actions) {
        const auto token =
            sign_template_token(admin, jose::Typ::function, lang::payload(action, {}));
        ids.push_back(base::hex(base::sha256(token)));
        actions.push_back(Json::object({{"action", "contract.upload"}, {"token", token}}));
    }
    return lang::contract_payload(source.contract, source.text, ids);
}

void add_contract_actions(const Source& source, jose::Signer& admin, std::vector<Json>& actions) {
    const auto payload = source.contract.file.has_parts()
                             ? add_part_uploads(source, actions)
                             : add_whole_uploads(source, admin, actions);
    const auto token = sign_template_token(admin, jose::Typ::contract, payload);
    actions.push_back(Json::object({{"action", "contract.register"}, {"token", token}}));
}

}  // namespace

NetworkTemplate::NetworkTemplate(const std::string& name, std::int64_t protocol_version)
    : name_{name}, built_in_{templates::find_built_in(name)} {
    const int generation = lang::choose_generation(protocol_version);
    if (built_in_ == nullptr)
        sources_.push_back(read_template_file(name, generation));
    else
        for (const auto& [path, text] : built_in_->sources)
            sources_.push_back(compile_template(path, text, find_utc_offset(), generation));
    choose_roles(contract::limit_wallet_roles(protocol_version));
}

void NetworkTemplate::choose_roles(contract::RoleLimit limit) {
    const auto give = [&](const std::string& role) {
        auto held = admin_roles_;
        held.insert({"admin", "miner", "witness", role});
        (limit.allows(held) ? admin_roles_ : surplus_roles_).insert(role);
    };
    for (const auto& source : sources_) all_roles_.merge(find_reader_roles(source.contract.file));
    std::ranges::for_each(all_roles_, give);
    reader_roles_ = admin_roles_;
    const auto is_held = [this](const std::string& role) {
        return role == "admin" || admin_roles_.contains(role);
    };
    for (const auto& source : sources_)
        for (const auto& action : source.contract.actions) {
            auto roles = action.roles;
            std::erase_if(roles, ledger::is_network_role);
            all_roles_.insert(roles.begin(), roles.end());
            if (!roles.empty() && std::ranges::none_of(action.roles, is_held)) give(roles.front());
        }
}

std::set<std::string> NetworkTemplate::list_personal_roles() const {
    auto roles = admin_roles_;
    if (built_in_ != nullptr)
        for (const auto& role : built_in_->withheld_roles) roles.erase(role);
    return roles;
}

bool NetworkTemplate::needs_version_2() const {
    return std::ranges::any_of(
        sources_, [](const Source& source) { return !source.contract.file.name.empty(); });
}

bool NetworkTemplate::needs_organisation() const {
    return std::ranges::any_of(sources_, [](const Source& source) {
        return std::ranges::any_of(source.contract.file.collections, [](const auto& collection) {
            return !collection.is_foreign && (collection.is_owned || collection.type.has_own);
        });
    });
}

void NetworkTemplate::check_version(std::int64_t version) const {
    if (version < 2 && needs_version_2())
        throw UsageError{"The template " + name_ +
                         " declares a contract, which needs protocol version 2. Leave out "
                         "--protocol-version 1, or choose another template."};
}

std::vector<Json> NetworkTemplate::sign_registration(jose::Signer& admin) const {
    std::vector<Json> actions;
    for (const auto& source : sources_) {
        if (!source.contract.file.name.empty()) {
            add_contract_actions(source, admin, actions);
            continue;
        }
        for (const auto& action : source.contract.actions)
            actions.push_back(ledger::register_function_action(sign_template_token(
                admin, jose::Typ::function, lang::payload(action, source.text))));
    }
    return actions;
}

std::string list_template_names() {
    std::vector<std::string> names;
    for (const auto& one : templates::list_built_in())
        if (!one.is_retired) names.push_back(one.name);
    return join(names);
}

void require_offered(const std::string& template_name) {
    const auto* named = templates::find_built_in(template_name);
    if (!template_name.empty() && (named == nullptr || !named->is_retired)) return;
    auto text = named == nullptr ? "The network needs a template."
                                 : "A new network cannot get the template " + named->name + '.';
    text += " Pass --template with the source of a contract, or with one of these names:";
    for (const auto& one : templates::list_built_in())
        if (!one.is_retired)
            text += fmt::format("\n  {:<12} {}", one.name, text_of(one.summary, "en"));
    throw UsageError{text};
}

}  // namespace setup
