// SPDX-License-Identifier: Apache-2.0
#include "design/member.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "base/json.hpp"
#include "contract/formats.hpp"
#include "design/file_survey.hpp"

namespace design {

std::string write_member_type(const Member& member) {
    if (member.kind == Kind::string) return fmt::format("string(1..{})", member.characters);
    if (member.kind == Kind::decimal) return fmt::format("decimal({})", member.decimals);
    if (member.kind == Kind::ref)
        return (member.is_for_owner ? "ref(owner) " : "ref ") + member.target;
    if (member.kind == Kind::number)
        return fmt::format("number{}{}",
                           member.pattern.empty() ? "" : ' ' + base::quote_json(member.pattern),
                           member.is_key ? "" : " unique");
    if (member.kind != Kind::choice) return std::string{registers::name_kind(member.kind)};
    auto choices = member.choices;
    for (auto& choice : choices) choice = base::quote_json(choice);
    return fmt::format("string({})", fmt::join(choices, ", "));
}

std::string write_literal(const Member& member, const std::string& value) {
    const auto expect = [&](bool is_valid, const std::string& what) {
        if (!is_valid)
            refuse("bad_default", fmt::format("The value of {} must be {}.", member.label, what));
        return value;
    };
    if (member.kind == Kind::file) expect(false, "empty, because the member is a file");
    if (member.kind == Kind::boolean)
        return expect(value == "true" || value == "false", "true or false");
    if (member.kind == Kind::date)
        return expect(contract::parse_date(value).has_value(), "a date such as 2027-03-01");
    if (member.kind == Kind::time)
        expect(contract::parse_instant(value).has_value(), "a time such as 2027-03-01T09:30:00Z");
    if (member.kind == Kind::integer) {
        const auto json = base::parse_json(value);
        return expect(json && json->integer() != nullptr, "a whole number");
    }
    if (member.kind != Kind::decimal) return base::quote_json(value);
    auto padded = value.contains('.') ? value : value + '.';
    padded.resize(std::max(padded.size(), padded.find('.') + 1 + member.decimals), '0');
    expect(contract::parse_decimal(padded, static_cast<std::int64_t>(member.decimals)).has_value(),
           fmt::format("a number with at most {} decimals after a point", member.decimals));
    return padded;
}

std::string write_plain_label(std::string name) {
    std::ranges::replace(name, '_', ' ');
    if (!name.empty()) name[0] = static_cast<char>(name[0] - 'a' + 'A');
    return name;
}

std::string write_label(const std::string& name, const std::string& label) {
    if (label.empty() || label == name) return {};
    const auto plain = write_plain_label(name);
    const bool is_plain = !name.empty() && (label == plain || label == name[0] + plain.substr(1));
    return is_plain ? "" : " label " + base::quote_json(label);
}

std::string write_computed(const Member& member) {
    const auto type = write_member_type({.kind = member.result, .decimals = member.decimals});
    return fmt::format("{}{}{} = {}", member.is_derived ? "derived " : "", member.name,
                       member.declares_result ? ": " + type : "", member.formula);
}

std::string write_member(const Member& member) {
    if (member.kind == Kind::computed)
        return write_computed(member) + write_label(member.name, member.label) + ';';
    const auto privacy = "private" + member.readers + ' ';
    return fmt::format("{}{}{}: {}{}{}{};", member.is_key ? "key " : "", member.name,
                       member.is_optional ? "?" : "", member.is_private ? privacy : "",
                       write_member_type(member),
                       member.default_literal.empty() ? "" : " default " + member.default_literal,
                       write_label(member.name, member.label));
}

}  // namespace design
