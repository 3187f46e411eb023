// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/public_texts.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "registers/types/kind.hpp"
#include "registers/types/value_type.hpp"

namespace tables {

namespace {

constexpr std::size_t kSamplesMax = 3;
constexpr int kSampleCharactersMax = 80;

bool takes_free_text(const client::ArgumentField& field) {
    using registers::Kind;
    const auto kind = registers::read_kind(field.schema);
    return (kind == Kind::string || kind == Kind::list || kind == Kind::any) &&
           field.schema.find("enum") == nullptr &&
           registers::read_column_type(field.schema).target.empty();
}

std::string write_sample(const base::Json& value) {
    auto text = value.string() != nullptr ? *value.string() : base::write_json(value);
    const auto end = std::ranges::find_if(text, [characters = 0](unsigned char byte) mutable {
        return (byte & 0xC0U) != 0x80U && ++characters > kSampleCharactersMax;
    });
    return end == text.end() ? text : std::string{text.begin(), end} + "…";
}

}  // namespace

std::vector<PublicText> list_public_texts(const ImportColumns& columns,
                                          const std::vector<ImportRow>& rows) {
    std::vector<PublicText> texts;
    for (const auto& field : columns.fields().fields()) {
        if (field.is_private || !takes_free_text(field) || columns.columns_of(field.path).empty() ||
            &field == columns.find_identifying_field())
            continue;
        std::vector<std::string> samples;
        for (const auto& row : rows) {
            const auto* value = row.is_unsaved() ? field.find_in(row.action) : nullptr;
            auto sample = value != nullptr ? write_sample(*value) : "";
            if (!sample.empty() && !std::ranges::contains(samples, sample))
                samples.push_back(std::move(sample));
            if (samples.size() == kSamplesMax) break;
        }
        if (!samples.empty()) texts.push_back({field.path, std::move(samples)});
    }
    std::ranges::sort(texts, {},
                      [&](const PublicText& text) { return columns.columns_of(text.field)[0]; });
    return texts;
}

}  // namespace tables
