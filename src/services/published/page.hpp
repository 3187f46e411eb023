// SPDX-License-Identifier: Apache-2.0
// The page of a published view.  It has no script and loads nothing.  Its links have only a query,
// so a reverse proxy can serve it under any path.
#pragma once
#include <string>
#include <string_view>

#include "published/listing.hpp"
#include "published/words.hpp"

namespace published {

/// The result is safe in an element, and in an attribute between double quotes.
std::string escape_html(std::string_view text);
/// `title` is text, and `content` is HTML.
std::string write_document(const Words& words, std::string_view title, std::string_view content);

std::string write_page(const Listing& listing);
/// `detail` is in English, and may be empty.
std::string write_notice_page(const Words& words, std::string_view notice, std::string_view detail);

/// Returns the header Content-Security-Policy, which allows only the style of these pages.
const std::string& content_policy();

}  // namespace published
