// SPDX-License-Identifier: Apache-2.0
#include "wallet/agent/signing_policy.hpp"

#include <algorithm>
#include <array>

#include "base/base64url.hpp"
#include "base/id.hpp"
#include "base/loose_json.hpp"

namespace wallet {

using base::Json;
namespace loose = base::loose;

namespace {

/// Their payloads cannot replace a key.  The last three belong to certificates.
constexpr auto kUnreadTypes =
    std::to_array<std::string_view>({"login+jwt", "proof+jwt", "function+jwt", "contract+jwt",
                                     "JWT", "dc+sd-jwt", "statuslist+jwt"});

/// Nodes use the same parser, so a text cannot mean something else to them.
Json parse_token_part(std::string_view part) {
    return base::parse_json(base::base64url_decode(part).value_or("")).value_or(Json{});
}

const Json::Array& actions_of(const Json& object) {
    return loose::items_or_none(loose::member_or_null(object, "actions"));
}

/// The subject of another wallet token is an organisation, or it has none.
bool offers_new_key(const Json& payload) {
    return base::id_from_text<base::WalletId>(loose::text_or_empty(payload, "sub")).has_value();
}

}  // namespace

bool replaces_key(const Json::Array& actions) {
    return std::ranges::any_of(actions, [](const Json& action) {
        const auto name = loose::text_or_empty(action, "action");
        return name == "set_key" || (name == "propose_change" && replaces_key(actions_of(action)));
    });
}

std::optional<std::string> find_agent_refusal(std::string_view signing_input) {
    if (std::ranges::count(signing_input, '.') != 1) return "a text that is not a token";
    const auto dot = signing_input.find('.');
    const Json header = parse_token_part(signing_input.substr(0, dot));
    const auto typ = loose::text_or_empty(header, "typ");
    if (std::ranges::contains(kUnreadTypes, typ)) return std::nullopt;
    if (typ != "transaction+jwt" && typ != "wallet+jwt") return "a token of this type";
    const Json payload = parse_token_part(signing_input.substr(dot + 1));
    if (payload.members() == nullptr) return "a token whose payload is not valid";
    if (typ == "wallet+jwt" ? offers_new_key(payload) : replaces_key(actions_of(payload)))
        return "the replacement of a key";
    return std::nullopt;
}

}  // namespace wallet
