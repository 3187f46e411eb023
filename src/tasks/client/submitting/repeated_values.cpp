// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/repeated_values.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/value_readers.hpp"
#include "contract/contract.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "contract/formats.hpp"
#include "registers/access/reader_sources.hpp"
#include "registers/schema.hpp"
#include "registers/table.hpp"

namespace client {

namespace loose = base::loose;
using base::Json;
using registers::kRecordArgument;
using registers::kRevisionArgument;

namespace {

/// `chosen` is as `readers` of `omit_repeated_values`.
bool keeps_value_readers(const ArgumentFields& update, const ListedRecord& record,
                         const std::string& member, const std::set<std::string>& chosen) {
    const auto found = record.readers.find(member);
    if (!contract::has_readers_argument(update.schema().document()))
        return found == record.readers.end();
    if (found == record.readers.end()) return false;
    const std::set<std::string> before{found->second.begin(), found->second.end()};
    auto after = chosen.empty() ? before : chosen;
    for (const auto& name : update.description().table().readers)
        if (const auto id = loose::text_or_empty(record.stored, name); !id.empty())
            after.insert(id);
    return after == before;
}

bool gives_private_member(const ArgumentFields& update, const Json& action) {
    auto record_only = action;
    record_only.erase(kReasonArgument);
    return has_private_arguments(update.schema().document(), record_only);
}

void omit_in_calls(const Node& node, jose::Signer& signer, const ArgumentFields& update,
                   const std::vector<Json*>& calls) try {
    std::map<std::string, Json*> first_calls;  // by key; a later one has another revision
    RecordSelection selection;
    for (Json* call : calls) {
        if (update.find_mistake(*call) || !gives_private_member(update, *call)) continue;
        if (const auto key = find_record_key(update, *call);
            contract::is_record_key(key) && first_calls.emplace(key, call).second)
            selection.keys.push_back(key);
    }
    if (first_calls.empty()) return;
    const auto wallet = node.get("/v1/wallets/" + base::text(signer.key().id()));
    RecordReader reader{node, request_collection(node, update.description().table().name), &signer};
    reader.read(selection, [&](const ListedRecord& record) {
        if (const auto call = first_calls.find(record.key); call != first_calls.end())
            omit_repeated_values(update, record, list_call_readers(wallet, *call->second),
                                 *call->second);
    });
} catch (const RefusedError&) {
    return;  // A node without lists still takes the actions.
}

}  // namespace

std::string find_record_key(const ArgumentFields& fields, const Json& action) {
    return registers::make_record_key(fields.description().table().key,
                                      member_of(action, kRecordArgument))
        .value_or("");
}

bool changes_readers(const ArgumentFields& update, const Json& current, const Json& action) {
    const auto sources = registers::read_reader_sources(update.schema().document());
    return std::ranges::any_of(sources, [&](const registers::ReaderSource& source) {
        const Json& named = registers::find_argument(action, source.argument);
        if (!source.argument.contains('.') || (named.is_null() && !source.member.empty()))
            return false;
        const auto member = source.argument.substr(source.argument.find('.') + 1);
        return named != registers::find_argument(current, member);
    });
}

void omit_repeated_values(const ArgumentFields& update, const ListedRecord& record,
                          const std::set<std::string>& readers, Json& action) {
    // The contract refuses the action if the record has another revision by then.
    const Json* revision = action.find(kRevisionArgument);
    if (revision == nullptr ||
        *revision != loose::member_or_null(record.stored, kRevisionArgument) ||
        changes_readers(update, record.stored, action))
        return;
    const Json& schema = registers::find_member_schema(update.schema().document(), kRecordArgument);
    const Json& given = member_of(action, kRecordArgument);
    const auto removed = loose::list_texts(given, contract::kRemoveFilesMember);
    auto rest = Json::object();
    for (const auto& [name, value] : members_of(given)) {
        const auto& column = record.cells.column(name);
        const bool is_repeated = column.is_private && column.cell && *column.cell == value &&
                                 !registers::requires_member(schema, name) &&
                                 !std::ranges::contains(removed, name) &&
                                 keeps_value_readers(update, record, name, readers);
        if (!is_repeated) rest.set(name, value);
    }
    action.set(kRecordArgument, std::move(rest));
}

void omit_repeated_values(const Node& node, jose::Signer& signer, Json::Array& actions) {
    std::map<std::string, std::vector<Json*>> calls;  // by function
    for (Json& action : actions)
        if (const auto name = loose::text_or_empty(action, "action");
            name.starts_with("update_") && action.find(kRevisionArgument) != nullptr)
            calls[name].push_back(&action);
    for (const auto& [name, own] : calls)
        if (const auto update = ArgumentFields::request(node, name);
            update.description().verb() == registers::Verb::update)
            omit_in_calls(node, signer, update, own);
}

}  // namespace client
