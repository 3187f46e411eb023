// SPDX-License-Identifier: Apache-2.0
// What the node says about a contract, in English and as a code with values, which a client can
// translate.  tests/modules/translations.py demands a German text for each wording.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/json.hpp"

namespace registers {

struct Wording {
    const char* code;     // TOPIC.CASE; it is part of the API, as is the order of the values
    const char* english;  // with `{}` for each value
};

/// It can also be a part of a sentence, or several sentences.
struct Sentence {
    std::string code;  // empty for a text that is the same in all languages, such as a name
    std::string text;  // in English
    std::vector<Sentence> values = {};
    const char* wording = "";  // `text` with `{}` for each value, if it comes from a Wording

    /// Returns a CodedText of openapi/schemas.json.
    [[nodiscard]] base::Json to_json() const;
};

Sentence to_sentence_value(std::string text);
Sentence to_sentence_value(std::int64_t number);
Sentence to_sentence_value(Sentence sentence);

/// Requires: the wording has one `{}` for each value.
Sentence fill_wording(Wording wording, std::vector<Sentence> values);

/// Each value is a text, a number or a sentence.
Sentence make_sentence(Wording wording, const auto&... values) {
    return fill_wording(wording, {to_sentence_value(values)...});
}

/// For advice to developers, which clients do not translate.
Sentence make_english_sentence(std::string text);

/// Adds `next` after a space.
void append_sentence(Sentence& sentence, Sentence next);

std::vector<std::string> list_english(const std::vector<Sentence>& sentences);

/// Sets the member NAME to the English texts, and `coded_NAME` to the codes with their values.
void set_sentences(base::Json& object, const std::string& name,
                   const std::vector<Sentence>& sentences);

}  // namespace registers
