// SPDX-License-Identifier: Apache-2.0
#include "client/submitting/unnamed_columns.hpp"

#include <map>
#include <string>
#include <tuple>

#include "base/loose_json.hpp"
#include "client/argument_fields.hpp"
#include "client/records.hpp"
#include "client/sealing.hpp"
#include "contract/file_schema.hpp"
#include "registers/schema.hpp"

namespace client {

namespace loose = base::loose;
using base::Json;

namespace {

/// The contract keeps private values and files by itself.
bool is_kept_by_contract(const Json& schema) {
    const Json* items = schema.find("items");
    return registers::has_private_part(schema) ||
           contract::read_file_limits(items != nullptr ? *items : schema);
}

/// A repeated command must make the same action, so it needs the version that the action names.
Json request_named_version(const Node& node, const registers::Table& table, const std::string& key,
                           std::int64_t revision) {
    auto found =
        node.find("/v1/state/" + table.name + '/' + base::percent_encode(key)).value_or(Json{});
    if (loose::number_or(found, registers::kRevisionArgument, 0) > revision) {
        RecordReader reader{node, request_collection(node, table.name)};
        reader.skip_private_values();
        reader.read_history(key, [&](const Json& version) {
            const auto& value = loose::member_or_null(version, "value");
            if (loose::number_or(found, registers::kRevisionArgument, 0) != revision &&
                loose::number_or(value, registers::kRevisionArgument, 0) == revision)
                found = value;
        });
    }
    return found.is_null() ? found : table.lineage.current_form(found);
}

void empty_named_column(const ArgumentFields& fields, const std::string& name, const Json& schema,
                        Json& record) {
    if (!fields.description().table().column(name).may_be_emptied())
        refuse_arguments(fields.action(), name + " cannot be empty.");
    record.erase(name);
    if (contract::read_file_limits(schema)) {
        auto files = loose::items_or_none(loose::member_or_null(record, "remove_files"));
        Json::Array names(files.begin(), files.end());
        names.emplace_back(name);
        record.set("remove_files", std::move(names));
    } else if (is_kept_by_contract(schema)) {
        record.set(name, Json::Array{});
    }
}

}  // namespace

void keep_unnamed_columns(const Node& node, Json::Array& actions) {
    std::map<std::string, ArgumentFields> functions;
    std::map<std::tuple<std::string, std::string, std::int64_t>, Json>
        written;  // by table, key and revision
    for (Json& action : actions) {
        const auto name = loose::text_or_empty(action, "action");
        const auto revision = loose::number_or(action, registers::kRevisionArgument, 0);
        auto record = loose::member_or_null(action, registers::kRecordArgument);
        if (revision == 0 || record.members() == nullptr || !contract::is_name(name)) continue;
        if (!functions.contains(name)) functions.emplace(name, ArgumentFields::request(node, name));
        const auto& fields = functions.at(name);
        if (fields.description().verb() != registers::Verb::update) continue;
        const auto& table = fields.description().table();
        const auto key = registers::make_record_key(table.key, record);
        if (!key) continue;
        const auto earlier = written.find({table.name, *key, revision});
        std::optional<Json> present;
        if (earlier != written.end()) present = earlier->second;
        const auto& schema =
            registers::find_member_schema(fields.schema().document(), registers::kRecordArgument);
        for (const auto& [column, part] :
             loose::members_or_none(loose::member_or_null(schema, "properties"))) {
            const Json* given = record.find(column);
            if (given != nullptr && given->is_null())
                empty_named_column(fields, column, part, record);
            if (given != nullptr || is_kept_by_contract(part) || table.find(column) == nullptr)
                continue;
            if (!present) present = request_named_version(node, table, *key, revision);
            const Json* value = present->find(column);
            if (value == nullptr) continue;
            if (loose::number_or(*present, registers::kRevisionArgument, revision) < revision)
                refuse_arguments(name, "The node lacks revision " + std::to_string(revision) +
                                           ", so the update must name " + column + '.');
            record.set(column, *value);
        }
        written[{table.name, *key, revision + 1}] = record;
        action.set(registers::kRecordArgument, std::move(record));
    }
}

}  // namespace client
