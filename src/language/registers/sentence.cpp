// SPDX-License-Identifier: Apache-2.0
#include "registers/sentence.hpp"

#include <string_view>
#include <utility>

#include "base/assert.hpp"
#include "ledger/organisations/record_lists.hpp"

namespace registers {

using base::Json;

namespace {

constexpr const char* kSequenceCode = "sequence";

Json::Array list_coded_texts(const std::vector<Sentence>& sentences) {
    Json::Array list;
    for (const auto& sentence : sentences) list.push_back(sentence.to_json());
    return list;
}

}  // namespace

Json Sentence::to_json() const {
    if (code.empty()) return text;
    auto coded =
        Json::object({{"code", code}, {"text", text}, {"values", list_coded_texts(values)}});
    if (*wording != '\0') coded.set("wording", wording);
    return coded;
}

Sentence to_sentence_value(std::string text) { return {"", std::move(text)}; }
Sentence to_sentence_value(std::int64_t number) { return {"", std::to_string(number)}; }
Sentence to_sentence_value(Sentence sentence) { return sentence; }

Sentence fill_wording(Wording wording, std::vector<Sentence> values) {
    constexpr std::string_view kPlaceholder = "{}";
    std::string text;
    std::string_view rest = wording.english;
    for (const auto& value : values) {
        const auto position = rest.find(kPlaceholder);
        JOT_ASSERT(position != std::string_view::npos);
        text.append(rest.substr(0, position)).append(value.text);
        rest.remove_prefix(position + kPlaceholder.size());
    }
    JOT_ASSERT(!rest.contains(kPlaceholder));
    text.append(rest);
    return {wording.code, std::move(text), std::move(values), wording.english};
}

Sentence make_english_sentence(std::string text) { return {"english", std::move(text)}; }

// A sequence stays flat, because parsers limit the depth of JSON.
void append_sentence(Sentence& sentence, Sentence next) {
    if (sentence.code != kSequenceCode) sentence = {kSequenceCode, sentence.text, {sentence}};
    sentence.text.append(" ").append(next.text);
    sentence.values.push_back(std::move(next));
}

std::vector<std::string> list_english(const std::vector<Sentence>& sentences) {
    std::vector<std::string> texts;
    texts.reserve(sentences.size());
    for (const auto& sentence : sentences) texts.push_back(sentence.text);
    return texts;
}

void set_sentences(Json& object, const std::string& name, const std::vector<Sentence>& sentences) {
    object.set(name, ledger::strings_to_json(list_english(sentences)));
    object.set("coded_" + name, list_coded_texts(sentences));
}

}  // namespace registers
