// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "workbench/calls.hpp"

namespace workbench {

enum class Detail { nothing, statements, instructions };

/// The trace of a call.  With Detail::statements it has a line for each statement and the variables
/// that it changed.  With Detail::instructions it also has a line for each instruction.
struct Trace {
    CallReport report;
    std::int64_t instructions = 0;
    std::set<std::int64_t> reached;  // addresses of the executed instructions
    std::vector<std::string> lines;  // at most kTraceLinesMax
};
inline constexpr std::size_t kTraceLinesMax = 10'000;

/// Like workbench::call, but with an interpreter that records each step.
Trace trace(const lang::CompiledAction& action, std::string_view source,
            const contract::Function& function, const base::Json& json, const Caller& caller,
            const BlockContext& block, const contract::RecordView& before, Detail detail);

}  // namespace workbench
