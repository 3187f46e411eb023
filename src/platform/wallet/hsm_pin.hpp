// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <filesystem>
#include <optional>
#include <string>

#include "jose/secret.hpp"
#include "wallet/pkcs11.hpp"

namespace wallet {

/// The PIN of a token.  It comes from the file that `pin-source` or $JOTCHAIN_PIN_FILE names, or
/// else from the terminal.
///
/// A token locks after a few wrong PINs, so a PIN that was refused is never tried again.  A service
/// manager or a script would repeat the attempt in a new process.  So a refused PIN from a file
/// creates the file `pin_refused`, and no PIN file is used until the operator has deleted it.
///
/// A login can also fail without an answer about the PIN, as when the HSM is busy.  The token's own
/// count of wrong PINs then decides whether the PIN was refused.
class HsmPin {
  public:
    /// `folder` is the directory of the wallet file.
    HsmPin(const Pkcs11Uri& uri, const std::filesystem::path& folder);

    /// Returns true if the first `log_in` asks on the terminal.
    [[nodiscard]] bool needs_terminal() const { return file_.empty(); }
    /// Makes at most one attempt.  Throws PinError, Error and std::system_error.
    void log_in(Pkcs11Session& session);

  private:
    void check_attempt(const Pkcs11Session& session) const;
    void check_failed_login(const Pkcs11Session& session);
    void ask(const Pkcs11Session& session);
    [[noreturn]] void record_refusal(const std::string& reason);
    [[nodiscard]] std::string advice() const;

    std::string token_;
    std::filesystem::path file_;
    std::filesystem::path marker_;
    std::optional<jose::Secret> kept_;  // a PIN that cannot be read again: typed, or from a pipe
    std::string refusal_;               // if not empty, this object makes no more attempts
    bool has_unchecked_login_ = false;  // it has failed, and the count could not be read yet
};

}  // namespace wallet
