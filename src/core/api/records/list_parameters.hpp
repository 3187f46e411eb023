// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/request.hpp"

namespace api {

/// The parameters in the query of a request.  Take each known one, and then call `refuse`.  An
/// unknown parameter is an error, so that a mistyped filter does not return all records.
class ListParameters {
  public:
    using Pairs = std::vector<std::pair<std::string, std::string>>;
    explicit ListParameters(std::string_view query);

    std::vector<std::string> take_all(const std::string& name, std::size_t count_max);
    std::optional<std::string> take(const std::string& name);
    std::optional<std::int64_t> take_number(const std::string& name, std::int64_t min,
                                            std::int64_t max);
    bool take_flag(const std::string& name);
    /// Returns the rest of each name that has this prefix, and its value.
    Pairs take_prefixed(const std::string& prefix, std::size_t count_max);

    void report(std::string mistake);
    /// Returns 400 with the first mistake.
    [[nodiscard]] std::optional<Response> refuse();

  private:
    Pairs rest_;
    std::string known_;  // names, for the error message
    std::string mistake_;
};

}  // namespace api
