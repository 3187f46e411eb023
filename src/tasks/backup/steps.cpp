// SPDX-License-Identifier: Apache-2.0
#include "backup/steps.hpp"

#include <algorithm>
#include <utility>

#include "backup/own_files.hpp"
#include "backup/place.hpp"
#include "backup/snapshots.hpp"
#include "base/loose_json.hpp"
#include "base/no_space.hpp"

namespace backup {

namespace {

/// The name becomes a part of an argument of restic.
std::string read_step_name(const base::Json& json, const char* member) {
    auto name = base::loose::text_or_empty(json, member);
    return name.size() <= 64 && name.find_first_not_of("0123456789abcdef") == name.npos ? name : "";
}

}  // namespace

Step Step::read_tags(const std::vector<std::string>& tags) {
    return {find_tag(tags, "step"), find_tag(tags, "previous")};
}

std::string Step::write_tags() const {
    return name.empty() ? "" : ",step=" + name + ",previous=" + previous;
}

OwnSteps::OwnSteps(std::string home, const char* file) : home_{std::move(home)}, file_{file} {
    const auto json = read_own_json(home_, file_);
    next_ = {read_step_name(json, "name"), read_step_name(json, "previous")};
}

Step OwnSteps::begin() {
    if (next_.name.empty()) next_.name = make_writer_name();
    save();
    return next_;
}

void OwnSteps::finish() {
    next_ = {"", next_.name};
    save();
}

bool OwnSteps::is_latest(const Step& step) const {
    return !step.name.empty() && (step.name == next_.name || step.name == next_.previous);
}

bool OwnSteps::is_rival(const Step& step) const {
    return !step.name.empty() && step.previous == next_.previous && step.name != next_.name;
}

void OwnSteps::save() const {
    const auto json = base::Json::object({{"name", next_.name}, {"previous", next_.previous}});
    base::write_if_space([&] { write_own_json(home_, file_, json); });
}

}  // namespace backup
