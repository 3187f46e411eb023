// SPDX-License-Identifier: Apache-2.0
#include "oidc/claims.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "base/invisible.hpp"
#include "base/loose_json.hpp"
#include "oidc/provider_text.hpp"
#include "text/saved_text.hpp"

namespace oidc {

namespace {

std::unexpected<Failure> refuse_account(std::string reason) {
    return fail(Failure::Kind::refused, std::move(reason));
}

/// A dot can separate the parts of a path, or belong to a name such as https://example.org/roles.
const base::Json* find_claim(const base::Json& claims, std::string_view path) {
    if (const auto* claim = claims.find(path)) return claim->is_null() ? nullptr : claim;
    for (auto dot = path.find('.'); dot != std::string_view::npos; dot = path.find('.', dot + 1))
        if (const auto* parent = claims.find(path.substr(0, dot)))
            if (const auto* claim = find_claim(*parent, path.substr(dot + 1))) return claim;
    return nullptr;
}

std::string to_text(const base::Json& value) {
    if (const auto* text = value.string()) return *text;
    return value.integer() != nullptr || value.boolean() != nullptr ? base::write_json(value) : "";
}

/// A provider that reads a directory may give a list with one value.
std::string read_single(const base::Json& claims, std::string_view path) {
    const auto* claim = find_claim(claims, path);
    if (claim == nullptr || claim->boolean() != nullptr) return {};
    const auto& items = base::loose::items_or_none(*claim);
    return to_text(items.size() == 1 ? items.front() : *claim);
}

/// Groups are a list, one text, or the names of the members of an object.
std::vector<std::string> read_values(const base::Json& claims, std::string_view path,
                                     const Settings& settings) {
    const auto* claim = find_claim(claims, path);
    if (claim == nullptr) return {};
    std::vector<std::string> values;
    if (const auto text = to_text(*claim); settings.splits_claims)
        for (const auto part : std::views::split(text, ' '))
            values.emplace_back(part.begin(), part.end());
    else
        values.push_back(text);
    for (const auto& item : base::loose::items_or_none(*claim)) values.push_back(to_text(item));
    for (const auto& member : base::loose::members_or_none(*claim)) values.push_back(member.name);
    std::erase(values, "");
    return values;
}

/// Characters that are invisible or turn the text around become spaces, and a long name is cut.
std::string make_wallet_name(std::string_view given) {
    std::string name;
    while (!given.empty()) {
        const auto letter = take_letters(given, 1);
        given.remove_prefix(letter.size());
        if (letter != " " && !base::has_control(letter) && base::escape_invisible(letter) == letter)
            name += letter;
        else if (!name.ends_with(' '))
            name += ' ';
    }
    return std::string{text::trim_blanks(take_letters(text::trim_blanks(name), kNameLettersMax))};
}

std::vector<std::string_view> list_used_claims(const Settings& settings) {
    std::vector<std::string_view> paths{"sub", settings.id_claim, settings.name_claim};
    if (!settings.roles_by_group.empty()) paths.emplace_back(settings.groups_claim);
    if (!settings.record_claim.empty()) paths.emplace_back(settings.record_claim);
    for (const auto& [path, values] : settings.required_claims) paths.emplace_back(path);
    return paths;
}

Result<std::vector<std::string>> read_roles(const base::Json& claims, const Settings& settings) {
    // Providers leave an empty list out.  But Entra also leaves out one that is too long.
    if (!settings.roles_by_group.empty() && !has_groups(claims, settings) &&
        (claims.find("_claim_names") != nullptr || claims.find("hasgroups") != nullptr))
        return refuse_account(
            "The provider has left the groups out of the token, as Entra does for more than 200. "
            "The operator should use app roles, or only the groups assigned to the application.");
    auto roles = settings.default_roles;
    for (const auto& group : read_values(claims, settings.groups_claim, settings))
        if (const auto row = settings.roles_by_group.find(group);
            row != settings.roles_by_group.end())
            roles.insert(row->second.begin(), row->second.end());
    if (roles.size() > kAccountRolesMax)
        return refuse_account(fmt::format("The groups of the account give {} roles; the limit is "
                                          "{}. Take the account out of some groups.",
                                          roles.size(), kAccountRolesMax));
    return std::vector<std::string>{roles.begin(), roles.end()};
}

/// Returns an empty text for a person without a record.
Result<std::string> read_record_key(const base::Json& claims, const Settings& settings) {
    const auto& path = settings.record_claim;
    const auto& prefix = settings.record_prefix;
    if (path.empty()) return std::string{};
    auto values = read_values(claims, path, settings);
    std::erase_if(values, [&](const std::string& value) { return !value.starts_with(prefix); });
    if (values.empty()) return std::string{};
    auto key = prefix.empty() ? read_single(claims, path) : values.front().substr(prefix.size());
    // A URN has no spaces, and the values that follow it must not become a part of a public name.
    if (!prefix.empty() && key.contains(' '))
        return refuse_account("The claim " + quote(path) +
                              " has several values with spaces between them. The operator should "
                              "set sign_on_split_claims.");
    if (values.size() > 1 || key.empty() || make_wallet_name(key) != key)
        return refuse_account(
            fmt::format("The claim {} must be the key of one record, with 1 to {} "
                        "visible characters. Ask the provider's admin to correct it.",
                        quote(path), kNameLettersMax));
    return key;
}

}  // namespace

bool has_groups(const base::Json& claims, const Settings& settings) {
    return !settings.roles_by_group.empty() && find_claim(claims, settings.groups_claim) != nullptr;
}

bool has_record(const base::Json& claims, const Settings& settings) {
    return !settings.record_claim.empty() && find_claim(claims, settings.record_claim) != nullptr;
}

bool lacks_claims(const base::Json& claims, const Settings& settings) {
    return std::ranges::any_of(list_used_claims(settings), [&](std::string_view path) {
        return find_claim(claims, path) == nullptr;
    });
}

base::Json keep_used_claims(const base::Json& claims, const Settings& settings) {
    auto kept = base::Json::object();
    for (const auto path : list_used_claims(settings))
        for (const auto& [name, value] : base::loose::members_or_none(claims))
            if (path == name || path.starts_with(name + '.')) kept.set(name, value);
    return kept;
}

Result<Account> read_account(const base::Json& claims, const Settings& settings,
                             const std::string& former_name) {
    for (const auto& [path, allowed] : settings.required_claims) {
        const auto values = read_values(claims, path, settings);
        if (std::ranges::find_first_of(values, allowed) == values.end())
            return refuse_account("The account may not sign in here, because its claim " +
                                  quote(path) + " does not have a required value.");
    }
    auto id = read_single(claims, settings.id_claim);
    if (id.empty() || id.size() > kIdBytesMax || base::has_control(id))
        return refuse_account(fmt::format("The claim {} must be the account's id, with 1 to {} "
                                          "bytes of text. The operator should check the settings.",
                                          quote(settings.id_claim), kIdBytesMax));
    auto record = read_record_key(claims, settings);
    if (!record) return std::unexpected{record.error()};
    auto name =
        record->empty() ? make_wallet_name(read_single(claims, settings.name_claim)) : *record;
    if (name.empty()) name = former_name;
    // No other claim may replace it: the operator may have chosen a number to keep names secret.
    if (name.empty())
        return refuse_account("The account has no text in the claim " + quote(settings.name_claim) +
                              ", which names its wallet. Ask the provider's admin to add it.");
    auto roles = read_roles(claims, settings);
    if (!roles) return std::unexpected{roles.error()};
    return Account{.issuer = settings.issuer,
                   .id = std::move(id),
                   .name = std::move(name),
                   .roles = std::move(*roles),
                   .claims = claims,
                   .record = std::move(*record)};
}

}  // namespace oidc
