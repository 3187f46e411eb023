// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/refusals.hpp"

#include <gtest/gtest.h>

namespace lang {

TEST(Refusals, are_written_as_expressions_without_empty_texts) {
    EXPECT_EQ(write_refusal(kRecordMissing, {{"book ", "_key"}}), R"("there is no book " + _key)");
    EXPECT_EQ(write_refusal(kValueUsed, {{"books"}, {"", "key"}, {".isbn"}}),
              R"("books[\"" + key + "\"].isbn is already used by another record")");
}

TEST(Refusals, are_recognised_with_their_values_whatever_a_key_contains) {
    const auto recognise = [](std::string_view message) {
        const auto found = recognise_refusal(message);
        return found ? std::string{found->code} + ' ' + base::write_json(found->values) : "none";
    };
    EXPECT_EQ(recognise(name_foreign_record("lot")), R"(record_foreign {"noun":"lot"})");
    EXPECT_EQ(recognise("book B 1 has changed since revision -1"),
              R"(record_changed {"record":"book B 1","revision":"-1"})");
    EXPECT_EQ(recognise(R"(books["1"] cannot be deleted while a record of loans refers to it)"),
              R"(record_referred_to {"collection":"books","key":"1","referrer":"loans"})");
    EXPECT_EQ(recognise(R"(loans["1"].a.b refers to no record of books)"),
              R"(reference_missing {"collection":"loans","key":"1","path":".a.b",)"
              R"("target":"books"})");
    EXPECT_EQ(recognise(R"(books["a"]b"].isbn is already used by another record)"),
              R"(value_used {"collection":"books","key":"a\"]b","path":".isbn"})");
    EXPECT_EQ(recognise(R"(books["ä"] must satisfy `n > 0`)"),
              R"(record_invalid {"collection":"books","key":"ä","path":"",)"
              R"("reason":"must satisfy `n > 0`"})");
    EXPECT_EQ(recognise("book B1 exists already"), R"(record_exists {"record":"book B1"})");
    EXPECT_EQ(recognise("there is no book B1"), R"(record_missing {"record":"book B1"})");
    EXPECT_EQ(recognise(R"(lots["1"].price needs the reader beta)"),
              R"(reader_missing {"collection":"lots","key":"1","organisation":"beta",)"
              R"("path":".price"})");
    EXPECT_EQ(recognise(name_unaddressed_record("lot", "buyer")),
              R"(record_not_addressed {"member":"buyer","noun":"lot"})");
    EXPECT_EQ(recognise("this course is full"), "none");
}

}  // namespace lang
