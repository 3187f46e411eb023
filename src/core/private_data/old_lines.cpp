// SPDX-License-Identifier: Apache-2.0
#include "private_data/old_lines.hpp"

#include <cstddef>

#include "base/json.hpp"
#include "jose/value_jwe.hpp"

namespace private_data {

using base::Json;

namespace {

constexpr std::size_t kKeyDigits = 2 * sizeof(base::Hash);

base::Hash hash_in(const Json& object, const char* name) {
    return *base::hash_from_hex(*object.find(name)->string());
}

Origin origin_in(const Json& content) {
    return {{hash_in(content, "transaction")}, {*content.find("received")->integer()}};
}

std::optional<Copy> read_copy(const Json* saved) {
    if (saved == nullptr) return std::nullopt;
    return Copy{static_cast<Copy::Kind>(*saved->find("kind")->integer()),
                {hash_in(*saved, "keeper")},
                {*saved->find("confirmed")->integer()},
                {hash_in(*saved, "opener")}};
}

Content read_old_content(const base::Hash& key, const Json& json) {
    if (const auto* token = json.find("token")) return Content::of_token({key}, *token->string());
    if (const auto* deposit = json.find("deposit")) {
        const auto origin = origin_in(json);
        return Content::of_deposit({{hash_in(json, "id")},
                                    origin.transaction,
                                    {hash_in(json, "reader")},
                                    *deposit->string()},
                                   {hash_in(json, "from")}, origin.received);
    }
    if (const auto* disclosure = json.find("disclosure"))
        return Content::of_value({key}, origin_in(json), *disclosure->string(),
                                 read_copy(json.find("copy")), *json.find("only_here")->boolean());
    return {};
}

}  // namespace

bool is_old_line(std::string_view line) { return line.find(' ') == kKeyDigits; }

std::optional<Content> decrypt_old_line(std::string_view line, const jose::DataKeys& keys) {
    const auto digits = line.substr(0, kKeyDigits);
    const auto key = base::hash_from_hex(digits);
    if (!key) return std::nullopt;
    const auto entry = base::parse_json(
        jose::decrypt_directly(line.substr(kKeyDigits + 1), keys.store).value_or(""));
    // The JWE repeats the key of its line, so that nobody can exchange two values in the file.
    if (!entry || !base::has_members(*entry, {"content", "key"}) ||
        *entry->find("key") != Json{digits})
        return std::nullopt;
    return read_old_content(*key, *entry->find("content"));
}

}  // namespace private_data
