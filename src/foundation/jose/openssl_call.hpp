// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>

namespace jose {

template <auto kFree>
struct OpenSslDeleter {
    template <class T>
    void operator()(T* object) const {
        kFree(object);
    }
};
/// Owns an object of OpenSSL and frees it with the function `kFree`.  This header includes no
/// header of OpenSSL, so that only .cpp files depend on them.
template <class T, auto kFree>
using OpenSslPtr = std::unique_ptr<T, OpenSslDeleter<kFree>>;

/// Throws std::runtime_error if a call of OpenSSL has failed.  For calls that fail only for lack of
/// memory or because OpenSSL is not installed correctly.
inline void check_openssl(int result, const char* call) {
    if (result != 1) throw std::runtime_error{std::string{"OpenSSL call failed: "} + call};
}
template <class T>
T* check_openssl(T* object, const char* call) {
    check_openssl(object != nullptr ? 1 : 0, call);
    return object;
}

inline const unsigned char* bytes(std::string_view text) {
    return reinterpret_cast<const unsigned char*>(text.data());
}
inline unsigned char* bytes(std::string& text) {
    return reinterpret_cast<unsigned char*>(text.data());
}

}  // namespace jose
