// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/unique_values.hpp"

#include <iterator>
#include <utility>

#include "base/loose_json.hpp"
#include "client/records.hpp"
#include "lang/ownership.hpp"
#include "registers/action_description.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

namespace {

std::string write_unique_value(const Json& value) {
    return value.string() != nullptr ? *value.string() : base::write_json(value);
}

}  // namespace

UniqueValues::UniqueValues(const client::Node& node, const registers::Table& table,
                           const std::string& column, const std::string& wallet) {
    if (table.is_owned)
        organisation_ = loose::text_or_empty(node.get("/v1/wallets/" + wallet), "organisation");
    client::RecordReader reader{node, client::request_table(node, table.name)};
    reader.skip_private_values();
    reader.read({}, [&](const client::ListedRecord& record) {
        keys_.insert(record.key);
        const Json* value = record.stored.find(column);
        if (value == nullptr) return;
        auto kept = Json::object();
        for (const auto& name : table.key)
            kept.set(name, loose::member_or_null(record.stored, name));
        kept.set(lang::kOwnerMember, loose::member_or_null(record.stored, lang::kOwnerMember));
        records_.emplace(write_unique_value(*value), Record{record.key, std::move(kept)});
    });
}

const UniqueValues::Record* UniqueValues::find(const Json& value) const {
    const auto [first, end] = records_.equal_range(write_unique_value(value));
    for (auto one = first; one != end; ++one)
        if (std::next(first) == end ||
            loose::text_or_empty(one->second.stored, lang::kOwnerMember) == organisation_)
            return &one->second;
    return nullptr;
}

Remark describe_unknown_value(const std::string& table, const client::ArgumentField& field,
                              std::size_t column) {
    return {"unknown_unique",
            field.path + " has a value by which no record of " + table +
                " can be found. Correct the cell, or leave the row out.",
            Json::object({{"field", field.path}}), column};
}

void identify_by_unique_values(const client::Node& node, const ImportColumns& columns,
                               const RowList& rows, const std::string& wallet) {
    const auto* field = columns.find_identifying_field();
    if (field == nullptr || rows.empty()) return;
    const auto& table = columns.fields().description().table();
    const UniqueValues known{node, table, field->short_path(), wallet};
    for (auto* row : rows) {
        const Json* value = field->find_in(row->action);
        const auto* record = value != nullptr ? known.find(*value) : nullptr;
        if (record == nullptr) {
            row->refuse(describe_unknown_value(table.name, *field,
                                               columns.columns_of(field->path).front()));
            continue;
        }
        for (const auto& key : columns.fields().fields())
            if (key.about.is_key)
                key.set_in(row->action, loose::member_or_null(record->stored, key.short_path()));
    }
}

}  // namespace tables
