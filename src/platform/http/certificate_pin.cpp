// SPDX-License-Identifier: Apache-2.0
#include "http/certificate_pin.hpp"

#include <fcntl.h>
#include <fmt/core.h>
#include <pwd.h>
#include <sys/file.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <system_error>

#include "log/notes.hpp"
#include "os/file.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"

namespace http {

namespace {

constexpr const char* kAuthorityPin = "authority";
constexpr std::size_t kPinFileBytesMax = 256;

std::string config_folder() {
    if (const char* set = std::getenv("XDG_CONFIG_HOME"); set != nullptr && *set == '/') return set;
    if (const char* home = std::getenv("HOME")) return std::string{home} + "/.config";
    const passwd* user = ::getpwuid(::geteuid());
    return std::string{user != nullptr ? user->pw_dir : ""} + "/.config";
}

}  // namespace

CertificatePin::CertificatePin(std::string host_port)
    : host_port_{std::move(host_port)},
      folder_{config_folder() + "/jotchain/pins"},
      path_{folder_ + '/' + host_port_} {}

void CertificatePin::check(const ServerCertificate& certificate, FirstUse first_use) const {
    if (certificate.problem.empty()) return remember_authority();
    if (first_use == FirstUse::pin && certificate.is_self_signed && load().empty() &&
        save(certificate.fingerprint, SaveMode::keep))
        logging::write_note(fmt::format(
            "note: This is the first connection to {}. Its self-signed certificate is now "
            "pinned. Compare its SHA-256 fingerprint with the one that `jotchain status` "
            "prints on the machine of the node:\n  {}",
            host_port_, certificate.fingerprint));
    const auto pin = load();
    if (pin == certificate.fingerprint) return;
    const auto host = host_port_.substr(0, host_port_.rfind(':'));
    std::string message;
    if (pin.empty() || pin == kAuthorityPin) {
        message = "The certificate of " + host + " is not valid: " + certificate.problem + '.';
        if (!pin.empty())
            message += " Earlier, an authority confirmed the certificate of this server.";
    } else {
        message =
            "The certificate of " + host + " has changed. It is not the one in " + path_ + '.';
    }
    throw ConnectionError{fmt::format(
        "{} Somebody may be intercepting the connection, so nothing was sent. The server shows the "
        "fingerprint {}. Ask its operator for the fingerprint that `jotchain status` prints there, "
        "and run `jotchain tls trust https://{} FINGERPRINT`.",
        message, certificate.fingerprint, host_port_)};
}

void CertificatePin::set(const std::string& fingerprint) const {
    save(fingerprint, SaveMode::replace);
}

void CertificatePin::remember_authority() const {
    try {
        if (load() != kAuthorityPin) save(kAuthorityPin, SaveMode::replace);
    } catch (const std::runtime_error&) {
        // An account that cannot write this file cannot pin the certificate of an attacker either.
    }
}

std::string CertificatePin::load() const {
    auto pin = os::read_file(path_, kPinFileBytesMax);
    if (!pin) return {};
    if (pin->ends_with('\n')) pin->pop_back();
    return pin->empty() ? "damaged" : *pin;
}

bool CertificatePin::save(const std::string& pin, SaveMode mode) const {
    try {
        store::create_data_dir(folder_);
        const os::File lock{folder_, O_RDONLY | O_DIRECTORY};
        if (::flock(lock.descriptor(), LOCK_EX) != 0) os::throw_errno(folder_);
        if (mode == SaveMode::keep && std::filesystem::exists(path_)) return false;
        os::write_file(path_, pin + '\n', 0600);
        return true;
    } catch (const std::system_error& error) {
        throw ConnectionError{"The certificate of " + host_port_ + " cannot be pinned in " +
                              folder_ + ": " + error.code().message() +
                              ". Set XDG_CONFIG_HOME to a directory that you can write to."};
    }
}

}  // namespace http
