// SPDX-License-Identifier: Apache-2.0
#include "wallet/pkcs11.hpp"

#include <dlfcn.h>
#include <fmt/core.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

#include "os/random.hpp"

// This header comes last, because it defines macros with common names.
#include <p11-kit/pkcs11.h>

namespace wallet {

namespace {

constexpr std::string_view kExponent{"\x01\x00\x01", 3};
constexpr std::size_t kNumberBytesMax = 2048;  // of a modulus or a signature
constexpr CK_ULONG kSlotsMax = 4096;

std::string_view explain(CK_RV result) {
    switch (result) {
        case CKR_DEVICE_REMOVED:
        case CKR_TOKEN_NOT_PRESENT:
        case CKR_SLOT_ID_INVALID: return "The token was removed. Connect it again.";
        case CKR_SESSION_CLOSED:
        case CKR_SESSION_HANDLE_INVALID:
        case CKR_USER_NOT_LOGGED_IN:
            return "The session with the HSM was lost. Check the connection to the HSM.";
        case CKR_MECHANISM_INVALID:
        case CKR_KEY_SIZE_RANGE:
        case CKR_KEY_FUNCTION_NOT_PERMITTED:
            return "The HSM does not allow RS256 signatures with such a key. Check its policy.";
        case CKR_FUNCTION_FAILED:  // AWS CloudHSM reports throttling with these two
        case CKR_OPERATION_ACTIVE:
            return "The HSM is busy or has failed. If this lasts, check its load and its log.";
        case CKR_DEVICE_MEMORY: return "The token is full. Delete keys that you do not need.";
        case CKR_TOKEN_WRITE_PROTECTED:
            return "The token is read-only. Create the key with the tools of the HSM, and use "
                   "`jotchain wallet import`.";
        case CKR_USER_PIN_NOT_INITIALIZED:
        case CKR_PIN_EXPIRED:
            return "The token needs a new PIN. Set one with the tools of the HSM.";
        default: return "The HSM has failed. Check its connection, its configuration and its log.";
    }
}

void check_call(CK_RV result, std::string_view call) {
    if (result != CKR_OK)
        throw Error{fmt::format("{} ({} returned {:#x}.)", explain(result), call, result)};
}

/// PKCS#11 does not declare its input as const.
CK_BYTE* as_input(std::string_view text) {
    return reinterpret_cast<CK_BYTE*>(const_cast<char*>(text.data()));
}

CK_ATTRIBUTE text_attribute(CK_ATTRIBUTE_TYPE type, std::string_view text) {
    return {type, as_input(text), text.size()};
}

template <class Number>
CK_ATTRIBUTE number_attribute(CK_ATTRIBUTE_TYPE type, Number& number) {
    return {type, &number, sizeof number};
}

/// Keeps a PKCS#11 module initialised.  The library stays loaded, because it may have threads.
class Module {
  public:
    explicit Module(const std::string& path) : functions_{load(path)} {
        const std::scoped_lock lock{users().mutex};
        auto& sessions = users().sessions[functions_];
        if (sessions == 0) {
            CK_C_INITIALIZE_ARGS arguments{};
            arguments.flags = CKF_OS_LOCKING_OK;
            const auto result = functions_->C_Initialize(&arguments);
            if (result != CKR_CRYPTOKI_ALREADY_INITIALIZED) check_call(result, "C_Initialize");
        }
        ++sessions;
    }
    ~Module() {
        const std::scoped_lock lock{users().mutex};
        if (--users().sessions[functions_] == 0) functions_->C_Finalize(nullptr);
    }
    Module(const Module&) = delete;
    Module& operator=(const Module&) = delete;

    const CK_FUNCTION_LIST* operator->() const { return functions_; }

  private:
    /// A process initialises a module only once, even if it uses two keys in it.
    struct Users {
        std::mutex mutex;
        std::map<const CK_FUNCTION_LIST*, int> sessions;
    };
    static Users& users() {
        static Users all;
        return all;
    }

    static CK_FUNCTION_LIST* load(const std::string& path) {
        // The path comes from a wallet file, and loading a library runs its code.
        struct stat file{};
        if (stat(path.c_str(), &file) == 0 && ((file.st_uid != 0 && file.st_uid != geteuid()) ||
                                               (file.st_mode & (S_IWGRP | S_IWOTH)) != 0))
            throw Error{"The PKCS#11 module " + path +
                        " was not loaded, because other users can change it. It must belong to "
                        "root or to you, and only its owner may write to it."};
        void* const library = dlopen(path.c_str(), RTLD_NOW | RTLD_LOCAL);
        void* const entry = library == nullptr ? nullptr : dlsym(library, "C_GetFunctionList");
        if (entry == nullptr)
            throw Error{fmt::format(
                "The PKCS#11 module cannot be loaded: {}. Check `module-path` in the URI.",
                dlerror())};
        CK_FUNCTION_LIST* functions = nullptr;
        check_call(reinterpret_cast<CK_C_GetFunctionList>(entry)(&functions), "C_GetFunctionList");
        return functions;
    }

    CK_FUNCTION_LIST* functions_;
};

bool matches_token(const Pkcs11Uri& uri, CK_SLOT_ID slot, const CK_TOKEN_INFO& token) {
    const auto has = [&](std::string_view name, const auto& padded) {
        std::string text{std::begin(padded), std::end(padded)};
        text.erase(text.find_last_not_of(std::string_view{" \0", 2}) + 1);
        return uri.find(name).value_or(text) == text;
    };
    return has("token", token.label) && has("serial", token.serialNumber) &&
           has("manufacturer", token.manufacturerID) && has("model", token.model) &&
           has("slot-id", std::to_string(slot));
}

}  // namespace

struct Pkcs11Session::Impl {
    Pkcs11Uri uri;
    std::string token_name =
        '"' + uri.find("token").value_or(uri.find("serial").value_or("")) + '"';
    Module library{*uri.find("module-path")};
    CK_SLOT_ID slot = find_slot();
    CK_SESSION_HANDLE session = CK_INVALID_HANDLE;
    std::optional<CK_OBJECT_HANDLE> found_key;

    explicit Impl(Pkcs11Uri address) : uri{std::move(address)} {}

    [[nodiscard]] CK_SLOT_ID find_slot() const {
        CK_ULONG size = 0;
        // Only a call without a list makes the module search for new slots.
        check_call(library->C_GetSlotList(CK_TRUE, nullptr, &size), "C_GetSlotList");
        std::vector<CK_SLOT_ID> slots(kSlotsMax);
        size = kSlotsMax;
        check_call(library->C_GetSlotList(CK_TRUE, slots.data(), &size), "C_GetSlotList");
        slots.resize(std::min(size, kSlotsMax));
        std::erase_if(slots, [&](CK_SLOT_ID each) {
            CK_TOKEN_INFO token{};
            return library->C_GetTokenInfo(each, &token) != CKR_OK ||
                   !matches_token(uri, each, token);
        });
        if (slots.empty())
            throw Error{"The token " + token_name +
                        " is not present. Connect it, or check its name in the URI."};
        if (slots.size() > 1)
            throw Error{"There are several tokens " + token_name +
                        ". Add `serial` or `slot-id` to the URI."};
        return slots.front();
    }

    /// Returns at most two of the private keys that match the URI.
    [[nodiscard]] std::vector<CK_OBJECT_HANDLE> find_keys() const {
        CK_OBJECT_CLASS kind = CKO_PRIVATE_KEY;
        const auto label = uri.find("object");
        const auto id = uri.find("id");
        std::vector<CK_ATTRIBUTE> pattern{number_attribute(CKA_CLASS, kind)};
        if (label) pattern.push_back(text_attribute(CKA_LABEL, *label));
        if (id) pattern.push_back(text_attribute(CKA_ID, *id));
        check_call(library->C_FindObjectsInit(session, pattern.data(), pattern.size()),
                   "C_FindObjectsInit");
        std::vector<CK_OBJECT_HANDLE> keys(2);
        CK_ULONG size = 0;
        const auto result = library->C_FindObjects(session, keys.data(), keys.size(), &size);
        library->C_FindObjectsFinal(session);
        check_call(result, "C_FindObjects");
        keys.resize(std::min<std::size_t>(size, keys.size()));
        return keys;
    }

    CK_OBJECT_HANDLE find_key() {
        if (found_key) return *found_key;
        const auto keys = find_keys();
        if (keys.size() != 1)
            throw Error{"The token " + token_name + " has " +
                        (keys.empty() ? "no" : "more than one") +
                        " private key that matches the URI. Check `object` and `id`."};
        found_key = keys.front();
        return *found_key;
    }

    /// Returns a number of the key without leading zeros, or an empty string if it has none.
    std::string read_number(CK_ATTRIBUTE_TYPE type) {
        std::string number(kNumberBytesMax, '\0');
        CK_ATTRIBUTE attribute{type, number.data(), number.size()};
        const auto result = library->C_GetAttributeValue(session, find_key(), &attribute, 1);
        if (result == CKR_ATTRIBUTE_TYPE_INVALID) return {};
        check_call(result, "C_GetAttributeValue");
        number.resize(std::min<std::size_t>(attribute.ulValueLen, number.size()));
        return number.erase(0, number.find_first_not_of('\0'));
    }

    bool needs_pin_for_each_signature() {
        CK_BBOOL is_set = CK_FALSE;
        auto attribute = number_attribute(CKA_ALWAYS_AUTHENTICATE, is_set);
        return library->C_GetAttributeValue(session, find_key(), &attribute, 1) == CKR_OK &&
               is_set != CK_FALSE;
    }

    [[nodiscard]] bool has_token_flag(CK_FLAGS any_of) const {
        CK_TOKEN_INFO token{};
        check_call(library->C_GetTokenInfo(slot, &token), "C_GetTokenInfo");
        return (token.flags & any_of) != 0;
    }
};

Pkcs11Session::Pkcs11Session(const Pkcs11Uri& uri, Access access)
    : impl_{std::make_unique<Impl>(uri)} {
    const CK_FLAGS flags = CKF_SERIAL_SESSION | (access == Access::write ? CKF_RW_SESSION : 0);
    check_call(impl_->library->C_OpenSession(impl_->slot, flags, nullptr, nullptr, &impl_->session),
               "C_OpenSession");
}

Pkcs11Session::~Pkcs11Session() { impl_->library->C_CloseSession(impl_->session); }

bool Pkcs11Session::is_final_try() const { return impl_->has_token_flag(CKF_USER_PIN_FINAL_TRY); }

bool Pkcs11Session::has_counted_wrong_pin() const {
    return impl_->has_token_flag(CKF_USER_PIN_COUNT_LOW | CKF_USER_PIN_FINAL_TRY |
                                 CKF_USER_PIN_LOCKED);
}

void Pkcs11Session::log_in(std::string_view pin) {
    const auto result =
        impl_->library->C_Login(impl_->session, CKU_USER, as_input(pin), pin.size());
    if (result == CKR_PIN_INCORRECT || result == CKR_PIN_INVALID || result == CKR_PIN_LEN_RANGE)
        throw PinError{"The PIN for the token " + impl_->token_name + " is wrong."};
    if (result == CKR_PIN_LOCKED)
        throw PinError{"The token " + impl_->token_name +
                       " is locked. Its security officer can set a new PIN."};
    // Such a result could also mean a wrong PIN, so the attempt must not be repeated.
    if (result >= CKR_VENDOR_DEFINED)
        throw PinError{fmt::format("The token {} has refused the login with the code {:#x}.",
                                   impl_->token_name, result)};
    if (result != CKR_USER_ALREADY_LOGGED_IN) check_call(result, "C_Login");
}

void Pkcs11Session::generate_key(int bits) {
    if (!impl_->find_keys().empty())
        throw Error{"The token " + impl_->token_name +
                    " already has a key that matches the URI. Choose another `object`, or use this "
                    "key with `jotchain wallet import URI`."};
    CK_BBOOL yes = CK_TRUE;
    CK_BBOOL no = CK_FALSE;
    auto size = static_cast<CK_ULONG>(bits);
    const auto label = impl_->uri.find("object").value_or("jotchain");
    const auto id = impl_->uri.find("id").value_or(os::random_bytes(16));
    std::array public_key{
        text_attribute(CKA_LABEL, label),         text_attribute(CKA_ID, id),
        number_attribute(CKA_TOKEN, yes),         number_attribute(CKA_VERIFY, yes),
        number_attribute(CKA_ENCRYPT, no),        number_attribute(CKA_WRAP, no),
        number_attribute(CKA_MODULUS_BITS, size), text_attribute(CKA_PUBLIC_EXPONENT, kExponent)};
    std::array private_key{
        text_attribute(CKA_LABEL, label),     text_attribute(CKA_ID, id),
        number_attribute(CKA_TOKEN, yes),     number_attribute(CKA_PRIVATE, yes),
        number_attribute(CKA_SIGN, yes),      number_attribute(CKA_DECRYPT, no),
        number_attribute(CKA_UNWRAP, no),     number_attribute(CKA_SENSITIVE, yes),
        number_attribute(CKA_EXTRACTABLE, no)};
    CK_MECHANISM mechanism{CKM_RSA_PKCS_KEY_PAIR_GEN, nullptr, 0};
    CK_OBJECT_HANDLE public_handle = CK_INVALID_HANDLE;
    CK_OBJECT_HANDLE private_handle = CK_INVALID_HANDLE;
    check_call(impl_->library->C_GenerateKeyPair(
                   impl_->session, &mechanism, public_key.data(), public_key.size(),
                   private_key.data(), private_key.size(), &public_handle, &private_handle),
               "C_GenerateKeyPair");
}

jose::PublicKey Pkcs11Session::read_public_key() {
    auto key = jose::PublicKey::from_modulus(impl_->read_number(CKA_MODULUS));
    if (!key || impl_->read_number(CKA_PUBLIC_EXPONENT) != kExponent)
        throw Error{"The key in the token " + impl_->token_name +
                    " cannot be used. A wallet needs an RSA key with 2048, 3072 or 4096 bits and "
                    "the exponent 65537, without the ROCA weakness."};
    return std::move(*key);
}

std::string Pkcs11Session::sign(std::string_view text) {
    CK_MECHANISM mechanism{CKM_SHA256_RSA_PKCS, nullptr, 0};
    check_call(impl_->library->C_SignInit(impl_->session, &mechanism, impl_->find_key()),
               "C_SignInit");
    std::string signature(kNumberBytesMax, '\0');
    CK_ULONG size = signature.size();
    const auto result = impl_->library->C_Sign(impl_->session, as_input(text), text.size(),
                                               reinterpret_cast<CK_BYTE*>(signature.data()), &size);
    if (result != CKR_OK && impl_->needs_pin_for_each_signature())
        throw Error{"The key in the token " + impl_->token_name +
                    " needs the PIN for each signature (CKA_ALWAYS_AUTHENTICATE), which jotchain "
                    "does not support. Use a key without this attribute. `jotchain wallet new "
                    "--hsm URI` creates one."};
    check_call(result, "C_Sign");
    signature.resize(std::min<std::size_t>(size, signature.size()));
    return signature;
}

}  // namespace wallet
