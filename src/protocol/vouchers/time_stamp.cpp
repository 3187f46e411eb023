// SPDX-License-Identifier: Apache-2.0
// TS_RESP_verify_token would refuse every stamp of an authority that is not trusted, and a node
// keeps and shares these too.  So the signature and the certificates are checked separately.
#include "vouchers/time_stamp.hpp"

#include <fmt/core.h>
#include <openssl/cms.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ts.h>
#include <openssl/x509v3.h>

#include <set>

#include "base/assert.hpp"
#include "base/json.hpp"
#include "jose/openssl_call.hpp"

namespace vouchers {

namespace {

using jose::OpenSslPtr;

void free_certificates(STACK_OF(X509) * list) { sk_X509_pop_free(list, X509_free); }
void free_sequence(ASN1_SEQUENCE_ANY* list) { sk_ASN1_TYPE_pop_free(list, ASN1_TYPE_free); }
using Certificates = OpenSslPtr<STACK_OF(X509), free_certificates>;
using StampInfo = OpenSslPtr<TS_TST_INFO, TS_TST_INFO_free>;
using MemoryBio = OpenSslPtr<BIO, BIO_free_all>;

/// Other code of the thread must not find the errors that wrong input has caused.
struct ErrorQueueCleaner {
    ~ErrorQueueCleaner() { ERR_clear_error(); }
};

/// Returns null unless the bytes are exactly one value.
template <auto kFree, class Value>
OpenSslPtr<Value, kFree> from_der(Value* (*read)(Value**, const unsigned char**, long),
                                  std::string_view bytes) {
    const auto* next = jose::bytes(bytes);
    const auto* end = next + bytes.size();
    OpenSslPtr<Value, kFree> value{read(nullptr, &next, std::ssize(bytes))};
    if (next != end) value.reset();
    return value;
}

template <class Value>
std::string to_der(int (*write)(const Value*, unsigned char**), const Value* value) {
    std::string bytes(static_cast<std::size_t>(std::max(write(value, nullptr), 0)), '\0');
    auto* next = jose::bytes(bytes);
    if (!bytes.empty()) write(value, &next);
    return bytes;
}

std::string_view content_of(const ASN1_STRING* string) {
    return {reinterpret_cast<const char*>(ASN1_STRING_get0_data(string)),
            static_cast<std::size_t>(ASN1_STRING_length(string))};
}

/// A positive integer in DER whose first byte is not zero.
std::string nonce_of(std::string_view random) {
    JOT_ASSERT(random.size() == 8);
    std::string nonce{random};
    nonce[0] = static_cast<char>((static_cast<std::uint8_t>(nonce[0]) & 0x3FU) | 0x40U);
    return nonce;
}

std::optional<base::Time> time_of(const ASN1_TIME* time) {
    const OpenSslPtr<ASN1_TIME, ASN1_TIME_free> epoch{ASN1_TIME_set(nullptr, 0)};
    int days = 0;
    int seconds = 0;
    if (ASN1_TIME_diff(&days, &seconds, epoch.get(), time) != 1 || days < 1) return std::nullopt;
    return base::Time{(std::int64_t{days} * 86'400) + seconds};
}

/// Returns the seconds that must be added to the whole seconds of a stamp, so that the true time is
/// not later.  Returns nullopt for an accuracy that is negative, or worse than a day.
std::optional<std::int64_t> margin_of(TS_TST_INFO* info) {
    const std::int64_t fraction = content_of(TS_TST_INFO_get_time(info)).contains('.') ? 1 : 0;
    const auto* accuracy = TS_TST_INFO_get_accuracy(info);
    if (accuracy == nullptr) return fraction;
    const long seconds = ASN1_INTEGER_get(TS_ACCURACY_get_seconds(accuracy));
    if (seconds < 0 || seconds > 86'400) return std::nullopt;
    const bool has_part =
        TS_ACCURACY_get_millis(accuracy) != nullptr || TS_ACCURACY_get_micros(accuracy) != nullptr;
    return fraction + seconds + (has_part ? 1 : 0);
}

/// Returns the encoding of an item of the list, or nothing if that is not a sequence.
std::string_view nested_sequence(const ASN1_SEQUENCE_ANY* list, int index) {
    const auto* item = list != nullptr ? sk_ASN1_TYPE_value(list, index) : nullptr;
    return item != nullptr && item->type == V_ASN1_SEQUENCE ? content_of(item->value.sequence) : "";
}

/// Returns sentences with a space before each.
std::string describe_refusal(const TS_STATUS_INFO* status) {
    constexpr std::size_t kReasonBytesMax = 200;
    std::string text;
    const auto* bits = TS_STATUS_INFO_get0_failure_info(status);
    for (const auto& [bit, name] : {std::pair{TS_INFO_BAD_ALG, "badAlg"},
                                    {TS_INFO_BAD_REQUEST, "badRequest"},
                                    {TS_INFO_BAD_DATA_FORMAT, "badDataFormat"},
                                    {TS_INFO_TIME_NOT_AVAILABLE, "timeNotAvailable"},
                                    {TS_INFO_UNACCEPTED_POLICY, "unacceptedPolicy"},
                                    {TS_INFO_UNACCEPTED_EXTENSION, "unacceptedExtension"},
                                    {TS_INFO_ADD_INFO_NOT_AVAILABLE, "addInfoNotAvailable"},
                                    {TS_INFO_SYSTEM_FAILURE, "systemFailure"}})
        if (ASN1_BIT_STRING_get_bit(bits, bit) == 1)
            text += fmt::format(" The reason is {}.", name);
    if (const auto* first = sk_ASN1_UTF8STRING_value(TS_STATUS_INFO_get0_text(status), 0))
        if (const auto words = content_of(first).substr(0, kReasonBytesMax);
            base::is_utf8(words) && !base::has_control(words))
            text += fmt::format(" It says: {}", base::quote_json(words));
    return text;
}

std::string name_of(const X509* certificate) {
    const auto* subject = X509_get_subject_name(certificate);
    for (const int part : {NID_commonName, NID_organizationName}) {
        const auto* entry =
            X509_NAME_get_entry(subject, X509_NAME_get_index_by_NID(subject, part, -1));
        unsigned char* utf8 = nullptr;
        const int size = entry ? ASN1_STRING_to_UTF8(&utf8, X509_NAME_ENTRY_get_data(entry)) : 0;
        if (size <= 0) continue;
        std::string name{reinterpret_cast<const char*>(utf8), static_cast<std::size_t>(size)};
        OPENSSL_free(utf8);
        if (name.size() <= 255 && base::is_utf8(name) && !base::has_control(name)) return name;
    }
    return "an authority without a name";
}

Certificates read_certificates(std::string_view pem) {
    Certificates list{sk_X509_new_null()};
    if (pem.empty()) return list;
    const MemoryBio text{BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()))};
    const auto no_passphrase = [](char*, int, int, void*) { return 0; };
    while (auto* certificate = PEM_read_bio_X509(text.get(), nullptr, no_passphrase, nullptr))
        sk_X509_push(list.get(), certificate);
    if (ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE)
        list.reset(sk_X509_new_null());
    return list;
}

/// The verifier may trust a root, an intermediate certificate, or the authority's own.
bool leads_to(STACK_OF(X509) * trusted, X509* signer, STACK_OF(X509) * others, base::Time time) {
    const OpenSslPtr<X509_STORE_CTX, X509_STORE_CTX_free> context{X509_STORE_CTX_new()};
    if (X509_STORE_CTX_init(context.get(), nullptr, signer, others) != 1) return false;
    X509_STORE_CTX_set0_trusted_stack(context.get(), trusted);
    X509_STORE_CTX_set_flags(context.get(), X509_V_FLAG_PARTIAL_CHAIN);
    X509_STORE_CTX_set_time(context.get(), 0, time.seconds);
    return X509_verify_cert(context.get()) == 1;
}

bool may_stamp(X509* certificate, base::Time time) {
    return X509_check_purpose(certificate, X509_PURPOSE_TIMESTAMP_SIGN, 0) == 1 &&
           ASN1_TIME_cmp_time_t(X509_get0_notBefore(certificate), time.seconds) <= 0 &&
           ASN1_TIME_cmp_time_t(X509_get0_notAfter(certificate), time.seconds) >= 0;
}

bool is_about(TS_TST_INFO* info, const base::Hash& hash) {
    auto* imprint = TS_TST_INFO_get_msg_imprint(info);
    return OBJ_obj2nid(TS_MSG_IMPRINT_get_algo(imprint)->algorithm) == NID_sha256 &&
           content_of(TS_MSG_IMPRINT_get_msg(imprint)) == base::view(hash);
}

base::Hash hash_certificates(const STACK_OF(X509) * list) {
    std::set<std::string> sorted;
    for (int i = 0; i < sk_X509_num(list); ++i)
        sorted.insert(to_der<X509>(i2d_X509, sk_X509_value(list, i)));
    std::string all;
    for (const auto& certificate : sorted) all += certificate;
    return base::sha256(all);
}

}  // namespace

std::string write_stamp_request(const base::Hash& hash, std::string_view random) {
    using namespace std::string_view_literals;
    // The sequence, version 1, and the imprint with SHA-256.
    constexpr auto start =
        "\x30\x43\x02\x01\x01\x30\x31\x30\x0d\x06\x09\x60\x86\x48\x01\x65\x03\x04\x02\x01\x05\x00"
        "\x04\x20"sv;
    return fmt::format("{}{}\x02\x08{}\x01\x01\xff", start, base::view(hash), nonce_of(random));
}

// d2i_TS_RESP reads the token as PKCS #7, which allows no attribute certificates or OCSP answers.
Checked<std::string> take_stamp(std::string_view response, std::string_view random) {
    constexpr const char* kNoStamp = "Its answer is not a time stamp. Check the address.";
    const ErrorQueueCleaner cleaner;
    const auto parts = from_der<free_sequence>(d2i_ASN1_SEQUENCE_ANY, response);
    const auto status =
        from_der<TS_STATUS_INFO_free>(d2i_TS_STATUS_INFO, nested_sequence(parts.get(), 0));
    if (!status) return std::unexpected{kNoStamp};
    if (const long code = ASN1_INTEGER_get(TS_STATUS_INFO_get0_status(status.get()));
        code != TS_STATUS_GRANTED && code != TS_STATUS_GRANTED_WITH_MODS)
        return std::unexpected{
            fmt::format("It has refused the request with the status {} of RFC 3161.{}", code,
                        describe_refusal(status.get()))};
    const auto cms =
        from_der<CMS_ContentInfo_free>(d2i_CMS_ContentInfo, nested_sequence(parts.get(), 1));
    auto* const* content = cms ? CMS_get0_content(cms.get()) : nullptr;
    if (content == nullptr || *content == nullptr) return std::unexpected{kNoStamp};
    const auto info = from_der<TS_TST_INFO_free>(d2i_TS_TST_INFO, content_of(*content));
    if (!info) return std::unexpected{kNoStamp};
    const auto* nonce = TS_TST_INFO_get_nonce(info.get());
    if (nonce == nullptr || content_of(nonce) != nonce_of(random))
        return std::unexpected{"Its time stamp answers another request."};
    return to_der<CMS_ContentInfo>(i2d_CMS_ContentInfo, cms.get());
}

std::size_t count_certificates(std::string_view pem) {
    const ErrorQueueCleaner cleaner;
    return static_cast<std::size_t>(sk_X509_num(read_certificates(pem).get()));
}

Checked<TimeStamp> check_stamp(std::string_view token, const base::Hash& hash,
                               std::string_view trusted_pem) {
    const ErrorQueueCleaner cleaner;
    if (token.size() > kStampBytesMax) return std::unexpected{"A time stamp has more than 16 KiB."};
    const auto cms = from_der<CMS_ContentInfo_free>(d2i_CMS_ContentInfo, token);
    const MemoryBio content{BIO_new(BIO_s_mem())};
    if (!cms || OBJ_obj2nid(CMS_get0_eContentType(cms.get())) != NID_id_smime_ct_TSTInfo ||
        sk_CMS_SignerInfo_num(CMS_get0_SignerInfos(cms.get())) != 1 ||
        CMS_verify(cms.get(), nullptr, nullptr, nullptr, content.get(),
                   CMS_BINARY | CMS_NO_SIGNER_CERT_VERIFY) != 1)
        return std::unexpected{"A time stamp is damaged, or lacks the certificate of its signer."};
    const StampInfo info{d2i_TS_TST_INFO_bio(content.get(), nullptr)};
    const auto time = info ? time_of(TS_TST_INFO_get_time(info.get())) : std::nullopt;
    if (!time || !is_about(info.get(), hash))
        return std::unexpected{"A time stamp is not about this block."};
    X509* signer = nullptr;
    X509_ALGOR* digest = nullptr;
    CMS_SignerInfo_get0_algs(sk_CMS_SignerInfo_value(CMS_get0_SignerInfos(cms.get()), 0), nullptr,
                             &signer, &digest, nullptr);
    if (const int id = OBJ_obj2nid(digest->algorithm);
        id != NID_sha256 && id != NID_sha384 && id != NID_sha512)
        return std::unexpected{"A time stamp is not signed with SHA-256, SHA-384 or SHA-512."};
    if (!may_stamp(signer, *time))
        return std::unexpected{"The certificate in a time stamp was not valid for that purpose."};
    const auto margin = margin_of(info.get());
    if (!margin) return std::unexpected{"A time stamp is not accurate to a day."};
    const Certificates included{CMS_get1_certs(cms.get())};
    return TimeStamp{{time->seconds + *margin},
                     name_of(signer),
                     hash_certificates(included.get()),
                     base::sha256(to_der<X509_NAME>(i2d_X509_NAME, X509_get_issuer_name(signer))),
                     leads_to(read_certificates(trusted_pem).get(), signer, included.get(), *time)};
}

}  // namespace vouchers
