// SPDX-License-Identifier: Apache-2.0
#include "engine/sites/site_note.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "base/json.hpp"
#include "base/loose_json.hpp"
#include "wire/magnet.hpp"
#include "wire/tunnels.hpp"

namespace engine {

namespace {

constexpr std::array<std::string_view, 3> kVotingWords{"no", "waits", "yes"};
constexpr std::size_t kReleaseBytesMax = 32;
constexpr std::size_t kSiteAddressBytesMax = 260;
constexpr std::int64_t kNotedVersionMax = 1'000'000;

/// The release appears in terminals and pages.
bool is_release_name(std::string_view text) {
    return !text.empty() && text.size() <= kReleaseBytesMax &&
           text.find_first_not_of("0123456789abcdefghijklmnopqrstuvwxyz.+-") == text.npos;
}

std::optional<std::int64_t> read_noted_version(const base::Json& value) {
    const auto* version = value.integer();
    if (version == nullptr || *version < 1 || *version > kNotedVersionMax) return std::nullopt;
    return *version;
}

std::optional<SiteFacts> read_site_facts(const base::Json& payload) {
    namespace loose = base::loose;
    const auto release = loose::text_or_empty(payload, "release");
    const auto version = read_noted_version(loose::member_or_null(payload, "protocol"));
    const auto* const voting =
        std::ranges::find(kVotingWords, loose::text_or_empty(payload, "votes"));
    const auto* connections = loose::member_or_null(payload, "connections").members();
    if (!is_release_name(release) || !version || voting == kVotingWords.end() ||
        connections == nullptr || connections->size() > kNotedConnectionsMax)
        return std::nullopt;
    SiteFacts facts{release, *version, loose::member_or_null(payload, "mines") == base::Json{true},
                    static_cast<SiteVoting>(voting - kVotingWords.begin())};
    for (const auto& [text, value] : *connections) {
        const auto wallet = base::id_from_text<base::WalletId>(text);
        const auto theirs = read_noted_version(value);
        if (!wallet || !theirs) return std::nullopt;
        facts.connections[*wallet] = *theirs;
    }
    if (auto address = loose::text_or_empty(payload, "address"); is_site_address(address))
        facts.address = std::move(address);
    if (auto origin = loose::text_or_empty(payload, "origin"); wire::is_https_origin(origin))
        facts.origin = std::move(origin);
    return facts;
}

}  // namespace

std::string_view name(SiteVoting voting) { return kVotingWords.at(std::to_underlying(voting)); }

bool is_site_address(std::string_view text) {
    return text.size() <= kSiteAddressBytesMax && wire::is_host_port(text);
}

std::string write_site_payload(const base::NetworkId& network, std::int64_t counter,
                               const SiteFacts& facts) {
    auto connections = base::Json::object();
    for (const auto& [wallet, version] : facts.connections)
        connections.set(base::text(wallet), version);
    return base::write_json(base::Json::object({{"address", facts.address},
                                                {"aud", network.hex()},
                                                {"connections", std::move(connections)},
                                                {"counter", counter},
                                                {"mines", facts.mines},
                                                {"origin", facts.origin},
                                                {"protocol", facts.protocol_version},
                                                {"release", facts.release},
                                                {"votes", std::string{name(facts.voting)}}}));
}

std::optional<SiteNote> parse_site_note(std::string_view token, const base::NetworkId& network) {
    if (token.size() > kSiteNoteBytesMax) return std::nullopt;
    auto jws = jose::parse_jws(token, jose::Typ::link);
    if (!jws) return std::nullopt;
    const auto payload = base::parse_json(jws->payload).value_or(base::Json{});
    const auto counter = base::loose::number_or(payload, "counter", 0);
    auto facts = read_site_facts(payload);
    if (!facts || counter < 1 || base::loose::text_or_empty(payload, "aud") != network.hex())
        return std::nullopt;
    return SiteNote{std::move(*jws), counter, std::move(*facts)};
}

}  // namespace engine
