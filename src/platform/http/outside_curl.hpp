// SPDX-License-Identifier: Apache-2.0
// What all connections to servers that the operator has named have in common.
#pragma once
#include <curl/curl.h>

#include <cstdlib>
#include <memory>
#include <stop_token>
#include <string>
#include <string_view>

#include "http/http_client.hpp"
#include "os/authorities.hpp"

namespace http {

/// Returns an empty text if the URL is invalid or lacks this part.
inline std::string url_part(const std::string& url, CURLUPart which) {
    const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parts{curl_url(), curl_url_cleanup};
    char* value = nullptr;
    if (curl_url_set(parts.get(), CURLUPART_URL, url.c_str(), 0) != CURLUE_OK ||
        curl_url_get(parts.get(), which, &value, CURLU_DEFAULT_PORT) != CURLUE_OK)
        return {};
    const std::unique_ptr<char, decltype(&curl_free)> owner{value, curl_free};
    return value;
}

/// Returns null unless the variable has a value.
inline const char* read_variable(const char* name) {
    const char* value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): only main sets it
    return value != nullptr && *value != '\0' ? value : nullptr;
}

inline std::string describe_outside_error(CURLcode result) {
    auto text = curl_easy_strerror(result) + std::string{"."};
    if (result != CURLE_PEER_FAILED_VERIFICATION && result != CURLE_SSL_CACERT_BADFILE) return text;
    const char* file = read_variable("SSL_CERT_FILE");
    return text + (file != nullptr && os::find_system_authorities() != file
                       ? " Check the certificates in SSL_CERT_FILE."
                       : " To trust an authority of your own, set SSL_CERT_FILE or SSL_CERT_DIR.");
}

/// Returns the URL of the proxy for HTTPS, or an empty text.
inline std::string read_https_proxy() {
    for (const char* name : {"https_proxy", "HTTPS_PROXY"})
        if (const char* url = read_variable(name)) return url;
    return {};
}
inline bool has_https_proxy() { return !read_https_proxy().empty(); }

inline constexpr long kBasicLogin = CURLAUTH_BASIC;
inline constexpr long kHashedLogins = CURLAUTH_DIGEST | CURLAUTH_NTLM;

/// Returns those of these schemes that the proxy has asked for, if it has refused the last
/// transfer.
inline long read_proxy_logins(CURL* curl) {
    long status = 0;
    long offered = 0;
    curl_easy_getinfo(curl, CURLINFO_HTTP_CONNECTCODE, &status);
    curl_easy_getinfo(curl, CURLINFO_PROXYAUTH_AVAIL, &offered);
    return status == 407 ? offered & (kBasicLogin | kHashedLogins) : 0;
}

/// Runs a transfer that may pass a proxy.  It trusts a proxy with TLS as it trusts a server.
///
/// The proxy of an HTTPS transfer gets the password in plain only if it offers no better scheme.
/// libcurl would send that on the same connection, on which some proxies answer nothing more.
inline CURLcode perform_outside(CURL* curl) {
    if (const char* file = read_variable("SSL_CERT_FILE"))
        curl_easy_setopt(curl, CURLOPT_PROXY_CAINFO, file);
    if (const char* folder = read_variable("SSL_CERT_DIR"))
        curl_easy_setopt(curl, CURLOPT_PROXY_CAPATH, folder);
    const auto perform = [curl](long schemes) {
        curl_easy_setopt(curl, CURLOPT_PROXYAUTH, schemes);
        return curl_easy_perform(curl);
    };
    const char* url = nullptr;
    curl_easy_getinfo(curl, CURLINFO_EFFECTIVE_URL, &url);
    if (url == nullptr || !std::string_view{url}.starts_with("https:")) return perform(kBasicLogin);
    const auto result = perform(kHashedLogins);
    const bool wants_basic = result != CURLE_OK && read_proxy_logins(curl) == kBasicLogin;
    return wants_basic ? perform(kBasicLogin) : result;
}

/// Returns an empty text unless a proxy has refused the last transfer.
inline std::string describe_proxy_refusal(CURL* curl) {
    long status = 0;
    curl_easy_getinfo(curl, CURLINFO_HTTP_CONNECTCODE, &status);
    if (status < 300) return {};
    auto text = "The proxy answers with the HTTP status " + std::to_string(status) + '.';
    if (status != 401 && status != 407) return text;
    if (status == 407 && read_proxy_logins(curl) == 0)
        return text + " It takes no password by Basic, Digest or NTLM. Ask its operator to let "
                      "this machine pass.";
    return text + " Check the name and the password in https_proxy.";
}

/// Like `describe_outside_error`, but also says which part a proxy has or may have in it.
inline std::string describe_transfer_error(CURL* curl, CURLcode result) {
    if (auto refusal = describe_proxy_refusal(curl); !refusal.empty()) return refusal;
    auto text = describe_outside_error(result);
    if (result == CURLE_COULDNT_CONNECT && has_https_proxy())
        return text + " Check the proxy in https_proxy.";
    if (result == CURLE_OPERATION_TIMEDOUT && !has_https_proxy())
        return text + " If this machine needs a proxy, set https_proxy.";
    return text;
}

/// Sets the options of one transfer.  As long as it exists, the transfer ends soon after a stop. It
/// trusts the certificates of the system, or of SSL_CERT_FILE and SSL_CERT_DIR.
class OutsideOptions {
  public:
    OutsideOptions(CURL* curl, const std::stop_token& stop) : curl_{curl} {
        const auto& set = *this;
        if (const char* file = read_variable("SSL_CERT_FILE")) set(CURLOPT_CAINFO, file);
        if (const char* folder = read_variable("SSL_CERT_DIR")) set(CURLOPT_CAPATH, folder);
        set(CURLOPT_NOSIGNAL, 1L);
        set(CURLOPT_XFERINFOFUNCTION, &abort_if_stopped);
        set(CURLOPT_XFERINFODATA, &stop);
        set(CURLOPT_NOPROGRESS, 0L);
    }
    /// The stop token may be gone when the connection closes.
    ~OutsideOptions() { curl_easy_setopt(curl_, CURLOPT_NOPROGRESS, 1L); }
    OutsideOptions(const OutsideOptions&) = delete;
    OutsideOptions& operator=(const OutsideOptions&) = delete;

    /// Throws ConnectionError.
    template <class Value>
    void operator()(CURLoption option, Value value) const {
        if (const auto result = curl_easy_setopt(curl_, option, value); result != CURLE_OK)
            throw ConnectionError{describe_outside_error(result)};
    }

  private:
    static int abort_if_stopped(void* stop, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
        return static_cast<const std::stop_token*>(stop)->stop_requested() ? 1 : 0;
    }

    CURL* curl_;
};

}  // namespace http
