// SPDX-License-Identifier: Apache-2.0
#include "published/forms/submission.hpp"

#include <gtest/gtest.h>

#include <string>

namespace published {

namespace {

constexpr const char* kPartsType = R"(multipart/form-data;boundary="-B")";
const std::string kPartsBody =
    "---B\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\nx\r\n-B\r\n"
    "---B\r\ncontent-disposition: form-data; name=b; filename=\"c; d.pdf\"\r\n"
    "Content-Type: application/pdf\r\n\r\n\r\n\r\nz\r\n"
    "---B--";

TEST(FormParts, keep_the_line_ends_of_their_contents) {
    const auto sent = Submission::parse_parts(kPartsBody, kPartsType).value();
    EXPECT_EQ(sent.find_answer("a"), "x\r\n-B");
    EXPECT_EQ(sent.files.at("b").name, "c; d.pdf");
    EXPECT_EQ(sent.files.at("b").content, "\r\n\r\nz");
}

TEST(FormParts, are_refused_if_the_body_ends_early_or_has_no_boundary) {
    for (std::size_t size = 0; size < kPartsBody.size(); ++size)
        EXPECT_FALSE(Submission::parse_parts(kPartsBody.substr(0, size), kPartsType)) << size;
    for (const char* type :
         {"multipart/form-data", "multipart/form-data; boundary=", "; boundary=C"})
        EXPECT_FALSE(Submission::parse_parts(kPartsBody, type)) << type;
}

}  // namespace

}  // namespace published
