// SPDX-License-Identifier: Apache-2.0
#include "sheets/xml_reader.hpp"

#include <expat.h>
#include <charconv>
#include <exception>
#include <unordered_set>

#include "sheets/refusals.hpp"

namespace sheets {

namespace {

// Expat keeps the open elements, the unfinished tag and every name that it has seen.
constexpr int kXmlDepthMax = 100;
constexpr std::size_t kXmlTagBytesMax = 1 << 20;
constexpr std::size_t kXmlNameBytesMax = 64 << 10;

std::string_view remove_xml_prefix(std::string_view name) {
    return name.substr(name.find(':') + 1);
}

/// A reader that knows no extension takes the content of mc:Fallback in the place of
/// mc:AlternateContent, and skips each mc:Choice (ECMA-376, part 3).
bool is_alternative(std::string_view name) {
    return name == "AlternateContent" || name == "Fallback";
}

class XmlParser {
  public:
    explicit XmlParser(XmlHandler& handler) : handler_{handler} {
        if (!parser_) throw std::bad_alloc{};
        XML_SetUserData(parser_.get(), this);
        XML_SetElementHandler(parser_.get(), call<&XmlParser::open>, call<&XmlParser::close>);
        XML_SetCharacterDataHandler(parser_.get(), call<&XmlParser::add_text>);
        XML_SetStartDoctypeDeclHandler(parser_.get(), call<&XmlParser::refuse_doctype>);
    }

    /// An empty piece ends the document.  Returns false if the handler needs no more.
    bool parse(std::string_view piece) {
        if ((bytes_since_event_ += piece.size()) > kXmlTagBytesMax)
            refuse_damaged("an XML tag has more than 1 MiB");
        const auto status = XML_Parse(parser_.get(), piece.empty() ? nullptr : &piece.front(),
                                      static_cast<int>(piece.size()), piece.empty() ? 1 : 0);
        if (failure_) std::rethrow_exception(failure_);
        if (handler_.is_done()) return false;
        if (status != XML_STATUS_OK) refuse_damaged("a part is not valid XML");
        return true;
    }

  private:
    /// An exception must not pass through Expat, which is written in C.
    template <auto method, typename... Arguments>
    static void call(void* data, Arguments... arguments) {
        auto& self = *static_cast<XmlParser*>(data);
        if (self.is_stopped_) return;
        self.bytes_since_event_ = 0;
        try {
            (self.*method)(arguments...);
        } catch (...) {
            self.failure_ = std::current_exception();
        }
        self.is_stopped_ = self.failure_ || self.handler_.is_done();
        if (self.is_stopped_) XML_StopParser(self.parser_.get(), XML_FALSE);
    }

    void count_name(std::string_view name) {
        if (names_.contains(name)) return;
        names_.emplace(name);
        if ((name_bytes_ += name.size()) > kXmlNameBytesMax)
            refuse_damaged("its XML has too many different names");
    }
    void open(const char* name, const char** attributes) {
        if (++depth_ > kXmlDepthMax) refuse_damaged("its XML is nested too deeply");
        count_name(name);
        for (const char** at = attributes; *at != nullptr; at += 2) count_name(*at);
        const auto local_name = remove_xml_prefix(name);
        if (skipped_depth_ == 0 && !is_alternative(local_name) &&
            (local_name == "Choice" || !handler_.open({local_name, attributes})))
            skipped_depth_ = depth_;
    }
    void close(const char* name) {
        const auto local_name = remove_xml_prefix(name);
        if (skipped_depth_ == 0 && !is_alternative(local_name)) handler_.close(local_name);
        if (skipped_depth_ == depth_--) skipped_depth_ = 0;
    }
    void add_text(const char* text, int size) {
        if (skipped_depth_ == 0) handler_.add_text({text, static_cast<std::size_t>(size)});
    }
    void refuse_doctype(const char*, const char*, const char*, int) {
        refuse_damaged("its XML has a document type declaration");
    }

    struct NameHash : std::hash<std::string_view> {
        using is_transparent = void;
    };

    XmlHandler& handler_;
    std::unique_ptr<XML_ParserStruct, void (*)(XML_Parser)> parser_{XML_ParserCreate(nullptr),
                                                                    XML_ParserFree};
    std::exception_ptr failure_;
    bool is_stopped_ = false;
    int depth_ = 0;
    int skipped_depth_ = 0;  // of the element that the handler does not want
    std::size_t bytes_since_event_ = 0;
    std::unordered_set<std::string, NameHash, std::equal_to<>> names_;
    std::size_t name_bytes_ = 0;
};

}  // namespace

std::string_view XmlTag::get(std::string_view attribute) const {
    for (const char** at = attributes_; *at != nullptr; at += 2)
        if (remove_xml_prefix(at[0]) == attribute) return at[1];
    return {};
}

bool XmlTag::has(std::string_view attribute, std::string_view value) const {
    for (const char** at = attributes_; *at != nullptr; at += 2)
        if (at[1] == value && remove_xml_prefix(at[0]) == attribute) return true;
    return false;
}

bool XmlTag::is_true(std::string_view attribute) const {
    const auto value = get(attribute);
    return value == "1" || value == "true";
}

std::uint32_t XmlTag::get_count(std::string_view attribute, std::uint32_t absent) const {
    const auto digits = get(attribute);
    return digits.empty() ? absent : parse_count(digits);
}

std::uint32_t parse_count(std::string_view digits) {
    std::uint32_t count = 0;
    const auto [end, error] = std::from_chars(digits.begin(), digits.end(), count);
    if (error != std::errc{} || end != digits.end())
        refuse_damaged("a position or a count is not a number");
    return count;
}

void read_xml(ZipReader& zip, const std::string& part, XmlHandler& handler) {
    XmlParser parser{handler};
    zip.read(part, [&parser](std::string_view piece) { return parser.parse(piece); });
    if (!handler.is_done()) parser.parse({});
}

}  // namespace sheets
