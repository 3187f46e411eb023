// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/typed_action.hpp"

#include "base/json.hpp"
#include "client/argument_fields.hpp"
#include "client/errors.hpp"
#include "client/files/file_arguments.hpp"
#include "client/normal_texts.hpp"
#include "client/organisations/party_names.hpp"
#include "client/records.hpp"
#include "client/sealing.hpp"
#include "client/submitting/repeated_values.hpp"
#include "jose/jws.hpp"
#include "ledger/actions.hpp"
#include "log/notes.hpp"
#include "registers/action_description.hpp"
#include "tables/fields/field_reader.hpp"
#include "tables/registers/correction.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

bool is_private_value(const ArgumentField& field) {
    return field.is_private && !takes_files(field);
}

/// While the type of a column changes, its value can be in the old member.  So emptying the column
/// includes that member, and a required column keeps it until the new one has a value.
std::set<std::string> list_blank_fields(const PartialUpdate& update, const Json& current,
                                        const Json& given) {
    const auto is_given = [&](const ArgumentField& field) {
        return find_given_value(field, given) != nullptr;
    };
    auto blank = update.blank;
    for (const auto& [column, member] : update.fields.description().table().lineage.replaced) {
        const auto* next = update.fields.find(column);
        const auto* old = update.fields.find(member);
        if (next == nullptr || old == nullptr) continue;
        if (blank.contains(next->path) && !is_given(*old) &&
            !registers::has_gap(current.find(member)))
            blank.insert(old->path);
        if (next->about.needs_value && blank.contains(old->path) && !is_given(*next) &&
            registers::has_gap(current.find(column)))
            throw RemovalError{update.fields.action(), member};
    }
    return blank;
}

/// No preview follows, so a name must be exact.  Throws RefusedError.
std::string identify_typed_party(const ArgumentField& field, const std::string& text,
                                 PartyNames& parties, const Clock& clock) {
    if (!find_party_kind(field.schema) || !base::is_utf8(text)) return text;
    const FieldReader reader{field, {0, "", std::nullopt, std::nullopt, write_today(clock)}};
    std::vector<Remark> doubts;
    const auto id = reader.identify_party(text, parties, doubts);
    if (!id) throw RefusedError{id.error().message};
    if (!doubts.empty() && *id != text)
        throw RefusedError{doubts[0].message + " To confirm that, write the id or the exact name."};
    for (const auto& doubt : doubts) logging::write_note("warning: " + doubt.message);
    return *id;
}

/// The key of a stored record can have any date.
void refuse_typing_mistake(const ArgumentFields& fields, const ArgumentField& field,
                           const std::string& text) {
    if (field.about.is_key && fields.description().verb() != registers::Verb::create) return;
    if (const auto value = field.parse(text, registers::Locale{}); !value && field.parse(text))
        refuse_arguments(fields.action(), value.error());
}

}  // namespace

RemovalError::RemovalError(const std::string& action, const std::string& path)
    : RefusedError{add_fields_hint(
          action, path + " cannot be removed by an update. Give it a value, or leave it out.")},
      field{path} {}

Json read_named_action(const Node& node, const std::string& name,
                       const std::vector<std::string>& arguments, bool is_verbatim,
                       std::optional<PartialUpdate>& update, FileArguments& files) {
    if (ledger::find_protocol_action(name))
        throw UsageError{name + " is an action of the protocol. Use its command, which `jotchain "
                                "--help` lists, or write it as JSON."};
    ArgumentFields::Texts texts;
    for (const auto& field : arguments) {
        const auto equals = field.find('=');
        if (equals == std::string::npos)  // the text may be a part of a private value
            throw UsageError{"The argument after " + (texts.empty() ? name : texts.back().first) +
                             " is not FIELD=VALUE. If a value contains spaces, put it in quotes."};
        texts.emplace_back(field.substr(0, equals), field.substr(equals + 1));
    }
    const auto fields = ArgumentFields::request(node, name);
    if (fields.description().verb() == registers::Verb::update) update = PartialUpdate{fields};
    ArgumentFields::Texts values;
    PartyNames parties{node};
    for (auto& [path, text] : files.replace_paths(fields, texts)) {
        const auto* field = fields.find(path);
        if (field && update && text.empty() && !field->is_required) {
            if ((is_private_value(*field) && field->steps.size() != 2) || field->about.needs_value)
                throw RemovalError{name, path};
            update->blank.insert(field->path);
            continue;
        }
        // A text that fits its field as it is may be a stored key, so it is normalised later.
        if (field && !is_verbatim && !field->parse(text))
            text = read_local_spelling(*field, normal_text(*field, text), node.clock());
        if (field && !is_verbatim) {
            text = identify_typed_party(*field, text, parties, node.clock());
            refuse_typing_mistake(fields, *field, text);
        }
        values.emplace_back(path, text);
    }
    auto action = require_only_key(fields).make_action(values);
    if (!action) refuse_arguments(name, action.error());
    return std::move(*action);
}

Json complete_update(const Node& node, jose::Signer& signer, const PartialUpdate& update,
                     const Json& given, bool has_idempotency_key) {
    if (has_idempotency_key && given.find(registers::kRevisionArgument) == nullptr)
        throw UsageError{"With --idempotency-key, pass revision=NUMBER too. Otherwise a second "
                         "attempt would be another action."};
    const auto& collection = update.fields.description().table().name;
    RecordReader reader{node, request_collection(node, collection), &signer};
    const auto key = find_record_key(update.fields, given);
    const auto records = read_records_by_key(reader, {.keys = {key}});
    if (!records.contains(key))
        throw RefusedError{"There is no record " + base::quote_json(key) + " in " + collection +
                           ". `jotchain state " + collection + "` lists its records."};
    return complete_update(update, records.at(key), given);
}

Json complete_update(const PartialUpdate& update, const ListedRecord& record, const Json& given) {
    const auto current = describe_current_record(record);
    const auto blank = list_blank_fields(update, current, given);
    std::set<std::string> emptied;
    for (const auto& field : update.fields.fields())
        if (blank.contains(field.path) && is_private_value(field) &&
            current.find(field.short_path()) != nullptr)
            emptied.insert(field.path);
    auto correction = make_correction(update.fields, current, given, blank, emptied);
    if (!correction) refuse_arguments(update.fields.action(), correction.error());
    return std::move(correction->action);
}

}  // namespace tables
