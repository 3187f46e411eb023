// SPDX-License-Identifier: Apache-2.0
#include "client/organisations/value_readers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "api/functions/opened_arguments.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/argument_fields.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "contract/contract.hpp"
#include "contract/disclosure.hpp"
#include "ledger/actions.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "registers/access/reader_sources.hpp"
#include "registers/schema.hpp"

namespace client {

namespace loose = base::loose;
using base::Json;
using contract::kReadersArgument;

namespace {

/// The node may be too old to report this itself.
void refuse_new_readers(const Node& node, const std::string& name, const Json& params) {
    if (number_of(node.get("/v1/state/functions/" + name), "version") == 1) return;
    const auto functions = node.get("/v1/state/functions");
    Json::Array versions;
    for (const auto& [key, function] : members_of(functions))
        if (key.starts_with(name + '@')) versions.push_back(function);
    const auto opened = api::find_opened_arguments(params, versions);
    if (!opened || !flag_of(*opened, "restricted")) return;
    throw RefusedError{fmt::format(
        "The readers have changed. In version {} of {}, only your organisation and those that "
        "you named could read {}. Now others can, and a public value can never be erased. "
        "`jotchain actions {}` shows which fields are private. If you agree, run `jotchain "
        "submit` or `jotchain import` with --accept-new-readers.",
        number_of(*opened, "version"), name, fmt::join(texts_of(*opened, "arguments"), ", "),
        name)};
}

/// Returns an empty text if the source names nobody.
std::string find_declared_reader(const Node& node, const registers::ReaderSource& source,
                                 const Json& action) {
    if (const auto* named = registers::find_argument(action, source.argument).string())
        return *named;
    const Json& key = registers::find_argument(action, source.key);
    const auto text = key.string() != nullptr ? *key.string() : base::write_json(key);
    if (key.is_null() || !contract::is_name(source.collection) || !contract::is_record_key(text))
        return {};
    const auto page =
        node.get("/v1/records/" + source.collection + "?key=" + base::percent_encode(text));
    const auto& records = list_of(page, "records");
    return records.empty() ? ""
                           : loose::text_or_empty(member_of(records[0], "value"), source.member);
}

std::string describe_call_readers(const Node& node, const Json& wallet, const Json& action) {
    std::vector<std::string> names;
    for (const auto& id : list_call_readers(wallet, action))
        names.push_back(
            fmt::format("{} ({})", id, text_of(request_organisation(node, id), "name")));
    return fmt::format("The private values of {} are only for {}.", text_of(action, "action"),
                       fmt::join(names, ", "));
}

}  // namespace

std::set<std::string> list_call_readers(const Json& wallet, const Json& action) {
    const auto named = loose::list_texts(action, kReadersArgument);
    std::set<std::string> readers{named.begin(), named.end()};
    readers.insert(organisation_of(wallet));
    return readers;
}

bool has_private_arguments(const Json& params, const Json& action) {
    bool is_found = false;
    registers::rewrite_value({params}, action, [&](const registers::SchemaPart& part, Json& value) {
        is_found = is_found || (part.is_sealed && value != Json{Json::Array{}});
        return !is_found && !part.is_sealed;
    });
    return is_found;
}

void add_further_readers(Json& action, const std::vector<std::string>& further) {
    const Json* given = action.find(kReadersArgument);
    if (given != nullptr && given->array() == nullptr) return;  // sealing reports this
    auto readers = given != nullptr ? *given->array() : Json::Array{};
    for (const auto& id : further)
        if (!std::ranges::contains(readers, Json{id})) readers.emplace_back(id);
    action.set(kReadersArgument, std::move(readers));
}

void add_declared_readers(const Node& node, const Json& params, Json& action) {
    const auto sources = registers::read_reader_sources(params);
    if (sources.empty() || !has_private_arguments(params, action)) return;
    for (const auto& source : sources)
        if (const auto id = find_declared_reader(node, source, action); !id.empty())
            add_further_readers(action, {id});
}

void check_receiving_node(const Node& node, const Json& wallet, const Json::Array& sealed_actions) {
    if (organisation_of(wallet).empty()) return;
    Json status;
    for (const Json& action : sealed_actions) {
        if (action.find(kReadersArgument) == nullptr) continue;
        if (wallet.find("revoked") &&
            request_organisation(node, organisation_of(wallet)).find("suspended"))
            throw RefusedError{"Nothing was sent, because the organisation " +
                               organisation_of(wallet) +
                               " is suspended. Only the admins can end that."};
        if (status.is_null()) status = node.get("/v1/status");
        const auto receiver = organisation_of(status);
        if (!receiver.empty() && list_call_readers(wallet, action).contains(receiver)) continue;
        throw RefusedError{base::Refusal{
            base::Fault::wrong_organisation,
            fmt::format("nothing was sent, because the node belongs to {}, and you to {}",
                        receiver.empty() ? "no organisation" : receiver, organisation_of(wallet))}};
    }
}

std::vector<std::string> choose_readers(const Node& node, const jose::Signer& signer,
                                        const ReaderChoice& choice, Json::Array& actions) {
    if (std::ssize(choice.further) > contract::kFurtherReadersMax)
        throw UsageError{"--readers takes at most 8 organisations."};
    const auto wallet = node.find("/v1/wallets/" + base::text(signer.key().id())).value_or(Json{});
    if (organisation_of(wallet).empty()) {
        if (choice.further.empty()) return {};
        throw UsageError{"Only the staff of an organisation can use --readers."};
    }
    std::map<std::string, ArgumentFields> functions;  // by name
    Json::Array restricted;
    std::map<std::string, std::string> sentences;  // by function and readers
    for (Json& action : actions) {
        const Json* member = action.find("action");
        const auto* name = member == nullptr ? nullptr : member->string();
        if (name == nullptr || ledger::find_protocol_action(*name)) continue;
        auto known = functions.find(*name);
        if (known == functions.end()) {
            known = functions.emplace(*name, ArgumentFields::request(node, *name)).first;
            if (!choice.accepts_new_readers)
                refuse_new_readers(node, *name, known->second.schema().document());
        }
        if (!contract::has_readers_argument(known->second.schema().document())) continue;
        // Only the reason of a deletion is private, so any node can take one that has none.
        if (known->second.description().verb() == registers::Verb::remove &&
            !action.find(kReasonArgument) && choice.further.empty())
            continue;
        add_further_readers(action, choice.further);
        // Sealing adds the declared readers.  An idempotency key must not depend on a record.
        Json& call = restricted.emplace_back(action);
        add_declared_readers(node, known->second.schema().document(), call);
        auto& sentence = sentences[known->first + base::write_json(*call.find(kReadersArgument))];
        if (sentence.empty()) sentence = describe_call_readers(node, wallet, call);
    }
    if (sentences.empty() && !choice.further.empty())
        throw UsageError{"--readers needs an action with `private(owner)` values. Leave it out."};
    check_receiving_node(node, wallet, restricted);
    std::vector<std::string> list;
    list.reserve(sentences.size());
    for (auto& item : sentences) list.push_back(std::move(item.second));
    return list;
}

}  // namespace client
