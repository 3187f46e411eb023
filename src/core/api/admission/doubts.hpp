// SPDX-License-Identifier: Apache-2.0
// A *doubt* is a reason to think that a valid transaction is a mistake.  A node refuses such a
// transaction from its clients until they insist.  This is no consensus rule, so the transactions
// of peers pass no guard.  `kDoubtTypes` in problems.hpp lists all doubts.
//
// A doubt must tell its sender nothing that she may not read.
#pragma once
#include <expected>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "api/problems.hpp"
#include "base/json.hpp"
#include "contract/contract.hpp"
#include "registers/sentence.hpp"

namespace api {

struct Doubt {
    ProblemType type;
    registers::Sentence sentence;
    contract::RecordKey record = {};  // either part can be empty
    std::string column = {};
    std::optional<std::size_t> action = {};  // its index

    /// Returns a Doubt of openapi/schemas.json.
    [[nodiscard]] base::Json to_json() const;
};
using Doubts = std::vector<Doubt>;

/// The doubts that a client has answered.
class Force {
  public:
    Force() = default;
    /// Takes `true`, `false`, or codes with commas between them.  It accepts the `further` codes
    /// too.  The error lists all codes.
    static std::expected<Force, std::string> parse(std::string_view text,
                                                   std::vector<std::string_view> further = {});

    void add(std::string_view code) { codes_.emplace(code); }
    [[nodiscard]] bool answers(std::string_view code) const {
        return is_for_all_ || codes_.contains(code);
    }
    /// Returns the others as JSON.
    [[nodiscard]] base::Json::Array list_unanswered(const Doubts& doubts) const;
    /// Returns the value of the parameter `force`, which has only the codes of a node.
    [[nodiscard]] std::string to_parameter() const;

  private:
    bool is_for_all_ = false;
    std::set<std::string, std::less<>> codes_;
};

/// The error has the code of the first doubt.  Requires: there is one.
Response refuse_doubts(const base::Json::Array& doubts);

}  // namespace api
