// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/row_sealer.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <ranges>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/value_readers.hpp"
#include "contract/formats.hpp"
#include "registers/rights.hpp"
#include "registers/schema.hpp"
#include "text/normal_form.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

bool has_right_with_reason(const registers::ActionDescription& action) {
    return action.verb() == registers::Verb::update &&
           std::ranges::any_of(action.table().rights.updates,
                               &registers::ColumnRight::needs_reason);
}

}  // namespace

const ArgumentField* find_reason_field(const ArgumentFields& fields) {
    const auto found = std::ranges::find_if(fields.fields(), [](const ArgumentField& field) {
        return field.steps.size() == 1 && field.steps[0] == kReasonArgument &&
               !field.about.is_key && text_of(field.schema, "type") == "string" &&
               !field.schema.find("enum") &&
               (!field.schema.find("format") || field.has_format(contract::Format::Kind::text));
    });
    return found == fields.fields().end() ? nullptr : &*found;
}

ArgumentFields make_reason_optional(const ArgumentFields& fields) {
    if (find_reason_field(fields) == nullptr) return fields;
    const auto change = [](const std::string& name, Json&, bool& is_required) {
        is_required = is_required && name != kReasonArgument;
    };
    return {fields.action(), registers::change_members(fields.schema().document(), change),
            fields.description()};
}

void RowSealer::add_function(const ArgumentFields& fields) {
    if (fields.description().verb() == registers::Verb::sign)
        throw RefusedError{"A sign-off cannot be imported, because its signer must see the record. "
                           "Sign on the page of the record, or with `jotchain submit " +
                           fields.action() + "`."};
    if (!functions_.emplace(fields.action(), fields).second) return;
    for (const auto& field : fields.fields())
        if (field.is_private && registers::read_column_type(field.schema).pattern != nullptr)
            addresses_.emplace(fields.action(), field);
}

const ArgumentField* RowSealer::find_reason(const Json& action) const {
    return shares_reason_ ? find_reason_field(functions_.at(text_of(action, "action"))) : nullptr;
}

void RowSealer::set_reason(const std::string& text) {
    if (!shares_reason_)
        throw UsageError{"The file has a column for the reasons. Leave out --reason, or ignore the "
                         "column with --map COLUMN=."};
    if (!base::is_utf8(text)) throw UsageError{"The reason is not valid text in UTF-8."};
    auto reason = text::clean(text);
    if (reason.empty()) throw UsageError{"The reason is empty, so nothing was saved."};
    bool is_taken = false;
    for (const auto& fields : functions_ | std::views::values)
        if (const auto* field = find_reason_field(fields)) {
            if (const auto value = field->parse(reason); !value) throw UsageError{value.error()};
            is_taken = true;
        }
    if (!is_taken) throw UsageError{"No action of this import takes a reason. Leave out --reason."};
    reason_ = std::move(reason);
}

std::expected<SealedAction, std::string> RowSealer::seal(const Json& plain) const {
    const auto& fields = functions_.at(text_of(plain, "action"));
    const auto& schema = fields.schema();
    const auto* field = find_reason(plain);
    auto action = plain;
    if (field != nullptr && (has_reason() || field->is_required ||
                             (expects_reason_ && has_right_with_reason(fields.description())))) {
        constexpr std::int64_t kPlaceholderMax = 1'000;
        const auto length = std::clamp<std::int64_t>(
            base::loose::number_or(field->schema, "minLength", 1), 1, kPlaceholderMax);
        field->set_in(action,
                      has_reason() ? reason_ : std::string(static_cast<std::size_t>(length), '?'));
    }
    add_declared_readers(node_, schema.document(), action);
    return SealedAction::seal(schema, std::move(action), plain_schemas_);
}

std::vector<std::string> RowSealer::list_addresses(const Json& plain,
                                                   const SealedAction& sealed) const {
    std::vector<std::string> texts;
    for (auto [at, end] = addresses_.equal_range(text_of(plain, "action")); at != end; ++at)
        if (const Json* value = at->second.find_in(plain))
            for (const auto& disclosure : sealed.disclosures)
                if (disclosure.value == *value) texts.push_back(disclosure.text);
    return texts;
}

}  // namespace tables
