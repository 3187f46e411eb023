// SPDX-License-Identifier: Apache-2.0
#include "vouchers/witness_policy.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <set>

namespace vouchers {

namespace {

using PolicyWords = std::vector<std::string>;

/// Each function returns what is wrong with the line, or null.
class PolicyReader {
  public:
    const char* read(const PolicyWords& words) {
        const auto count = words.size();
        if (words[0] == "log" && (count == 2 || count == 3)) return read_log(words);
        if (words[0] == "witness" && (count == 3 || count == 4)) return read_witness(words);
        if (words[0] == "group" && count >= 4) return read_group(words);
        if (words[0] != "quorum" || count != 2)
            return "Write `log KEY`, `witness NAME KEY [URL]`, `group NAME NUMBER MEMBER…` or "
                   "`quorum NAME`.";
        if (!policy.quorum.empty()) return "There is a quorum already.";
        policy.quorum = words[1];
        return names_.contains(words[1]) || words[1] == "none" ? nullptr : kUnknownName;
    }

    WitnessPolicy policy;

  private:
    static constexpr const char* kUnknownName = "An earlier line must define each name.";

    const char* add_name(const std::string& name) {
        return name != "none" && names_.insert(name).second ? nullptr : "This name is taken.";
    }

    const char* read_log(const PolicyWords& words) {
        const auto key = NoteKey::parse(words[1], NoteKey::Kind::log);
        if (!key) return "This is not the Ed25519 key of a log. Copy it again.";
        policy.logs.push_back(*key);
        return nullptr;
    }

    const char* read_witness(const PolicyWords& words) {
        auto key = NoteKey::parse(words[2], NoteKey::Kind::witness);
        // Some witnesses publish their key with the type of a log, and cosign with it nevertheless.
        if (!key) key = NoteKey::parse(words[2], NoteKey::Kind::log);
        if (!key)
            return NoteKey::has_other_type(words[2])
                       ? "This type of key is not supported, such as ML-DSA or ECDSA. Ask the "
                         "witness for its Ed25519 key."
                       : "This is not the Ed25519 key of a witness. Copy it again.";
        key->kind = NoteKey::Kind::witness;
        for (const auto& other : policy.witnesses)
            if (other.key.bytes == key->bytes) return "Another witness has this key.";
        policy.witnesses.push_back({words[1], *key, words.size() > 3 ? words[3] : ""});
        return add_name(words[1]);
    }

    const char* read_group(const PolicyWords& words) {
        const PolicyWords members{words.begin() + 3, words.end()};
        for (const auto& member : members) {
            if (!names_.contains(member)) return kUnknownName;
            if (!grouped_.insert(member).second) return "A name can be a member only once.";
        }
        const auto needed = words[2] == "any"   ? 1
                            : words[2] == "all" ? std::ssize(members)
                                                : parse_size(words[2]).value_or(0);
        if (needed < 1 || needed > std::ssize(members))
            return "A group needs `any`, `all`, or a number from 1 to that of its members.";
        policy.groups.push_back({words[1], static_cast<std::size_t>(needed), members});
        return add_name(words[1]);
    }

    std::set<std::string> names_;
    std::set<std::string> grouped_;
};

}  // namespace

Checked<WitnessPolicy> WitnessPolicy::parse(std::string_view text) {
    PolicyReader reader;
    std::size_t number = 0;
    std::size_t used = 0;
    for (auto line : split_at(text, '\n')) {
        ++number;
        std::ranges::replace(line, '\t', ' ');
        auto words = split_at(line, ' ');
        std::erase(words, "");
        if (words.empty() || words[0].starts_with('#')) continue;
        if (++used > kPolicyLinesMax)
            return std::unexpected{fmt::format("The limit is {} lines.", kPolicyLinesMax)};
        if (const char* mistake = reader.read(words))
            return std::unexpected{fmt::format("Line {}: {}", number, mistake)};
    }
    if (reader.policy.quorum.empty())
        return std::unexpected{"Add a line `quorum NAME`, which names a witness or a group."};
    return std::move(reader.policy);
}

std::optional<base::Time> WitnessPolicy::quorum_time(
    std::map<std::string, base::Time> signed_at) const {
    for (const auto& group : groups) {
        std::vector<base::Time> times;
        for (const auto& member : group.members)
            if (signed_at.contains(member)) times.push_back(signed_at.at(member));
        std::ranges::sort(times);
        if (times.size() >= group.needed) signed_at[group.name] = times[group.needed - 1];
    }
    const auto found = signed_at.find(quorum);
    return found == signed_at.end() ? std::nullopt : std::optional{found->second};
}

}  // namespace vouchers
