// SPDX-License-Identifier: Apache-2.0
#include "node/serving/api_certificate.hpp"

#include <fmt/core.h>
#include <sys/stat.h>

#include <filesystem>

#include "http/addresses.hpp"

namespace node {

namespace {

/// Returns a text that changes when a file is written or replaced, also behind a symbolic link.
std::string version_of(const http::CertificateFiles& files) {
    std::string version;
    for (const auto& path : {files.certificate, files.key}) {
        struct stat file{};
        if (::stat(path.c_str(), &file) != 0) return {};
        version += fmt::format("{} {} {}.{};", file.st_ino, file.st_size, file.st_ctim.tv_sec,
                               file.st_ctim.tv_nsec);
    }
    return version;
}

}  // namespace

ApiCertificate::ApiCertificate(const Options& options, const logging::Logger& log)
    : log_{log}, files_{options.tls_cert, options.tls_key} {
    info_.web_seeds = !options.tls_cert.empty();
    if (options.tls_cert.empty()) {
        if (http::is_loopback_host(options.api_address)) return;
        files_ = {options.home + "/tls.crt", options.home + "/tls.key"};
        if (!std::filesystem::exists(files_.certificate)) {
            auto hosts = http::addresses_of(options.api_address);
            hosts.insert(hosts.end(), options.api_names.begin(), options.api_names.end());
            hosts.insert(hosts.end(), {"localhost", "127.0.0.1"});
            http::write_self_signed(files_, hosts);
        }
    }
    try {
        load();
    } catch (const http::CertificateError& error) {
        throw StartupError{describe(error) + (options.tls_cert.empty()
                                                  ? " Restore both files, or remove them to get a "
                                                    "new certificate, which clients must pin again."
                                                  : " Check --tls-cert and --tls-key.")};
    }
}

void ApiCertificate::refresh() {
    if (identity() == nullptr || (info_.problem.empty() && version_of(files_) == version_)) return;
    try {
        load();
    } catch (const http::CertificateError& error) {
        if (info_.problem == error.what()) return;
        info_.problem = error.what();
        log_.write("certificate_refused",
                   describe(error) + " The previous certificate stays in use.",
                   base::Json::object(), logging::Level::warning);
    }
}

const base::Latest<http::TlsIdentity>* ApiCertificate::identity() const {
    return info_.fingerprint.empty() ? nullptr : &identity_;
}

void ApiCertificate::load() {
    version_ = version_of(files_);  // first, so that a change during the reading is noticed
    auto loaded = std::make_shared<const http::TlsIdentity>(files_);
    info_.fingerprint = loaded->fingerprint();
    info_.expires = loaded->expires();
    info_.problem.clear();
    identity_.set(std::move(loaded));
    log_.write("certificate",
               "The certificate of the API has the SHA-256 fingerprint " + info_.fingerprint,
               base::Json::object({{"fingerprint", info_.fingerprint}}));
}

std::string ApiCertificate::describe(const http::CertificateError& error) const {
    return "The API cannot use " + files_.certificate + " with " + files_.key + ": " +
           error.what() + '.';
}

}  // namespace node
