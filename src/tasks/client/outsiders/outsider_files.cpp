// SPDX-License-Identifier: Apache-2.0
#include "client/outsiders/outsider_files.hpp"

#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "text/saved_text.hpp"
#include "vouchers/time_stamp.hpp"

namespace client {

vouchers::WitnessPolicy read_witness_policy(const std::string& file) {
    auto policy = vouchers::WitnessPolicy::parse(text::decode_source(
        read_bytes(file, {text::kMiB, "a witness policy"}), text::Syntax::toml));
    if (!policy) throw UsageError{file + " is not a witness policy. " + policy.error()};
    return std::move(*policy);
}

std::string read_authority_certificates(const std::string& file) {
    auto pem = text::unwrap_pem(read_bytes(file, {text::kMiB, "the certificates of authorities"}));
    if (vouchers::count_certificates(pem) == 0)
        throw UsageError{file +
                         " is damaged, or has no certificate in the format PEM. Convert a "
                         "binary one with `openssl x509 -inform DER -in FILE -out NEW.pem`."};
    return pem + '\n';
}

}  // namespace client
