// SPDX-License-Identifier: Apache-2.0
// lang/registers/storage_functions.hpp describes the index.
#include "workbench/given.hpp"

#include <algorithm>

#include "lang/registers/declarations.hpp"
#include "lang/types.hpp"

namespace workbench {

using base::Json;
using lang::Type;

namespace {

void add_references(const std::string& path, const Type& type, const Value& value,
                    std::vector<std::string>& texts) {
    if (type.limits && !type.limits->target.empty() && value.plain.string() != nullptr)
        texts.push_back(path + '/' + *value.plain.string());
    if (type.is(Type::Kind::list) && value.kind == Value::Kind::list)
        for (const auto& [name, item] : *value.parts) add_references(path, *type.item, item, texts);
    if (!type.is(Type::Kind::record)) return;
    for (const auto& field : *type.fields)
        if (const Value* member = value.find(field.name))
            add_references(path + '.' + field.name, field.type, *member, texts);
}

std::vector<std::string> list_counted_texts(const lang::Collection& collection,
                                            const Value& record) {
    std::vector<std::string> texts;
    if (!collection.declared) {
        add_references(collection.name, collection.type, record, texts);
        return texts;
    }
    const Value* owner = collection.is_owned ? record.find("owner") : nullptr;
    for (const auto& rules : collection.declared->members) {
        const Value* member = record.find(rules.name);
        if (member == nullptr) continue;
        const auto path = collection.name + '.' +
                          (rules.former_names.empty() ? rules.name : rules.former_names.back());
        add_references(path, lang::find_field(collection.type, rules.name)->type, *member, texts);
        if (rules.is_unique)
            texts.push_back(path + '=' +
                            base::write_json(Json::Array{owner == nullptr ? Json{""} : owner->plain,
                                                         member->to_json()}));
    }
    return texts;
}

void change_counts(Session& session, const contract::RecordKey& key, int step) {
    const auto& collections = session.contract().file.collections;
    const auto index = std::ranges::find(collections, true, &lang::Collection::is_hidden);
    const auto record = session.read(key);
    if (index == collections.end() || !record) return;
    const auto& collection = *session.find_collection(key.collection);
    if (collection.is_foreign) return;
    for (const auto& text : list_counted_texts(collection, *record)) {
        const contract::RecordKey counter{index->name, base::hex(base::sha256(text))};
        const auto stored = base::parse_json(session.records.get(counter).value_or("0")).value();
        const auto count = *stored.integer() + step;
        session.records.apply(
            {{counter, count > 0 ? std::optional{std::to_string(count)} : std::nullopt}});
    }
}

}  // namespace

void put_given(Session& session, const contract::RecordKey& key, const Json& record) {
    change_counts(session, key, -1);
    session.records.put(
        key, session.values.seal_record(session.contract().file, key.collection, record));
    change_counts(session, key, 1);
}

}  // namespace workbench
