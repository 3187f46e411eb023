// SPDX-License-Identifier: Apache-2.0
#include "workbench/derived_values.hpp"

#include <expected>
#include <vector>

#include "lang/compiler.hpp"
#include "text/time_zones.hpp"

namespace workbench {

using base::Json;

namespace {

class SessionSource final : public registers::DerivedSource {
  public:
    SessionSource(const Session& session, const std::function<void()>& on_read)
        : session_{session}, on_read_{on_read} {}

    registers::Cell read(const registers::DerivedInput& input, const std::string& key) override {
        on_read_();
        const auto record = session_.read({input.collection, key});
        const Value* member = record ? record->find(input.member) : nullptr;
        // A private value that is cleared is an empty list.
        if (member == nullptr || member->kind == Value::Kind::list) return Json{};
        return member->to_json();
    }

    std::expected<std::vector<std::string>, registers::Cause> list_referring(
        const registers::DerivedInput& reference, const std::string& key) override {
        std::vector<std::string> keys;
        for (const auto& other : session_.records.keys(reference.collection))
            if (*read(reference, other.key) == Json{key}) keys.push_back(other.key);
        return keys;
    }

  private:
    const Session& session_;
    const std::function<void()>& on_read_;
};

}  // namespace

registers::Cell compute_derived(const Session& session, const contract::RecordKey& key,
                                const std::string& column, const std::function<void()>& on_read) {
    const auto& columns = session.described().formulas;
    const auto* found = columns.find(key.collection, column);
    if (found == nullptr) return std::unexpected{registers::Cause::invalid};
    SessionSource source{session, on_read};
    return registers::DerivedEvaluator{columns, source, session.today(),
                                       text::find_icu_zone(session.described().time_zone)}
        .evaluate(*found, key.key);
}

}  // namespace workbench
