// SPDX-License-Identifier: Apache-2.0
#include "wallet/hsm_signer.hpp"

#include "text/saved_text.hpp"
#include "wallet/file.hpp"

namespace wallet {

bool is_hsm_wallet(std::string_view text) { return text::unwrap_token(text).starts_with('{'); }

std::unique_ptr<HsmSigner> HsmSigner::create(const std::filesystem::path& path,
                                             const Pkcs11Uri& uri, std::optional<int> bits) {
    using Access = Pkcs11Session::Access;
    std::unique_ptr<HsmSigner> signer{new HsmSigner{uri, path}};
    signer->session_ = std::make_unique<Pkcs11Session>(uri, bits ? Access::write : Access::read);
    signer->pin_.log_in(*signer->session_);
    if (bits) signer->session_->generate_key(*bits);
    signer->key_ = signer->session_->read_public_key();
    signer->sign_in_session("test");
    const auto file =
        base::Json::object({{"jwk", jose::to_jwk(signer->key())}, {"uri", uri.text()}});
    write_new_file(path, base::write_json(file) + '\n');
    return signer;
}

base::Result<std::unique_ptr<HsmSigner>> HsmSigner::open(const std::filesystem::path& path,
                                                         std::string_view text) {
    const auto file = base::parse_json(text::decode_source(text, text::Syntax::json));
    if (!file || !base::has_members(*file, {"jwk", "uri"})) return base::Fault::bad_jwe;
    const auto key = jose::PublicKey::from_jwk(*file->find("jwk"));
    const auto* const uri = file->find("uri")->string();
    if (!key || uri == nullptr) return base::Fault::bad_jwe;
    std::unique_ptr<HsmSigner> signer{new HsmSigner{Pkcs11Uri{*uri}, path}};
    signer->key_ = *key;
    return signer;
}

void HsmSigner::connect() {
    disconnect();
    auto session = std::make_unique<Pkcs11Session>(uri_, Pkcs11Session::Access::read);
    pin_.log_in(*session);
    if (session->read_public_key() != key())
        throw Error{"The key in the HSM is not the key of this wallet. Connect the right token, or "
                    "correct the URI in the wallet file."};
    session_ = std::move(session);
}

std::string HsmSigner::sign(std::string_view text) {
    try {
        if (session_ != nullptr) return sign_in_session(text);
    } catch (const Error&) {
        // An HSM ends idle sessions, and all sessions when it restarts.  If the error has another
        // cause, it occurs again below.
    }
    connect();
    return sign_in_session(text);
}

std::string HsmSigner::sign_in_session(std::string_view text) {
    auto signature = session_->sign(text);
    // Anyone can compute the private key from one RSA signature with an arithmetic error.
    if (!verifier_.verify(text, signature, key()))
        throw Error{
            "The HSM has returned a wrong signature, which was not used. Have the HSM checked."};
    return signature;
}

}  // namespace wallet
