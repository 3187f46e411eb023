// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/correction.hpp"

#include <algorithm>
#include <ranges>
#include <span>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/files/file_arguments.hpp"
#include "client/private_values.hpp"
#include "client/submitting/repeated_values.hpp"
#include "contract/disclosure.hpp"
#include "contract/formats.hpp"
#include "registers/schema.hpp"

namespace tables {

using namespace client;
namespace loose = base::loose;
using base::Json;
using registers::kRecordArgument;
using registers::kRevisionArgument;

namespace {

/// Of all members and those inside them, it requires only those with these paths.
Json require_only(Json schema, const std::set<std::string>& paths, const std::string& prefix = {}) {
    const auto change = [&](const std::string& name, Json& member, bool& is_required) {
        is_required = paths.contains(prefix + name);
        member = require_only(std::move(member), paths, prefix + name + '.');
    };
    return registers::change_members(std::move(schema), change);
}

const Json& find_record_schema(const ArgumentFields& fields) {
    return registers::find_member_schema(fields.schema().document(), kRecordArgument);
}

/// No step leads to an empty cell.
bool has_state_steps(const ArgumentFields& update, const ArgumentField& field) {
    return update.description().table().rights.states.contains(field.short_path());
}

bool is_unknown_or_erased(const Json& value) {
    return contract::digest_in(value) != nullptr || registers::is_cleared(value);
}

/// Also removes the objects that become empty.
void erase_nested_member(Json& object, std::span<const std::string> steps) {
    const Json* found = object.find(steps.front());
    if (found == nullptr) return;
    Json inner = *found;
    if (steps.size() > 1) erase_nested_member(inner, steps.subspan(1));
    if (steps.size() == 1 || (inner != *found && inner == Json::object()))
        object.erase(steps.front());
    else
        object.set(steps.front(), std::move(inner));
}

/// Leaves out the private members that the update keeps by itself.
Json copy_stored_members(const ArgumentFields& update, const Json& current, const Json& given,
                         const std::set<std::string>& blank) {
    const Json& schema = find_record_schema(update);
    auto record = Json::object();
    for (const auto& member : registers::list_member_schemas(schema)) {
        const Json* stored = current.find(member.name);
        if (stored == nullptr) continue;
        const bool is_given = std::ranges::any_of(update.fields(), [&](const auto& field) {
            return field.steps.size() > 1 && field.steps[1] == member.name &&
                   (find_given_value(field, given) != nullptr ||
                    (!field.is_private && field.steps.size() > 2 && blank.contains(field.path)));
        });
        if (!registers::has_private_part(member.value) ||
            (is_given ? !is_unknown_or_erased(*stored)
                      : registers::requires_member(schema, member.name)))
            record.set(member.name, *stored);
    }
    return record;
}

Json predict_record(const ArgumentFields& update, Json current, const Json& record) {
    for (const auto& [name, schema] : registers::list_member_schemas(find_record_schema(update))) {
        if (const Json* value = record.find(name))
            current.set(name, *value);
        else if (!registers::has_private_part(schema))
            current.erase(name);
    }
    if (record.find(contract::kRemoveFilesMember) != nullptr)
        for (const auto& name : texts_of(record, contract::kRemoveFilesMember)) current.erase(name);
    current.erase(contract::kRemoveFilesMember);
    return current;
}

/// An update keeps a file that it is not given, so it must be told to remove one.
void remove_blank_files(const ArgumentField& field, Json& action) {
    if (field.schema.find("items") != nullptr) return field.set_in(action, Json::Array{});
    auto record = member_of(action, kRecordArgument);
    const Json* earlier = record.find(contract::kRemoveFilesMember);
    auto names = earlier != nullptr ? *earlier->array() : Json::Array{};
    names.emplace_back(field.steps.back());
    record.set(contract::kRemoveFilesMember, std::move(names));
    record.erase(field.steps.back());
    action.set(kRecordArgument, std::move(record));
}

/// A blank cell keeps a private value, unless a change of type has replaced its member.  Clearing
/// erases nothing, so the history keeps the value.  One that the user cannot read stays.
void clear_replaced_values(const ArgumentFields& update, const Json& current,
                           const std::set<std::string>& blank, Json& action) {
    for (const auto& old : update.description().table().lineage.replaced | std::views::values) {
        const auto* field = update.find(old);
        const Json* stored = current.find(old);
        if (field != nullptr && field->is_private && blank.contains(field->path) &&
            field->find_in(action) == nullptr && stored != nullptr &&
            !is_unknown_or_erased(*stored))
            field->set_in(action, Json::Array{});
    }
}

/// A value has the readers of the call that has brought it, so new readers need it again.
void repeat_private_values(const ArgumentFields& update, const Json& current, Json& action) {
    auto record = member_of(action, kRecordArgument);
    const auto removed = loose::list_texts(record, contract::kRemoveFilesMember);
    for (const auto& [name, schema] : registers::list_member_schemas(find_record_schema(update)))
        if (const Json* stored = current.find(name);
            stored != nullptr && *stored != Json{Json::Array{}} &&
            registers::has_private_part(schema) && record.find(name) == nullptr &&
            !std::ranges::contains(removed, name))
            record.set(name, *stored);
    action.set(kRecordArgument, std::move(record));
}

}  // namespace

const Json* find_given_value(const ArgumentField& field, const Json& given) {
    const Json* value = field.find_in(given);
    return value != nullptr && field.is_private && *value == Json{Json::Array{}} ? nullptr : value;
}

ArgumentFields require_only_key(const ArgumentFields& fields) {
    const auto& description = fields.description();
    if (description.verb() != registers::Verb::update) return fields;
    std::set<std::string> paths{kRecordArgument};
    if (registers::requires_member(fields.schema().document(), kReasonArgument))
        paths.insert(kReasonArgument);
    for (const auto& name : description.table().key) paths.insert(kRecordArgument + ('.' + name));
    return {fields.action(), require_only(fields.schema().document(), paths), description};
}

std::map<std::string, ListedRecord> read_records_by_key(RecordReader& reader,
                                                        RecordSelection selection) {
    std::map<std::string, ListedRecord> records;
    std::erase_if(selection.keys, [](const auto& key) { return !contract::is_record_key(key); });
    if (selection.keys.empty()) return records;
    reader.read(selection, [&records](ListedRecord record) {
        auto& place = records[record.key];
        place = std::move(record);
    });
    return records;
}

Json describe_current_record(const ListedRecord& record) {
    auto current = Json::object();
    for (const auto& [name, stored] : members_of(record.stored)) {
        const auto& column = record.cells.column(name);
        current.set(name, column.is_private && column.cell ? *column.cell : stored);
    }
    auto readers = Json::object();
    for (const auto& [name, ids] : record.readers)
        readers.set(name, Json::Array(ids.begin(), ids.end()));
    if (!record.readers.empty()) current.set(contract::kReadersArgument, std::move(readers));
    return current;
}

std::expected<Correction, std::string> make_correction(const ArgumentFields& update,
                                                       const Json& current, const Json& given,
                                                       const std::set<std::string>& blank,
                                                       const std::set<std::string>& emptied) {
    if (!emptied.empty()) {
        auto rest = current;
        for (const auto& path : emptied) rest.erase(update.find(path)->short_path());
        auto correction = make_correction(update, rest, given, blank);
        for (const auto& path : correction ? emptied : std::set<std::string>{}) {
            update.find(path)->set_in(correction->action, Json::Array{});
            correction->after.set(update.find(path)->short_path(), Json::Array{});
        }
        return correction;
    }
    auto action =
        Json::object({{"action", update.action()},
                      {kRecordArgument, copy_stored_members(update, current, given, blank)}});
    if (const Json* revision = current.find(kRevisionArgument);
        revision != nullptr && update.find(kRevisionArgument) != nullptr)
        action.set(kRevisionArgument, *revision);
    for (const auto& field : update.fields()) {
        if (const Json* value = find_given_value(field, given)) {
            if (const Json* old = field.find_in(action); old == nullptr || *old != *value)
                field.set_in(action, *value);
            continue;
        }
        if (blank.contains(field.path) && takes_files(field)) {
            if (field.steps.size() == 2)
                remove_blank_files(field, action);
            else
                erase_nested_member(action, field.steps);
            continue;
        }
        const Json* stored = field.find_in(action);
        const bool has_default = field.about.is_always_stored && !field.is_required;
        if (!blank.contains(field.path) || field.steps.size() == 1 || field.is_private ||
            has_default || stored == nullptr || *stored == Json{""} ||
            has_state_steps(update, field))
            continue;
        if (field.is_required)
            field.set_in(action, "");
        else
            erase_nested_member(action, field.steps);
    }
    if (changes_readers(update, current, action)) repeat_private_values(update, current, action);
    keep_readers(update, current, action);
    for (const auto& field : update.fields())
        if (const Json* value = field.find_in(action); value != nullptr && has_digests(*value))
            return std::unexpected{field.path + " is private, and you cannot read it. So a " +
                                   "correction needs its value."};
    if (auto mistake = update.find_mistake(action)) return std::unexpected{std::move(*mistake)};
    clear_replaced_values(update, current, blank, action);
    auto after = predict_record(update, current, member_of(action, kRecordArgument));
    return Correction{std::move(action), std::move(after)};
}

void erase_field(const ArgumentField& field, Json& action) {
    erase_nested_member(action, field.steps);
}

/// The values that the action replaces decide, or else all private values of the record.
void keep_readers(const ArgumentFields& update, const Json& current, Json& action) {
    if (!contract::has_readers_argument(update.schema().document()) ||
        changes_readers(update, current, action))
        return;
    action.erase(contract::kReadersArgument);
    auto members = loose::members_or_none(current, contract::kReadersArgument);
    const auto stays = [&](const base::JsonMember& member) {
        return member_of(action, kRecordArgument).find(member.name) == nullptr;
    };
    if (!std::ranges::all_of(members, stays)) std::erase_if(members, stays);
    if (members.empty()) return;
    auto readers = loose::items_or_none(members.front().value);
    std::erase_if(readers, [&](const Json& id) {
        return id == loose::member_or_null(current, "owner") ||
               std::ranges::any_of(members, [&](const base::JsonMember& member) {
                   return !std::ranges::contains(loose::items_or_none(member.value), id);
               });
    });
    if (!readers.empty()) action.set(contract::kReadersArgument, std::move(readers));
}

}  // namespace tables
