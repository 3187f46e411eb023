// SPDX-License-Identifier: Apache-2.0
#include "http/local_proxy.hpp"

#include <memory>
#include <stop_token>

#include "http/outside_curl.hpp"

namespace http {

bool has_local_certificate(const std::string& host) {
    const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> target{
        curl_slist_append(nullptr, "::127.0.0.1:"), curl_slist_free_all};
    const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl{curl_easy_init(),
                                                                   curl_easy_cleanup};
    const std::stop_token never;
    const OutsideOptions set{curl.get(), never};
    set(CURLOPT_URL, ("https://" + host).c_str());
    set(CURLOPT_CONNECT_TO, target.get());
    set(CURLOPT_PROXY, "");
    set(CURLOPT_CONNECT_ONLY, 1L);
    set(CURLOPT_SSL_VERIFYPEER, 0L);
    set(CURLOPT_TIMEOUT, 10L);
    return curl_easy_perform(curl.get()) == CURLE_OK;
}

}  // namespace http
