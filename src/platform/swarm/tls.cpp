// SPDX-License-Identifier: Apache-2.0
#include "swarm/tls.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <array>
#include <stdexcept>

namespace swarm {

namespace {

constexpr long kCertificateBytesMax = 2'048;

void check_tls(bool succeeded) {
    if (!succeeded) throw std::runtime_error{"OpenSSL has failed on a connection to a peer."};
}

base::Hash hash_key_of(const X509* certificate) {
    unsigned char* der = nullptr;
    const int size = i2d_X509_PUBKEY(X509_get_X509_PUBKEY(certificate), &der);
    check_tls(size > 0);
    const auto hash =
        base::sha256({reinterpret_cast<const char*>(der), static_cast<std::size_t>(size)});
    OPENSSL_free(der);
    return hash;
}

std::shared_ptr<X509> make_certificate(EVP_PKEY* key) {
    std::shared_ptr<X509> certificate{X509_new(), X509_free};
    X509* const x509 = certificate.get();
    check_tls(x509 != nullptr);
    const auto* name = reinterpret_cast<const unsigned char*>("jotchain");
    // Some TLS libraries cannot parse a certificate without a name.
    check_tls(X509_NAME_add_entry_by_txt(X509_get_subject_name(x509), "CN", MBSTRING_ASC, name, -1,
                                         -1, 0) == 1);
    check_tls(X509_set_issuer_name(x509, X509_get_subject_name(x509)) == 1);
    check_tls(X509_set_version(x509, X509_VERSION_3) == 1);
    check_tls(ASN1_INTEGER_set(X509_get_serialNumber(x509), 1) == 1);
    check_tls(ASN1_TIME_set_string(X509_getm_notBefore(x509), "700101000000Z") == 1);
    check_tls(ASN1_TIME_set_string(X509_getm_notAfter(x509), "99991231235959Z") == 1);
    check_tls(X509_set_pubkey(x509, key) == 1 && X509_sign(x509, key, EVP_sha256()) > 0);
    return certificate;
}

}  // namespace

TlsIdentity::TlsIdentity() : context_{SSL_CTX_new(TLS_method()), SSL_CTX_free} {
    SSL_CTX* const context = context_.get();
    const std::shared_ptr<EVP_PKEY> key{EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"),
                                        EVP_PKEY_free};
    check_tls(context != nullptr && key != nullptr);
    const auto certificate = make_certificate(key.get());
    key_hash_ = hash_key_of(certificate.get());
    check_tls(SSL_CTX_use_certificate(context, certificate.get()) == 1);
    check_tls(SSL_CTX_use_PrivateKey(context, key.get()) == 1);
    check_tls(SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) == 1);
    // With a free choice, a stranger would take the algorithms that cost us the most.
    check_tls(SSL_CTX_set1_groups_list(context, "X25519") == 1);
    check_tls(SSL_CTX_set1_sigalgs_list(context, "ecdsa_secp256r1_sha256") == 1);
    SSL_CTX_set_max_cert_list(context, kCertificateBytesMax);
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(context, 0);
    SSL_CTX_set_mode(context, SSL_MODE_NO_AUTO_CHAIN);
    // The peer must prove that it has the key of its certificate.  Who signed that does not matter.
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
    SSL_CTX_set_cert_verify_callback(context, [](X509_STORE_CTX*, void*) { return 1; }, nullptr);
}

TlsConnection::TlsConnection(const TlsIdentity& identity, bool is_client)
    : ssl_{SSL_new(identity.context_.get()), SSL_free} {
    check_tls(ssl_ != nullptr);
    SSL_set_bio(ssl_.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    if (is_client) {
        SSL_set_connect_state(ssl_.get());
        check_tls(receive({}).has_value());
    } else {
        SSL_set_accept_state(ssl_.get());
    }
}

std::optional<std::string> TlsConnection::receive(std::string_view bytes) {
    ERR_clear_error();  // otherwise the error of one connection would end the next one
    std::size_t count = 0;
    if (!bytes.empty())
        check_tls(BIO_write_ex(SSL_get_rbio(ssl_.get()), bytes.data(), bytes.size(), &count) == 1);
    std::string text;
    std::array<char, 16'384> record;
    while (SSL_read_ex(ssl_.get(), record.data(), record.size(), &count) == 1)
        text.append(record.data(), count);
    if (SSL_get_error(ssl_.get(), 0) != SSL_ERROR_WANT_READ) return std::nullopt;
    return text;
}

bool TlsConnection::send(std::string_view text) {
    std::size_t count = 0;
    return SSL_write_ex(ssl_.get(), text.data(), text.size(), &count) == 1;
}

std::string TlsConnection::take_output() {
    BIO* const output = SSL_get_wbio(ssl_.get());
    std::string bytes(BIO_ctrl_pending(output), '\0');
    std::size_t count = 0;
    if (!bytes.empty()) check_tls(BIO_read_ex(output, bytes.data(), bytes.size(), &count) == 1);
    return bytes;
}

bool TlsConnection::is_established() const { return SSL_is_init_finished(ssl_.get()) == 1; }

base::Hash TlsConnection::peer_key_hash() const {
    return hash_key_of(SSL_get0_peer_certificate(ssl_.get()));
}

}  // namespace swarm
