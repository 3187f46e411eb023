// SPDX-License-Identifier: Apache-2.0
#include "postgres/quoting.hpp"

#include "base/hash.hpp"

namespace postgres {

std::string quote_literal(std::string_view text) {
    std::string sql{"E'"};
    sql.reserve(text.size() + 3);
    for (const char c : text) {
        if (c == '\'' || c == '\\') sql += c;
        sql += c;
    }
    sql += '\'';
    return sql;
}

std::string shorten_name(std::string_view name) {
    constexpr std::size_t kNameBytesMax = 63;
    constexpr std::size_t kHashDigits = 16;
    if (name.size() <= kNameBytesMax) return std::string{name};
    return std::string{name.substr(0, kNameBytesMax - kHashDigits - 1)} + '~' +
           base::hex(base::sha256(name)).substr(0, kHashDigits);
}

std::string quote_name(std::string_view name) {
    std::string sql{'"'};
    for (const char c : shorten_name(name)) {
        if (c == '"') sql += c;
        sql += c;
    }
    return sql + '"';
}

void append_copy_text(std::string& rows, std::string_view text) {
    std::size_t copied = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (c != '\\' && c != '\t' && c != '\n' && c != '\r') continue;
        rows.append(text.substr(copied, i - copied)) += '\\';
        rows += c == '\t' ? 't' : c == '\n' ? 'n' : c == '\r' ? 'r' : c;
        copied = i + 1;
    }
    rows.append(text.substr(copied));
}

void TextArray::add(std::string_view text) {
    items_ += items_.empty() ? "\"" : ",\"";
    for (const char c : text) {
        if (c == '"' || c == '\\') items_ += '\\';
        items_ += c;
    }
    items_ += '"';
}

std::string TextArray::sql() const { return quote_literal('{' + items_ + '}') + "::text[]"; }

}  // namespace postgres
