// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include "certificates/publication.hpp"
#include "certificates/publication_record.hpp"
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

struct SiteOptions {
    cli::CommonOptions common;
    std::string directory;
    std::string address;
    std::vector<std::string> withdrawn;
    bool no_record = false;
};

void print_publication(const SiteOptions& options, const certificates::SiteDirectory& directory,
                       const certificates::Publication::Summary& summary,
                       const std::vector<certificates::Site>& sites) {
    for (const auto height : summary.false_pins)
        print_error(fmt::format(
            "warning: The pin at height {} is not a final block of this node, and is "
            "left out. Correct it with set_{}_pins.",
            height, sites.front().declared ? sites.front().declared->singular() : "certificate"));
    for (const auto& of_site : summary.left_out)
        for (const auto& [id, reason] : of_site.second)
            print_error(fmt::format("warning: The certificate {} is left out. {}",
                                    base::quote_json(id), reason));
    for (const auto& [id, reason] : summary.postponed)
        print_error(
            fmt::format("warning: The certificate {} is not signed in this run. {}", id, reason));
    for (const auto& [id, fate] : summary.kept)
        print_error(fmt::format("warning: The certificate {} {}", base::quote_json(id), fate));
    for (const auto& [kid, count] : summary.invalid_keys)
        print_error(fmt::format("warning: The key {} is revoked or replaced, and has signed {} of "
                                "the listed certificates. If it was stolen, withdraw them.",
                                kid, count));
    for (const auto& id : summary.undelivered)
        print_error("warning: The private values of " + id + " have not reached this node.");
    if (options.common.json)
        return print_json(base::Json::object({{"issued", summary.issued},
                                              {"outdated", summary.outdated},
                                              {"withdrawn", summary.withdrawn},
                                              {"written", directory.written()},
                                              {"deleted", directory.deleted()}}));
    print(fmt::format("Certificates: {} valid, {}{} out of date, {} withdrawn.",
                      summary.issued - summary.outdated - summary.expired,
                      summary.expired > 0 ? fmt::format("{} expired, ", summary.expired) : "",
                      summary.outdated, summary.withdrawn));
    print(fmt::format("Files: {} written, {} deleted.", directory.written(), directory.deleted()));
    print(fmt::format("The web server must show {} at {}/.", options.directory,
                      sites.front().address()));
}

void publish_site(const SiteOptions& options) {
    const auto& node = options.common.node();
    const auto height = number_of(node.get("/v1/collections"), "height");
    const auto declared = certificates::DeclaredCertificate::request_all(node);
    auto wallet = declared.empty() ? nullptr : open_wallet(options.common);
    auto sites = certificates::find_sites(node, declared,
                                          certificates::find_organisation(node, wallet.get()));
    certificates::SiteDirectory directory{options.directory,
                                          text_of(node.get("/v1/network"), "id")};
    sites = certificates::choose_sites(std::move(sites), options.address, directory);
    if (!wallet && !options.no_record) wallet = open_wallet(options.common);
    certificates::Publication publication{node, wallet.get(), directory};
    for (const auto& id : options.withdrawn) publication.withdraw_unknown(id);
    const auto summary = publication.write(sites);
    print_publication(options, directory, summary, sites);
    if (!summary.undelivered.empty())
        throw RefusedError{"The site is not complete, and no file was deleted. Run this command "
                           "again when the values have arrived, or withdraw these certificates."};
    if (options.no_record) return;
    for (const auto& action : certificates::list_due_records(sites, summary, height))
        certificates::record_publication(node, *wallet, action);
}

}  // namespace

void add_site(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "site",
         .summary = "Write the website on which anyone can check certificates.",
         .details = "Any web server can host the files. Run the command again after certificates "
                    "were issued or withdrawn, and after corrections. It writes only what has "
                    "changed, and records the publication in the ledger. The wallet signs the "
                    "certificates that a contract declares, and their status list.",
         .example = "jotchain site /var/www/certificates"});
    auto& options = command.make_options<SiteOptions>();
    command.add_text("directory", options.directory, "directory of the site").required();
    command.add_text("--address", options.address,
                     "address of the site, if the ledger has several");
    command.add_list("--withdraw ID", options.withdrawn,
                     "withdraw a certificate that the ledger has lost in a restore");
    command.add_flag(
        "--no-record", options.no_record,
        "do not record the publication, which needs the role publisher or one that issues");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { publish_site(options); });
}

}  // namespace programs
