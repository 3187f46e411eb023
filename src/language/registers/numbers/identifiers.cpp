// SPDX-License-Identifier: Apache-2.0
#include "registers/numbers/identifiers.hpp"

#include <algorithm>

#include "base/loose_json.hpp"
#include "lang/ownership.hpp"
#include "text/normal_form.hpp"

namespace registers {

namespace loose = base::loose;

namespace {

bool is_typed_text(const Column& column) {
    const auto& type = column.type;
    return column.origin != Origin::numbered && type.is(kTextType) && type.target.empty() &&
           type.choices.empty();
}

}  // namespace

IdentifierColumns::IdentifierColumns(const Table& table)
    : table_{table},
      has_typed_key_{!table.is_hidden &&
                     (table.key.empty() || std::ranges::any_of(table.key, [&](const auto& name) {
                          return is_typed_text(table.column(name));
                      }))} {
    for (const auto& column : table.columns)
        if (column.is_unique && (is_typed_text(column) ||
                                 (column.origin == Origin::numbered && column.type.is(kTextType))))
            unique_.push_back(column.name);
}

std::vector<Identifier> IdentifierColumns::list(const std::string& key,
                                                const base::Json& record) const {
    std::vector<Identifier> found;
    if (has_typed_key_ && table_.key.size() > 1) {
        std::string look;
        for (const auto& name : table_.key)
            look += '\n' + (is_typed_text(table_.column(name))
                                ? text::look_alike_key(loose::text_or_empty(record, name))
                                : base::write_json(loose::member_or_null(record, name)));
        found.push_back({"", key, std::move(look)});
    } else if (has_typed_key_) {
        found.push_back(
            {table_.key.empty() ? "" : table_.key.front(), key, '\n' + text::look_alike_key(key)});
    }
    const auto owner = table_.is_owned ? loose::text_or_empty(record, lang::kOwnerMember) : "";
    for (const auto& name : unique_)
        if (const auto value = loose::text_or_empty(record, name); !value.empty())
            found.push_back({name, value, name + ' ' + owner + '\n' + text::look_alike_key(value)});
    return found;
}

}  // namespace registers
