// SPDX-License-Identifier: Apache-2.0
#include "api/records/called_record.hpp"

#include "base/loose_json.hpp"
#include "contract/formats.hpp"
#include "registers/catalog.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

std::optional<ledger::RecordKey> find_called_record(const ledger::State& state, const Json& call) {
    const auto name = loose::text_or_empty(call, "action");
    if (!contract::is_name(name)) return std::nullopt;
    const auto owner = registers::find_register(
        state,
        loose::text_or_empty(registers::read_record(state, {"functions", name}), "contract"));
    const auto& action = owner->action(name);
    if (action.verb != registers::Verb::written) {
        const auto& members =
            action.takes_record() ? loose::member_or_null(call, registers::kRecordArgument) : call;
        auto key = registers::make_record_key(owner->table(action.collection).key, members);
        return ledger::RecordKey{action.collection, std::move(key).value_or("")};
    }
    const auto function = registers::read_last_function(state, name);
    const auto& schemas =
        loose::member_or_null(loose::member_or_null(function, "params"), "properties");
    for (const auto& argument : action.order)
        if (const auto format =
                contract::Format::of_schema(loose::member_or_null(schemas, argument));
            format && format->kind == contract::Format::Kind::ref && call.find(argument) != nullptr)
            return ledger::RecordKey{format->collection, loose::text_or_empty(call, argument)};
    return std::nullopt;
}

}  // namespace api
