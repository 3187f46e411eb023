// SPDX-License-Identifier: Apache-2.0
#include <cctype>

#include "cli/command_line.hpp"
#include "client/errors.hpp"
#include "client/links/pasted_link.hpp"
#include "http/certificate_pin.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

struct TlsTrustOptions {
    std::string url;
    std::string fingerprint;
};

void pin_certificate(const TlsTrustOptions& options) {
    if (!options.url.starts_with("https://"))
        throw UsageError{"The address of the node must begin with https://: " + options.url};
    auto digits = unwrap_hex_id(options.fingerprint);
    std::erase(digits, ':');
    const auto hash = base::hash_from_hex(digits);
    if (!hash)
        throw UsageError{options.fingerprint +
                         " is not a SHA-256 fingerprint, which has 64 hex digits. `jotchain "
                         "status` prints it on the machine of the node."};
    const auto server = http::pin_name(options.url);
    http::CertificatePin{server}.set(http::fingerprint_text(*hash));
    print("Pinned the certificate of " + server + '.');
}

}  // namespace

void add_tls_trust(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "tls trust",
         .summary = "Pin the certificate of a node, before the first use or after it has changed.",
         .details = "Get the fingerprint from the operator of the node, where `jotchain status` "
                    "prints it. A certificate issued by a trusted CA needs no pin.",
         .example = "jotchain tls trust https://192.0.2.7:8001 3F:A1:…"});
    auto& options = command.make_options<TlsTrustOptions>();
    command.add_text("url", options.url, "address of the node").required();
    command.add_text("fingerprint", options.fingerprint, "SHA-256 fingerprint of its certificate")
        .required();
    command.set_action([&options] { pin_certificate(options); });
}

}  // namespace programs
