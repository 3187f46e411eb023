// SPDX-License-Identifier: Apache-2.0
#include "certificates/check_page.hpp"

#include "base/base64url.hpp"
#include "certificates/built_in_files.hpp"

namespace certificates {

std::string make_check_page(const base::Json& site) {
    constexpr std::string_view kPlaceholder = "@SITE@";
    std::string page{built_in_files().at("check.html")};
    // As base64url, no text of a record can become markup.
    return page.replace(page.find(kPlaceholder), kPlaceholder.size(),
                        base::base64url(base::write_json(site)));
}

}  // namespace certificates
