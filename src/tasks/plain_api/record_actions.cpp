// SPDX-License-Identifier: Apache-2.0
#include "plain_api/record_actions.hpp"

#include <string>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/normal_texts.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "plain_api/flat_record.hpp"
#include "plain_api/given_values.hpp"
#include "plain_api/refusal.hpp"
#include "registers/schema.hpp"
#include "tables/registers/typed_action.hpp"
#include "text/normal_form.hpp"

namespace plain_api {

namespace loose = base::loose;
using base::Json;
using client::kReasonArgument;
using registers::kRecordArgument;

namespace {

const Json& find_argument_schema(const RecordWrite& write, const char* name) {
    return registers::find_member_schema(write.fields.schema().document(), name);
}

bool has_formula(const registers::Column& column) {
    return column.origin == registers::Origin::computed ||
           column.origin == registers::Origin::derived;
}

/// Returns the action with its name and its reason.
Json begin_action(const RecordWrite& write) {
    auto action = Json::object({{"action", write.fields.action()}});
    const Json& reason = loose::member_or_null(write.body, kReasonMember);
    const Json& schema = find_argument_schema(write, kReasonArgument);
    const bool is_key =
        !write.fields.description().takes_record() && write.table.column(kReasonArgument).is_key;
    if (schema.is_null() || is_key) {
        if (!reason.is_null()) refuse_field(kReasonMember, "This change takes no _reason.");
    } else if (!reason.is_null() && !(reason.string() && text::clean(*reason.string()).empty())) {
        action.set(kReasonArgument, read_value(kReasonMember, schema, reason));
    } else if (registers::requires_member(write.fields.schema().document(), kReasonArgument)) {
        refuse_field(kReasonMember, "This change needs a reason. Add _reason to the body.");
    }
    return action;
}

/// Returns the action with these columns, and with its texts in normal form.
Json make_normal_action(const RecordWrite& write, const Json& record) {
    auto action = begin_action(write);
    action.set(kRecordArgument, record);
    action = client::NormalTexts{write.node}.normalise(write.fields, action);
    check_normalised(find_argument_schema(write, kRecordArgument), record,
                     client::member_of(action, kRecordArgument));
    return action;
}

/// Returns the members of the body that the action takes.  The others must be as in `present`.
Json select_writable(const RecordWrite& write, const Json& present) {
    const auto& table = write.table;
    const Json& schema = find_argument_schema(write, kRecordArgument);
    auto columns = Json::object();
    for (const auto& [name, value] : client::members_of(write.body)) {
        if (name == kKeyMember || name == kMissingMember || name == kUnsignedMember ||
            name == kReasonMember || name == registers::kRevisionArgument)
            continue;
        const auto* column = table.find(name);
        if (column == nullptr) {
            auto known = table.list_names();
            known.emplace_back(kReasonMember);
            refuse_field(name, "There is no column " + name + '.' + suggest_name(name, known));
        }
        // The result of a formula can have changed since the caller has read the record.
        const bool is_read_result = has_formula(*column) && write.body.find(kKeyMember);
        if (!registers::find_member_schema(schema, name).is_null())
            columns.set(name, value);
        else if (!is_read_result && value != loose::member_or_null(present, name))
            refuse_field(name, name + " is set by the register. Leave it out.");
    }
    return columns;
}

/// A file is an object too, but it is one value.
bool is_mergeable(const Json& schema, const Json& patch) {
    return patch.members() != nullptr && !contract::read_file_limits(schema);
}

/// Applies a patch as in RFC 7396, but leaves null where that removes a member.
Json merge_patch(const Json& schema, const Json& old, const Json& patch) {
    if (!is_mergeable(schema, patch) || old.members() == nullptr) return patch;
    const auto plain = contract::plain_schema(schema).value_or(schema);
    auto merged = old;
    for (const auto& [name, value] : *patch.members())
        merged.set(name, merge_patch(registers::find_member_schema(plain, name),
                                     loose::member_or_null(old, name), value));
    return merged;
}

/// Collects the changes of one update, column by column.
class ColumnChanges {
  public:
    ColumnChanges(const RecordWrite& write, const Row& present)
        : write_{write}, flat_{present.flat}, stored_{present.listed} {}

    void add(const std::string& name, const Json& given) {
        const Json& old = loose::member_or_null(flat_, name);
        const bool was_missing = find_missing_cause(write_.body, name).has_value();
        if (was_missing && (given.is_null() || given == old)) return;
        const Json& schema = registers::find_member_schema(schema_, name);
        const bool merges = write_.merges_objects && is_mergeable(schema, given);
        const auto cause = find_missing_cause(flat_, name);
        if (cause && registers::is_only_unread(*cause) &&
            (given.is_null() || !old.is_null() || merges))
            refuse_field(name, name + " has a value that you cannot read, which this change would "
                                      "remove. Leave the column out.");
        if (given == old && !has_unconverted_value(name)) return;
        if (given.is_null()) return clear(name, schema);
        auto value = read_value(name, schema, merges ? merge_patch(schema, old, given) : given);
        if (value == old) return;
        if (write_.table.column(name).is_key)
            refuse_field(name, name + " belongs to the key, which cannot change.");
        // A correction would merge an object with the old one, and ignore an empty private list.
        if (value.members() != nullptr || value.array() != nullptr) {
            forget(name);
            whole_.set(name, value);
        }
        values_.set(name, std::move(value));
    }

    Json finish() try {
        const auto given = make_normal_action(write_, values_);
        auto action = tables::complete_update(update_, stored_, given);
        auto record = client::member_of(action, kRecordArgument);
        for (const auto& [name, value] : client::members_of(whole_))
            if (record.find(name) == nullptr) record.set(name, value);
        action.set(kRecordArgument, std::move(record));
        return action;
    } catch (const tables::RemovalError& error) {
        refuse_field(error.field, error.field + " cannot be empty.");
    }

  private:
    /// A body that repeats the old member is a record that was read, and empties nothing.
    [[nodiscard]] bool has_unconverted_value(const std::string& name) const {
        const auto replaced = write_.table.lineage.find_replaced(name);
        return find_missing_cause(flat_, name) == registers::Cause::not_converted &&
               loose::member_or_null(write_.body, replaced).is_null();
    }

    void clear(const std::string& name, const Json& schema) {
        if (!write_.table.column(name).may_be_emptied())
            refuse_field(name, name + " cannot be empty.");
        const auto path = kRecordArgument + ('.' + name);
        const auto* field = write_.fields.find(path);
        if (field != nullptr) update_.blank.insert(path);
        const bool has_private_part = registers::has_private_part(schema);
        if (contract::plain_schema(schema) || (has_private_part && schema.find("items"))) {
            whole_.set(name, Json::Array{});
        } else if (field != nullptr) {
            return;
        } else if (has_private_part) {
            refuse_field(name, name + " has private fields, so it cannot be removed as a whole.");
        }
        forget(name);
    }

    void forget(const std::string& name) { stored_.stored.erase(name); }

    const RecordWrite& write_;
    const Json& flat_;
    const Json& schema_ = find_argument_schema(write_, kRecordArgument);
    client::ListedRecord stored_;  // without the columns of which nothing stays
    tables::PartialUpdate update_{write_.fields};
    Json values_ = Json::object();
    Json whole_ = Json::object();  // the columns that a correction may leave out as empty
};

}  // namespace

Json make_create(const RecordWrite& write) {
    const auto record =
        read_members(find_argument_schema(write, kRecordArgument), select_writable(write, {}));
    return make_normal_action(write, record);
}

Json make_update(const RecordWrite& write, const Row& present) {
    const auto columns = select_writable(write, present.flat);
    ColumnChanges changes{write, present};
    for (const auto& [name, value] : client::members_of(columns)) changes.add(name, value);
    return changes.finish();
}

Json make_delete(const RecordWrite& write, const Row& present) {
    for (const auto& [name, value] : client::members_of(write.body))
        if (name != kReasonMember && name != registers::kRevisionArgument)
            refuse_field(name, "The body of a deletion can have only _reason and revision.");
    auto action = begin_action(write);
    for (const auto& name : write.table.key)
        action.set(name, client::member_of(present.listed.stored, name));
    return action;
}

}  // namespace plain_api
