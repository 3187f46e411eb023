// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/row_order.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "client/client.hpp"
#include "client/normal_texts.hpp"
#include "client/submitting/repeated_values.hpp"
#include "registers/types/value_type.hpp"
#include "tables/registers/correction.hpp"

namespace tables {

using base::Json;

namespace {

std::vector<std::string> list_own_references(const client::ArgumentFields& fields,
                                             const Json& action) {
    std::vector<std::string> keys;
    client::visit_texts(fields, action, [&](const auto& field, const std::string& text) {
        if (registers::read_column_type(field.schema).target == fields.description().table().name)
            keys.push_back(text);
        return text;
    });
    return keys;
}

}  // namespace

void order_by_references(const client::ArgumentFields& fields, RowList& rows) {
    const auto format = base::quote_json("ref:" + fields.description().table().name);
    if (!base::write_json(fields.schema().document()).contains(format)) return;
    std::map<std::string, ImportRow*> by_key;
    for (auto* row : rows) by_key.emplace(find_record_key(fields, row->action), row);
    std::map<const ImportRow*, RowList> children;
    std::map<const ImportRow*, std::size_t> waiting;  // for this many parents
    RowList ordered;
    for (auto* row : rows) {
        for (const auto& key : list_own_references(fields, row->action))
            if (const auto found = by_key.find(key);
                found != by_key.end() && found->second != row) {
                row->parents.push_back(found->second);
                children[found->second].push_back(row);
            }
        if ((waiting[row] = row->parents.size()) == 0) ordered.push_back(row);
    }
    for (std::size_t next = 0; next < ordered.size(); ++next)
        for (auto* child : children[ordered[next]]) {
            child->level = std::max(child->level, ordered[next]->level + 1);
            if (--waiting[child] == 0) ordered.push_back(child);
        }
    for (auto* row : rows)
        if (waiting[row] > 0) {
            row->parents.clear();
            row->level = std::ssize(rows);
        }
    std::ranges::stable_sort(rows, {}, &ImportRow::level);
}

Json remove_own_references(const client::ArgumentFields& fields, Json action) {
    auto record = client::member_of(action, registers::kRecordArgument);
    for (const auto& [name, value] :
         client::members_of(client::member_of(action, registers::kRecordArgument))) {
        auto alone = Json::object();
        auto member = Json::object();
        member.set(name, value);
        alone.set(registers::kRecordArgument, std::move(member));
        if (list_own_references(fields, alone).empty()) continue;
        if (value.array() != nullptr)
            record.set(name, Json::Array{});
        else
            record.erase(name);
    }
    action.set(registers::kRecordArgument, std::move(record));
    return action;
}

}  // namespace tables
