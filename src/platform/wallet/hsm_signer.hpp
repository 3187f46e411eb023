// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "jose/device_signer.hpp"
#include "wallet/hsm_pin.hpp"
#include "wallet/pkcs11.hpp"

namespace wallet {

/// Returns true if the text of a wallet file refers to a key in an HSM.  Such a file is a JSON
/// object with the public key (`jwk`) and the `uri` of the private key.  It contains no secret.
bool is_hsm_wallet(std::string_view text);

/// Signs with a key in an HSM.  The functions throw PinError, Error and std::system_error.
class HsmSigner final : public jose::DeviceSigner {
  public:
    /// Writes a new wallet file for the key of the URI.  With `bits`, it first creates the key.
    static std::unique_ptr<HsmSigner> create(const std::filesystem::path& path,
                                             const Pkcs11Uri& uri, std::optional<int> bits);
    /// Reads the text of the wallet file `path`.  Does not use the HSM yet.  Returns `bad_jwe` if
    /// the file is damaged.
    static base::Result<std::unique_ptr<HsmSigner>> open(const std::filesystem::path& path,
                                                         std::string_view text);

    [[nodiscard]] const jose::PublicKey& key() const override { return *key_; }
    /// Opens a new session if there is none, or if the last one was lost.  So a later call can
    /// succeed after a failure.
    std::string sign(std::string_view text) override;

    [[nodiscard]] bool needs_terminal() const { return pin_.needs_terminal(); }
    /// Logs in, and checks that the token has the key of the wallet.
    void connect();
    /// Ends the session.  Call this before the process forks.
    void disconnect() { session_.reset(); }

  private:
    HsmSigner(const Pkcs11Uri& uri, const std::filesystem::path& path)
        : uri_{uri}, pin_{uri, path.parent_path()} {}
    std::string sign_in_session(std::string_view text);

    Pkcs11Uri uri_;
    HsmPin pin_;
    std::optional<jose::PublicKey> key_;  // `create` and `open` set it
    std::unique_ptr<Pkcs11Session> session_;
    jose::Verifier verifier_;
};

}  // namespace wallet
