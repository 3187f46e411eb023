// SPDX-License-Identifier: Apache-2.0
#include "contract/disclosure.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/base64url.hpp"
#include "base/plain_text.hpp"
#include "contract/decimal_range.hpp"
#include "contract/schema.hpp"

namespace contract {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

constexpr std::string_view kPrivatePrefix = "private ";
constexpr std::size_t kSaltLengthMin = 22;  // 128 bits in base64url

/// Libraries for RFC 9901 would look for further digests in these members.
bool has_reserved_member(const Json& value) {
    if (const auto* items = value.array()) return std::ranges::any_of(*items, has_reserved_member);
    return value.members() && std::ranges::any_of(*value.members(), [](const auto& member) {
               return member.name == "..." || member.name == "_sd" ||
                      has_reserved_member(member.value);
           });
}

bool is_private_schema(const Json& schema) {
    const Json* items = schema.find("items");
    const Json* properties = items ? items->find("properties") : nullptr;
    return properties != nullptr && properties->find("...") != nullptr;
}

std::string_view description_in(const Json& schema) {
    const Json* description = schema.find("description");
    return description && description->string() ? *description->string() : std::string_view{};
}

/// Gets a private value, which it may replace, and its schema on the ledger.  The detail of a
/// refusal continues the JSON pointer to the value.
using VisitPrivate = std::function<base::RuleResult<void>(Json&, const Json&)>;

base::RuleResult<void> visit_private(const Json& schema, Json& value, const VisitPrivate& visit) {
    if (is_private_schema(schema)) return visit(value, schema);
    const auto refuse_in = [](std::string_view step, const Refusal& why) {
        return Refusal{why.fault, json_pointer_step("", step) + why.detail};
    };
    if (const Json* items = schema.find("items"); items && value.array())
        for (std::size_t i = 0; i < value.array()->size(); ++i)
            if (const auto valid = visit_private(*items, value.array()->at(i), visit); !valid)
                return refuse_in(std::to_string(i), valid.error());
    if (const Json* properties = schema.find("properties"); properties && value.members())
        for (const auto& member : *value.members()) {
            const Json* property = properties->find(member.name);
            if (property == nullptr) continue;
            const auto valid = visit_private(*property, *value.find_mutable(member.name), visit);
            if (!valid) return refuse_in(member.name, valid.error());
        }
    return {};
}

base::RuleResult<void> check_plain(const Json& value, const Json& schema, PlainSchemas& known) {
    if (value.is_null()) return {};
    const auto description = description_in(schema);
    auto found = known.find(description);
    if (found == known.end())
        found = known.emplace(description, Schema::parse(plain_schema(schema).value())).first;
    const auto& parsed = found->second;
    if (!parsed)
        return Refusal{Fault::bad_arguments, ": the schema of the private value is not valid"};
    auto valid = parsed->check(value);
    if (valid) valid = check_decimal_ranges(parsed->document(), value);
    if (valid) return {};
    const auto& detail = valid.error().detail;
    return Refusal{Fault::bad_arguments, detail.substr(detail.starts_with("/:") ? 1 : 0)};
}

}  // namespace

std::string digest_of(std::string_view disclosure) {
    return base::base64url(base::view(base::sha256(disclosure)));
}

Disclosure make_disclosure(std::string_view salt, Json value) {
    auto text =
        base::base64url("[\"" + base::base64url(salt) + "\"," + base::write_json(value) + ']');
    auto digest = digest_of(text);
    return {std::move(text), std::move(digest), std::move(value)};
}

base::RuleResult<Disclosure> parse_disclosure(std::string_view text) {
    auto value = parse_disclosed_value(text);
    if (!value) return value.error();
    return Disclosure{std::string{text}, digest_of(text), std::move(*value)};
}

base::RuleResult<Json> parse_disclosed_value(std::string_view text) {
    if (text.size() > kDisclosureBytesMax)
        return Refusal{Fault::bad_disclosure, "it has more than 16 KiB"};
    const auto bytes = base::base64url_decode(text);
    auto json = base::parse_json(bytes ? std::string_view{*bytes} : "");
    auto* parts = json ? json->array() : nullptr;
    if (parts == nullptr || parts->size() != 2 || parts->front().string() == nullptr)
        return Refusal{Fault::bad_disclosure, "it is not [SALT, VALUE] in base64url"};
    if (parts->front().string()->size() < kSaltLengthMin)
        return Refusal{Fault::bad_disclosure, "its salt has fewer than 22 characters"};
    if (has_reserved_member(parts->back()))
        return Refusal{Fault::bad_disclosure, "its value has a member `...` or `_sd`"};
    return std::move(parts->back());
}

std::vector<std::string_view> find_digests(std::string_view text) {
    // This cannot be part of a string, where each quotation mark has a backslash before it.
    constexpr std::string_view kStart = R"({"...":")";
    std::vector<std::string_view> digests;
    for (auto at = text.find(kStart); at != std::string_view::npos; at = text.find(kStart, at)) {
        const auto begin = at + kStart.size();
        at = begin + base::skip_plain_words(text.substr(begin));
        while (at < text.size() && text[at] != '"') at += text[at] == '\\' ? 2U : 1U;
        if (at + 1 < text.size() && text[at + 1] == '}')
            digests.push_back(text.substr(begin, at - begin));
    }
    return digests;
}

const std::string* digest_in(const Json& value) {
    const auto* items = value.array();
    const auto* members =
        items != nullptr && items->size() == 1 ? items->front().members() : nullptr;
    if (members == nullptr || members->size() != 1 ||
        members->front().name != std::string_view{"..."})
        return nullptr;
    return members->front().value.string();
}

Json sealed_value(std::string digest) {
    Json::Array items(1, Json::object());  // a list in braces would copy the digest twice
    items.front().set("...", std::move(digest));
    return items;
}

base::RuleResult<SdJwt> parse_sd_jwt(std::string_view text) {
    auto end = text.find('~');
    SdJwt result{std::string{text.substr(0, end)}, {}};
    if (end == std::string_view::npos) return result;
    if (!text.ends_with('~')) return Refusal{Fault::bad_disclosure, "the last `~` is missing"};
    std::set<std::string> digests;
    for (auto begin = end + 1; begin < text.size(); begin = end + 1) {
        end = text.find('~', begin);
        auto disclosure = parse_disclosure(text.substr(begin, end - begin));
        if (!disclosure) return disclosure.error();
        if (!digests.insert(disclosure->digest).second)
            return Refusal{Fault::bad_disclosure, "it occurs twice"};
        result.disclosures.push_back(std::move(*disclosure));
    }
    return result;
}

std::string write_sd_jwt(const SdJwt& sd_jwt) {
    std::string text = sd_jwt.token;
    for (const auto& disclosure : sd_jwt.disclosures) text += '~' + disclosure.text;
    return sd_jwt.disclosures.empty() ? text : text + '~';
}

Json private_schema(const Json& value_schema) {
    auto schema = *base::parse_json(R"({"type":"array","maxItems":1,"items":{
        "type":"object","additionalProperties":false,"required":["..."],
        "properties":{"...":{"type":"string","minLength":43,"maxLength":43}}}})");
    schema.set("description", std::string{kPrivatePrefix} + base::write_json(value_schema));
    return schema;
}

std::optional<Json> plain_schema(const Json& schema) {
    if (!is_private_schema(schema)) return std::nullopt;
    // Without a valid description the value is still private, so that no client sends it in plain.
    const auto text = description_in(schema);
    if (!text.starts_with(kPrivatePrefix)) return Json{};
    return base::parse_json(text.substr(kPrivatePrefix.size())).value_or(Json{});
}

base::RuleResult<Json> seal(const Json& schema, Json arguments,
                            const std::function<std::string(std::size_t)>& random_bytes,
                            std::vector<Disclosure>& disclosures, PlainSchemas* known) {
    PlainSchemas own;
    const auto seal_one = [&](Json& value, const Json& field) -> base::RuleResult<void> {
        if (digest_in(value) || (value.array() && value.array()->empty())) return {};
        if (auto valid = check_plain(value, field, known ? *known : own); !valid) return valid;
        disclosures.push_back(make_disclosure(random_bytes(kSaltBytes), std::move(value)));
        if (disclosures.back().text.size() > kDisclosureBytesMax)
            return Refusal{Fault::bad_arguments, ": a private value has at most 12,000 bytes"};
        value = sealed_value(disclosures.back().digest);
        return {};
    };
    if (const auto valid = visit_private(schema, arguments, seal_one); !valid) return valid.error();
    // With this in the signed transaction, no later version of the function can widen the readers.
    if (arguments.members() && has_readers_argument(schema) && !arguments.find(kReadersArgument))
        arguments.set(kReadersArgument, Json::Array{});
    return arguments;
}

bool has_readers_argument(const Json& schema) {
    const Json* properties = schema.find("properties");
    return properties != nullptr && properties->find(kReadersArgument) != nullptr;
}

base::RuleResult<std::vector<std::string>> check_disclosures(
    const Json& schema, Json arguments, std::span<const Disclosure> disclosures,
    PlainSchemas* known) {
    std::vector<std::string> digests;
    PlainSchemas own;
    const auto check_one = [&](const Json& value, const Json& field) -> base::RuleResult<void> {
        const auto* digest = digest_in(value);
        if (digest == nullptr) return {};
        const auto found = std::ranges::find_if(disclosures, [digest](const Disclosure& one) {
            return one.digest[0] == (*digest)[0] && one.digest == *digest;  // mostly without memcmp
        });
        if (found == disclosures.end()) return {};
        digests.push_back(*digest);
        return check_plain(found->value, field, known ? *known : own);
    };
    if (const auto valid = visit_private(schema, arguments, check_one); !valid)
        return valid.error();
    return digests;
}

Json reveal(const Json& value, const std::function<std::optional<Json>(const std::string&)>& open) {
    if (const auto* digest = digest_in(value)) return open(*digest).value_or(value);
    if (const auto* items = value.array()) {
        Json::Array revealed;
        revealed.reserve(items->size());
        for (const Json& item : *items) revealed.push_back(reveal(item, open));
        return revealed;
    }
    if (value.members() == nullptr) return value;
    Json::Object revealed;
    revealed.reserve(value.members()->size());
    for (const auto& [name, member] : *value.members())
        revealed.push_back({name, reveal(member, open)});
    return Json::object_of(std::move(revealed)).value();
}

}  // namespace contract
