// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"

namespace certificates {

/// What the credential of a certificate says (docs/SPEC.md).
struct OpenBadge {
    struct Grade {
        std::string course;  // id
        std::string course_name;
        std::string value;
    };

    std::string id;  // urn:uuid:…
    base::Time time;
    std::string site_url;
    std::string issuer;
    std::string student_name;
    std::string department;
    std::vector<Grade> grades;         // in the order of `sort_grades`
    std::int64_t grades_recorded = 0;  // including those that are not shown
    std::string ledger_proof;

    void sort_grades();
    [[nodiscard]] bool is_transcript() const { return std::ssize(grades) == grades_recorded; }
    [[nodiscard]] std::string title() const;
    /// Returns the credential without its signature.
    [[nodiscard]] std::string signing_input(const base::KeyId& key) const;
    /// Returns those members of the record in `certificates` that follow from the credential.
    [[nodiscard]] base::Json summarise(const std::string& credential, const std::string& student,
                                       std::int64_t proven, const base::KeyId& key) const;
};

inline bool is_issuer_role(const std::string& role) {
    return role == "admin" || role == "registrar";
}

}  // namespace certificates
