// SPDX-License-Identifier: Apache-2.0
#include "certificates/sites.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/proofs.hpp"

namespace certificates {

using namespace client;
using base::Json;

namespace {

std::optional<Site> find_site(const Node& node, const ledger::RecordKey& key,
                              const std::string& logos, std::string record_action) {
    auto record = node.find(record_path("/v1/state", key));
    if (!record) return std::nullopt;
    const auto logo = node.find(record_path("/v1/state", {logos, key.key})).value_or(Json{});
    return Site{key, std::move(*record), base::loose::text_or_empty(logo, "logo"),
                std::move(record_action)};
}

std::string explain_missing_site(const std::vector<DeclaredCertificate>& declared,
                                 const std::string& organisation) {
    const bool is_owned = !declared.empty() && declared.front().is_owned();
    if (is_owned && organisation.empty())
        return "Each organisation publishes its own certificates, but this wallet belongs to none. "
               "Use a wallet of the staff.";
    return fmt::format(
        "The address of the website is not set yet. {} sets it under {} in the web "
        "application, or with `jotchain submit set_{}_site url=https://… name=ISSUER`.",
        is_owned ? "Someone who may issue" : "An admin",
        declared.empty() ? "Certificates" : base::quote_json(declared.front().title()),
        declared.empty() ? "certificate" : declared.front().singular());
}

}  // namespace

std::string Site::address() const { return text_of(record, "url"); }

std::int64_t Site::published_height() const {
    return base::loose::number_or(base::loose::member_or_null(record, "published"), "height", 0);
}

std::string find_organisation(const Node& node, const jose::Signer* wallet) {
    const auto member =
        wallet ? node.find("/v1/wallets/" + base::text(wallet->key().id())) : std::nullopt;
    return base::loose::text_or_empty(member.value_or(Json{}), "organisation");
}

std::vector<Site> list_sites(const Node& node, const std::vector<DeclaredCertificate>& declared,
                             const std::string& organisation) {
    std::vector<Site> sites;
    if (auto site =
            find_site(node, {"certificate_site", "site"}, "certificate_logo", "record_publication"))
        sites.push_back(std::move(*site));
    for (const auto& one : declared) {
        if (one.is_owned() && organisation.empty()) continue;
        auto site =
            find_site(node, {one.collection() + "_sites", one.is_owned() ? organisation : "site"},
                      one.collection() + "_logos", "record_" + one.singular() + "_publication");
        if (!site) continue;
        site->organisation = one.is_owned() ? organisation : "";
        site->declared = one;
        sites.push_back(std::move(*site));
    }
    return sites;
}

std::vector<Site> find_sites(const Node& node, const std::vector<DeclaredCertificate>& declared,
                             const std::string& organisation) {
    auto sites = list_sites(node, declared, organisation);
    if (sites.empty()) throw RefusedError{explain_missing_site(declared, organisation)};
    return sites;
}

std::vector<Site> choose_sites(std::vector<Site> sites, std::string address,
                               const SiteDirectory& directory) {
    std::set<std::string> addresses;
    for (const Site& site : sites) addresses.insert(site.address());
    const auto before = directory.read_json("site.json");
    if (address.ends_with('/')) address.pop_back();
    if (address.empty())
        address =
            addresses.size() == 1 ? *addresses.begin() : base::loose::text_or_empty(before, "url");
    if (!addresses.contains(address))
        throw UsageError{fmt::format("Say with --address which site this is: {}.",
                                     fmt::join(addresses, " or "))};
    std::erase_if(sites, [&](const Site& site) { return site.address() != address; });
    const auto owner = base::loose::text_or_empty(before, "organisation");
    if (!owner.empty() && !std::ranges::contains(sites, owner, &Site::organisation))
        throw UsageError{"The directory has the site of the organisation " +
                         base::quote_json(owner) +
                         ". Use a wallet of its staff, or choose another directory."};
    return sites;
}

}  // namespace certificates
