// SPDX-License-Identifier: Apache-2.0
// The parts of a statement, by their meaning (SPEC 15, Format of a statement).
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "archive/zip.hpp"
#include "base/hash.hpp"
#include "statements/subject.hpp"

namespace statements {

inline constexpr const char* kSubjectPart = "statement.json";
inline constexpr const char* kProofPart = "proof.jwt";
inline constexpr const char* kWorkbookPart = "statement.xlsx";
inline constexpr std::size_t kHeadProofsMax = 16;
inline constexpr std::int64_t kEntriesMax = 10'000'000;

std::string name_trail_part(const std::string& trail);
std::string name_file_part(const base::Hash& hash);
std::string name_head_part(std::size_t number);

struct Contents {
    const archive::Input& zip;
    Subject subject;
    archive::Part proof = {};
    std::map<std::string, archive::Part> trails = {};
    std::map<base::Hash, archive::Part> files = {};
    std::vector<archive::Part> heads = {};
    std::optional<archive::Part> workbook = {};

    /// Checks the names and the sizes of the parts, and unpacks only `statement.json`.
    static Contents open(const archive::Input& zip);
    /// Returns the token in `proof`, or in one of `heads`.
    [[nodiscard]] std::string read_proof(const archive::Part& part) const;
    [[nodiscard]] base::Hash hash_part(const archive::Part& part) const;
};

}  // namespace statements
