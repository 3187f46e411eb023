// SPDX-License-Identifier: Apache-2.0
#include "wallet/hsm_pin.hpp"

#include <cstdlib>

#include "wallet/core_dumps.hpp"
#include "wallet/file.hpp"
#include "wallet/passphrase.hpp"

namespace wallet {

namespace fs = std::filesystem;

HsmPin::HsmPin(const Pkcs11Uri& uri, const fs::path& folder)
    : token_{uri.find("token").value_or(uri.find("serial").value_or(""))},
      file_{uri.pin_file()},
      marker_{folder / "pin_refused"} {
    disable_core_dumps();
    const char* const variable = std::getenv("JOTCHAIN_PIN_FILE");
    if (file_.empty() && variable != nullptr) file_ = variable;
    if (!file_.empty() && fs::is_other(file_)) kept_.emplace(passphrase_from_file(file_));
}

void HsmPin::log_in(Pkcs11Session& session) {
    if (has_unchecked_login_) check_failed_login(session);
    if (needs_terminal() && !kept_)
        ask(session);
    else
        check_attempt(session);
    const jose::Secret read{kept_ ? std::string{} : passphrase_from_file(file_)};
    const auto& pin = kept_ ? kept_->bytes : read.bytes;
    if (pin.empty()) throw PinError{"The PIN is empty, so it was not tried."};
    try {
        session.log_in(pin);
    } catch (const PinError& error) {
        record_refusal(error.what());
    } catch (const Error&) {
        has_unchecked_login_ = true;
        check_failed_login(session);
        throw;
    }
}

void HsmPin::check_failed_login(const Pkcs11Session& session) {
    const bool is_refused = session.has_counted_wrong_pin();
    has_unchecked_login_ = false;
    if (is_refused)
        record_refusal("The login has failed, and the token \"" + token_ +
                       "\" has counted a wrong PIN.");
}

void HsmPin::check_attempt(const Pkcs11Session& session) const {
    if (!refusal_.empty()) throw PinError{refusal_};
    if (!file_.empty() && fs::exists(marker_))
        throw PinError{"A token has refused the PIN before, and more attempts could lock it." +
                       advice()};
    if (session.is_final_try())
        throw PinError{"The PIN was not tried, because one more wrong PIN locks the token \"" +
                       token_ + "\". Log in once with the tools of the HSM."};
}

void HsmPin::ask(const Pkcs11Session& session) {
    const std::string warning =
        session.is_final_try() ? "One more wrong PIN locks the token.\n" : "";
    try {
        kept_.emplace(passphrase_from_terminal(warning + "PIN for the token \"" + token_ + "\": "));
    } catch (const Error&) {
        throw PinError{"No PIN was entered. Without a terminal, set JOTCHAIN_PIN_FILE to the path "
                       "of a file that contains the PIN."};
    }
}

void HsmPin::record_refusal(const std::string& reason) {
    refusal_ = reason + " More attempts could lock the token. Start again with the correct PIN.";
    if (file_.empty()) throw PinError{refusal_};
    try {
        write_new_file(marker_, reason + advice() + '\n');
    } catch (const std::runtime_error&) {
        if (!fs::exists(marker_)) throw PinError{refusal_};
    }
    if (!kept_) refusal_.clear();  // the operator can correct the file while this process runs
    throw PinError{reason + advice()};
}

std::string HsmPin::advice() const {
    return " Correct " + file_.string() + ", and then delete " + marker_.string() +
           " to allow another attempt.";
}

}  // namespace wallet
