// SPDX-License-Identifier: Apache-2.0
// Streams the XML parts of a workbook, with Expat.  Names come without their prefixes, so that
// both the strict and the transitional form of .xlsx are read.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "sheets/zip_file.hpp"

namespace sheets {

/// The start tag of an element.  It is valid only during `XmlHandler::open`.
class XmlTag {
  public:
    XmlTag(std::string_view element, const char** attributes)
        : name{element}, attributes_{attributes} {}
    /// Returns the value of an attribute, or an empty text.
    [[nodiscard]] std::string_view get(std::string_view attribute) const;
    /// Considers all attributes with this name, whatever their prefixes.
    [[nodiscard]] bool has(std::string_view attribute, std::string_view value) const;
    [[nodiscard]] bool is_true(std::string_view attribute) const;
    /// Throws as `parse_count` does, unless the attribute is missing.
    [[nodiscard]] std::uint32_t get_count(std::string_view attribute, std::uint32_t absent) const;

    std::string_view name;

  private:
    const char** attributes_;
};

/// Throws `Refusal` unless the text is a whole number of at most 32 bits.
std::uint32_t parse_count(std::string_view digits);

class XmlHandler {
  public:
    virtual ~XmlHandler() = default;
    /// Returns false to skip the element's content and its `close`.
    virtual bool open(const XmlTag& tag) = 0;
    virtual void close(std::string_view /*name*/) {}
    virtual void add_text(std::string_view /*piece*/) {}
    /// Returns true if the rest of the part is not needed.
    [[nodiscard]] virtual bool is_done() const { return false; }
};

/// Throws `Refusal`, also for a document type declaration, which could define entities.  Passes on
/// what the handler throws.
void read_xml(ZipReader& zip, const std::string& part, XmlHandler& handler);

}  // namespace sheets
