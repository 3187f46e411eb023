// SPDX-License-Identifier: Apache-2.0
// The file that names logs, outside witnesses and a quorum: C2SP tlog-policy.
#pragma once
#include <map>

#include "vouchers/signed_note.hpp"

namespace vouchers {

inline constexpr std::size_t kPolicyLinesMax = 256;

struct WitnessPolicy {
    struct Witness {
        std::string name;
        NoteKey key;
        std::string url;  // may be empty
    };
    struct Group {
        std::string name;
        std::size_t needed = 0;
        std::vector<std::string> members;  // witnesses and earlier groups
    };
    std::vector<NoteKey> logs;
    std::vector<Witness> witnesses;
    std::vector<Group> groups;
    std::string quorum;  // a witness, a group, or "none"

    /// The error names the line.
    static Checked<WitnessPolicy> parse(std::string_view text);
    /// Takes the times at which witnesses have signed, by name.  Returns the time from which the
    /// quorum was met.  The quorum "none" is never met.
    [[nodiscard]] std::optional<base::Time> quorum_time(
        std::map<std::string, base::Time> signed_at) const;
};

}  // namespace vouchers
