// SPDX-License-Identifier: Apache-2.0
#include "http/http_tls.hpp"

#include <fmt/core.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <unistd.h>

#include <cerrno>
#include <ctime>
#include <system_error>

#include "http/http_client.hpp"
#include "jose/openssl_call.hpp"
#include "os/whole_file.hpp"

namespace http {

using jose::check_openssl;
using jose::OpenSslPtr;

namespace {

std::string fingerprint_of(const X509* certificate) {
    base::Hash hash{};
    check_openssl(X509_digest(certificate, EVP_sha256(), hash.data(), nullptr), "X509_digest");
    return fingerprint_text(hash);
}

std::string_view content_of(BIO* memory) {
    char* data = nullptr;
    const auto size = BIO_get_mem_data(memory, &data);
    return {data, static_cast<std::size_t>(size)};
}

void add_extension(X509* certificate, int nid, const std::string& value) {
    const OpenSslPtr<X509_EXTENSION, X509_EXTENSION_free> extension{
        check_openssl(X509V3_EXT_conf_nid(nullptr, nullptr, nid, value.c_str()), value.c_str())};
    check_openssl(X509_add_ext(certificate, extension.get(), -1), "X509_add_ext");
}

std::string alternative_names(const std::vector<std::string>& hosts) {
    std::string names;
    for (auto host : hosts) {
        if (host.starts_with('[')) host = host.substr(1, host.find_first_of("%]") - 1);
        const OpenSslPtr<ASN1_OCTET_STRING, ASN1_OCTET_STRING_free> address{
            a2i_IPADDRESS(host.c_str())};
        if (!names.empty()) names += ',';
        names += (address != nullptr ? "IP:" : "DNS:") + host;
    }
    return names;
}

/// Adds the first reason that OpenSSL has recorded.
[[noreturn]] void refuse_certificate(std::string why) {
    if (const char* reason = ERR_reason_error_string(ERR_peek_error()))
        why += std::string{" ("} + reason + ')';
    ERR_clear_error();
    throw CertificateError{why};
}

void require_readable(const std::string& path, const std::string& what) {
    if (::access(path.c_str(), R_OK) == 0) return;
    const auto reason = std::generic_category().message(errno);
    throw CertificateError{"the " + what + " cannot be read (" + reason + ')'};
}

OpenSslPtr<X509_STORE, X509_STORE_free> load_authorities() {
    OpenSslPtr<X509_STORE, X509_STORE_free> store{
        check_openssl(X509_STORE_new(), "X509_STORE_new")};
    X509_STORE_set_default_paths(store.get());
    return store;
}

}  // namespace

std::string fingerprint_text(const base::Hash& hash) {
    std::string result;
    for (const auto byte : hash) result += fmt::format("{:02X}:", byte);
    result.pop_back();
    return result;
}

void write_self_signed(const CertificateFiles& files, const std::vector<std::string>& hosts) {
    constexpr long kClockErrorSeconds = 86'400;
    const OpenSslPtr<EVP_PKEY, EVP_PKEY_free> key{
        check_openssl(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"), "EVP_PKEY_Q_keygen")};
    const OpenSslPtr<X509, X509_free> owner{check_openssl(X509_new(), "X509_new")};
    X509* x509 = owner.get();
    check_openssl(X509_set_version(x509, X509_VERSION_3), "X509_set_version");
    // Firefox refuses two certificates with the same issuer and serial number.
    const OpenSslPtr<BIGNUM, BN_free> serial{check_openssl(BN_new(), "BN_new")};
    check_openssl(BN_rand(serial.get(), 127, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY), "BN_rand");
    check_openssl(BN_to_ASN1_INTEGER(serial.get(), X509_get_serialNumber(x509)), "serial number");
    check_openssl(X509_gmtime_adj(X509_getm_notBefore(x509), -kClockErrorSeconds), "notBefore");
    // RFC 5280 section 4.1.2.5 defines this date for certificates that do not expire.
    check_openssl(ASN1_TIME_set_string(X509_getm_notAfter(x509), "99991231235959Z"), "notAfter");
    X509_NAME* name = X509_get_subject_name(x509);
    check_openssl(X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, jose::bytes("jotchain node"),
                                             -1, -1, 0),
                  "subject");
    check_openssl(X509_set_issuer_name(x509, name), "issuer");
    check_openssl(X509_set_pubkey(x509, key.get()), "X509_set_pubkey");
    add_extension(x509, NID_basic_constraints, "critical,CA:FALSE");
    add_extension(x509, NID_ext_key_usage, "serverAuth");
    add_extension(x509, NID_subject_alt_name, alternative_names(hosts));
    check_openssl(X509_sign(x509, key.get(), EVP_sha256()) > 0 ? 1 : 0, "X509_sign");

    const OpenSslPtr<BIO, BIO_free> pem{check_openssl(BIO_new(BIO_s_secmem()), "BIO_new")};
    check_openssl(
        PEM_write_bio_PrivateKey(pem.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr),
        "PEM_write_bio_PrivateKey");
    os::write_file(files.key, content_of(pem.get()), 0600);
    check_openssl(BIO_reset(pem.get()), "BIO_reset");
    check_openssl(PEM_write_bio_X509(pem.get(), x509), "PEM_write_bio_X509");
    os::write_file(files.certificate, content_of(pem.get()), 0644);
}

struct TlsIdentity::Impl {
    OpenSslPtr<SSL_CTX, SSL_CTX_free> context{
        check_openssl(SSL_CTX_new(TLS_server_method()), "SSL_CTX_new")};
};

TlsIdentity::TlsIdentity(const CertificateFiles& files) : impl_{std::make_unique<Impl>()} {
    SSL_CTX* context = impl_->context.get();
    check_openssl(static_cast<int>(SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION)),
                  "TLS 1.3");
    // The default includes finite fields, with which a client can make a handshake expensive.
    check_openssl(static_cast<int>(SSL_CTX_set1_groups_list(context, "X25519:P-256")), "groups");
    SSL_CTX_set_num_tickets(context, 0);
    SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);
    // Otherwise OpenSSL would ask for the passphrase of an encrypted key on the terminal.
    SSL_CTX_set_default_passwd_cb(context, [](char*, int, int, void*) { return -1; });
    require_readable(files.certificate, "certificate");
    require_readable(files.key, "key");
    ERR_clear_error();
    if (SSL_CTX_use_certificate_chain_file(context, files.certificate.c_str()) != 1)
        refuse_certificate("the file contains no usable certificate in PEM format");
    if (SSL_CTX_use_PrivateKey_file(context, files.key.c_str(), SSL_FILETYPE_PEM) != 1 ||
        SSL_CTX_check_private_key(context) != 1)
        refuse_certificate(
            "the key belongs to another certificate, is encrypted, or is not in PEM format");
    const X509* certificate = SSL_CTX_get0_certificate(context);
    fingerprint_ = fingerprint_of(certificate);
    std::tm end{};
    if (ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &end) != 1)
        refuse_certificate("the certificate has an invalid date");
    expires_ = base::Time{::timegm(&end)};
}

TlsIdentity::~TlsIdentity() = default;

struct TlsSession::Impl {
    OpenSslPtr<SSL, SSL_free> ssl;
    bool has_failed = false;
};

TlsSession::TlsSession(const TlsIdentity& identity) : impl_{std::make_unique<Impl>()} {
    impl_->ssl.reset(check_openssl(SSL_new(identity.impl_->context.get()), "SSL_new"));
    SSL* ssl = impl_->ssl.get();
    SSL_set0_rbio(ssl, check_openssl(BIO_new(BIO_s_mem()), "BIO_new"));
    SSL_set0_wbio(ssl, check_openssl(BIO_new(BIO_s_mem()), "BIO_new"));
    SSL_set_accept_state(ssl);
}

TlsSession::~TlsSession() = default;

void TlsSession::add_input(std::span<const char> bytes) {
    if (bytes.empty()) return;
    std::size_t added = 0;
    check_openssl(BIO_write_ex(SSL_get_rbio(impl_->ssl.get()), bytes.data(), bytes.size(), &added),
                  "BIO_write_ex");
}

std::string TlsSession::take_output() {
    BIO* output = SSL_get_wbio(impl_->ssl.get());
    std::string bytes(BIO_ctrl_pending(output), '\0');
    std::size_t taken = 0;
    if (!bytes.empty()) BIO_read_ex(output, bytes.data(), bytes.size(), &taken);
    bytes.resize(taken);
    return bytes;
}

std::ptrdiff_t TlsSession::read(std::span<char> buffer) {
    ERR_clear_error();  // all connections of a thread share its queue of errors
    std::size_t got = 0;
    if (SSL_read_ex(impl_->ssl.get(), buffer.data(), buffer.size(), &got) == 1)
        return static_cast<std::ptrdiff_t>(got);
    const int why = SSL_get_error(impl_->ssl.get(), 0);
    ERR_clear_error();
    if (why == SSL_ERROR_WANT_READ) return 0;
    impl_->has_failed = why != SSL_ERROR_ZERO_RETURN;
    return -1;
}

void TlsSession::write(std::string_view bytes) {
    if (bytes.empty()) return;
    std::size_t written = 0;
    check_openssl(SSL_write_ex(impl_->ssl.get(), bytes.data(), bytes.size(), &written),
                  "SSL_write_ex");
}

void TlsSession::close() {
    if (!impl_->has_failed) SSL_shutdown(impl_->ssl.get());
    ERR_clear_error();
}

ServerCertificate inspect_server(void* connection, const std::string& host) {
    // A command may send many requests, and reading the authorities takes longer than each of them.
    static const auto authorities = load_authorities();
    const auto* ssl = static_cast<const SSL*>(connection);
    X509* x509 = ssl == nullptr ? nullptr : SSL_get0_peer_certificate(ssl);
    if (x509 == nullptr) throw ConnectionError{host + " has shown no certificate."};
    const OpenSslPtr<X509_STORE_CTX, X509_STORE_CTX_free> owner{
        check_openssl(X509_STORE_CTX_new(), "X509_STORE_CTX_new")};
    X509_STORE_CTX* context = owner.get();
    check_openssl(
        X509_STORE_CTX_init(context, authorities.get(), x509, SSL_get_peer_cert_chain(ssl)),
        "X509_STORE_CTX_init");
    check_openssl(X509_STORE_CTX_set_default(context, "ssl_server"), "ssl_server");
    X509_VERIFY_PARAM* rules = X509_STORE_CTX_get0_param(context);
    X509_VERIFY_PARAM_set_auth_level(rules, SSL_get_security_level(ssl));
    // The certificate must contain this IP address, or else this host name.
    if (X509_VERIFY_PARAM_set1_ip_asc(rules, host.c_str()) != 1 &&
        (host.empty() || X509_VERIFY_PARAM_set1_host(rules, host.c_str(), 0) != 1))
        throw ConnectionError{"This is not a host name: " + host};
    const bool is_confirmed = X509_verify_cert(context) == 1;
    const bool is_self_signed = X509_self_signed(x509, 1) == 1;
    ERR_clear_error();
    return {fingerprint_of(x509), is_self_signed,
            is_confirmed ? "" : X509_verify_cert_error_string(X509_STORE_CTX_get_error(context))};
}

}  // namespace http
