// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "sheets/sheet_builder.hpp"
#include "sheets/xlsx_parts.hpp"
#include "sheets/xml_reader.hpp"

namespace sheets {

/// Reads drop-downs, links and each `Extra`, from the elements after the cells of a sheet and from
/// its parts with comments and drawings.  It refuses no file for a place that it cannot read.
class XlsxExtrasReader : public XmlHandler {
  public:
    XlsxExtrasReader(SheetBuilder& builder, const XlsxSheetRelations& relations)
        : builder_{builder}, relations_{relations} {}

    bool open(const XmlTag& tag) override;
    void add_text(std::string_view piece) override;
    void close(std::string_view name) override;
    /// Returns true inside an element that `open` has accepted.
    [[nodiscard]] bool is_active() const { return depth_ > 0; }

  private:
    void add_link(const XmlTag& tag);
    void add_extra(Extra kind, std::string_view places);

    SheetBuilder& builder_;
    const XlsxSheetRelations& relations_;
    int depth_ = 0;
    // Of the present validation:
    std::string type_;
    std::string places_;
    std::string source_;
    std::string* text_ = nullptr;  // the one of these that gets the present text
};

}  // namespace sheets
