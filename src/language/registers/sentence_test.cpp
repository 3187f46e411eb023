// SPDX-License-Identifier: Apache-2.0
#include "registers/sentence.hpp"

#include <gtest/gtest.h>

namespace registers {

TEST(Sentence, is_sent_in_english_and_as_a_code_with_values) {
    const auto period = make_sentence({"period.years", "for {} years"}, 3);
    auto answer = base::Json::object();
    set_sentences(answer, "notes", {make_sentence({"note.keep", "Keep {} {}."}, "lots", period)});
    EXPECT_EQ(answer, base::parse_json(R"({
        "coded_notes": [{"code": "note.keep", "text": "Keep lots for 3 years.", "values": [
            "lots", {"code": "period.years", "text": "for 3 years", "values": ["3"],
                     "wording": "for {} years"}], "wording": "Keep {} {}."}],
        "notes": ["Keep lots for 3 years."]})")
                          .value());
}

TEST(Sentence, finds_no_placeholder_in_a_value) {
    EXPECT_EQ(make_sentence({"note.both", "{} and {}"}, "{}", "{0}").text, "{} and {0}");
}

TEST(Sentence, stays_flat_when_others_are_appended) {
    auto all = make_sentence({"note.first", "One."});
    append_sentence(all, make_english_sentence("Two."));
    append_sentence(all, make_english_sentence("Three."));
    EXPECT_EQ(all.code, "sequence");
    EXPECT_EQ(all.text, "One. Two. Three.");
    EXPECT_EQ(list_english(all.values), (std::vector<std::string>{"One.", "Two.", "Three."}));
}

}  // namespace registers
