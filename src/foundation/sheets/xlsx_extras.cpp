// SPDX-License-Identifier: Apache-2.0
#include "sheets/xlsx_extras.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <ranges>

#include "sheets/references.hpp"
#include "sheets/xlsx_parts.hpp"

namespace sheets {

bool XlsxExtrasReader::open(const XmlTag& tag) {
    // Excel writes a drop-down whose values are in another sheet into `extLst`.
    constexpr std::array kContainers{"comments",
                                     "commentList",
                                     "wsDr",
                                     "hyperlinks",
                                     "extLst",
                                     "ext",
                                     "conditionalFormattings",
                                     "dataValidations",
                                     "dataValidation",
                                     "formula1",
                                     "f",
                                     "sqref"};
    const auto name = tag.name;
    if (name == "comment") add_extra(Extra::comment, tag.get("ref"));
    if (name == "hyperlink") add_link(tag);
    if (name == "conditionalFormatting") add_extra(Extra::conditional_format, tag.get("sqref"));
    if (name.ends_with("Anchor")) builder_.add_extra(Extra::drawing);
    if (name == "dataValidation") {
        type_ = tag.get("type");
        places_ = tag.get("sqref");
        source_.clear();
    }
    if (name == "formula1") text_ = &source_;
    if (name == "sqref") text_ = &places_;
    if (!std::ranges::contains(kContainers, name)) return false;
    ++depth_;
    return true;
}

void XlsxExtrasReader::add_text(std::string_view piece) {
    if (text_ != nullptr && text_->size() <= kListSourceBytesMax) *text_ += piece;
}

void XlsxExtrasReader::close(std::string_view name) {
    --depth_;
    text_ = nullptr;
    if (name != "dataValidation" || type_.empty() || type_ == "none") return;
    if (type_ != "list") return add_extra(Extra::validation, places_);
    const auto source = unescape_xlsx_text(source_.erase(0, source_.find_first_not_of("= \t\r\n")));
    for (const auto place : std::views::split(places_, ' '))
        if (const auto cells = parse_reference({place.begin(), place.end()}))
            builder_.add_drop_down(cells->range, source);
}

void XlsxExtrasReader::add_link(const XmlTag& tag) {
    const auto cells = parse_reference(tag.get("ref"));
    const auto address = relations_.addresses.find(std::string{tag.get("id")});
    if (!cells || address == relations_.addresses.end() || address->second.size() > kLinkBytesMax)
        return add_extra(Extra::link, tag.get("ref"));
    const std::string fragment{tag.get("location")};
    builder_.add_link(cells->range, address->second + (fragment.empty() ? "" : '#' + fragment));
}

void XlsxExtrasReader::add_extra(Extra kind, std::string_view places) {
    const auto first = parse_reference(places.substr(0, places.find(' ')));
    builder_.add_extra(kind, first ? std::optional{first->range} : std::nullopt);
}

}  // namespace sheets
