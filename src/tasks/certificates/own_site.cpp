// SPDX-License-Identifier: Apache-2.0
#include "certificates/own_site.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include "base/loose_json.hpp"
#include "certificates/certificate_review.hpp"
#include "certificates/publication.hpp"
#include "certificates/publication_record.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"

namespace certificates {

using namespace client;

namespace {

std::vector<Site> list_own_sites(const Node& node, const jose::Signer& wallet) {
    return list_sites(node, DeclaredCertificate::request_all(node),
                      find_organisation(node, &wallet));
}

KindReport begin_report(const Site& site) {
    if (!site.declared) return {"", "", {"admin", "registrar"}};
    return {site.declared->collection(), site.organisation, site.declared->issuer_roles()};
}

KindReport review_site(const SiteReader& reader, const Site& site) {
    auto report = begin_report(site);
    std::int64_t last_change = 0;
    std::vector<ListedRecord> issued;
    const auto add = [&](ListedRecord record) {
        last_change = std::max(last_change, record.height);
        if (site.declared && text_of(record.stored, "state") == "issued")
            issued.push_back(std::move(record));
    };
    if (site.declared) {
        reader.read(site.declared->issued_collection(), select_certificates(site), add);
        const CertificateReview review{reader, site, issued};
        for (const auto& one : issued) {
            const auto result = review.review(one);
            if (!result.is_outdated) continue;
            ++report.outdated;
            last_change = std::max(last_change, result.last_change);
        }
    } else {
        reader.read("certificates", {}, add, Values::only_public);
    }
    report.is_published = last_change <= site.published_height();
    return report;
}

}  // namespace

OwnSiteRun write_own_site(const Node& node, jose::Signer& wallet, const std::string& directory,
                          const std::string& address) {
    const auto height = number_of(node.get("/v1/collections"), "height");
    auto sites = list_own_sites(node, wallet);
    if (!std::ranges::contains(sites, address, &Site::address))
        throw RefusedError{"No certificate has the address " + address + '.'};
    SiteDirectory files{directory, text_of(node.get("/v1/network"), "id")};
    sites = choose_sites(std::move(sites), address, files);
    Publication publication{node, &wallet, files};
    publication.limit_signing(kSigningTime);
    auto summary = publication.write(sites);
    if (!summary.undelivered.empty())
        throw RefusedError{"The private values of the certificate " + summary.undelivered.front() +
                           " have not reached this node. Wait for them, or withdraw it."};
    OwnSiteRun run{{}, list_due_records(sites, summary, height), summary.has_unsigned};
    for (const Site& site : sites) {
        auto& report = run.kinds.emplace_back(begin_report(site));
        report.outdated = summary.outdated_by_table[report.collection];
    }
    return run;
}

std::vector<KindReport> review_other_sites(const Node& node, jose::Signer& wallet,
                                           const std::string& address) {
    std::vector<KindReport> reports;
    for (const Site& site : list_own_sites(node, wallet)) {
        if (site.address() == address || site.is_retired()) continue;
        try {
            reports.push_back(review_site({node, &wallet}, site));
        } catch (const RefusedError&) {
            continue;  // Then nobody can read or issue them here.
        }
    }
    return reports;
}

void remove_certificate_files(const std::string& directory) {
    std::error_code if_missing;
    for (const auto& entry : std::filesystem::directory_iterator{directory, if_missing})
        if (entry.path().extension() == ".jwe") std::filesystem::remove(entry.path());
}

}  // namespace certificates
