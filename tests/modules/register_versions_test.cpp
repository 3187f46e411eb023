// SPDX-License-Identifier: Apache-2.0
// Random series of versions with random calls between them.  The newest version must read, update
// and delete the records of all earlier ones, as a plain model does.
#include "register_versions.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "registers/differences/offline_registry.hpp"
#include "registers/parser/parser.hpp"
#include "workbench/calls.hpp"

namespace register_versions {

namespace {

/// The model knows a member by its oldest name.
struct ModelRecord {
    std::map<std::string, Json> values;
    std::int64_t revision = 0;
    int version = 0;  // that has written it
};

lang::Contract compile_register(const Register& declared) {
    auto contract = lang::compile(declared.write());
    if (!contract) ADD_FAILURE() << declared.write() << '\n' << contract.error().front().message;
    return std::move(contract).value();
}

class Series {
  public:
    explicit Series(std::uint64_t seed) : dice_{seed} {
        for (int i = 0; i < 5; ++i) register_.add_member(dice_);
        install();
        for (int tag = 0; tag < kTags; ++tag)
            EXPECT_EQ(call("create_tag", {{"record", Json::object({{"id", std::to_string(tag)}})}})
                          .refusal,
                      "");
    }

    void upgrade() {
        ++register_.version;
        auto broken = register_;
        while (!broken.try_breaking_change(dice_)) broken = register_;
        EXPECT_FALSE(find_hazards(broken).empty()) << register_.write() << '\n' << broken.write();
        const auto earlier = register_.write();
        for (int i = 0; i < 4; ++i) register_.change_safely(dice_);
        EXPECT_THAT(find_hazards(register_), testing::IsEmpty()) << earlier << '\n'
                                                                 << register_.write();
        install();
    }

    void call_randomly() {
        const auto key = std::to_string(dice_.below(12));
        if (model_.contains(key) && dice_.one_in(4))
            remove(key);
        else
            write(key);
    }

    /// Returns the number of records that an earlier version has written.
    int check_records() {
        const Json& entry = *contract_.collections.find("items");
        const auto schema = contract::Schema::parse(*entry.find("schema")).value();
        const auto lineage = registers::parse_table("items", entry).lineage;
        int old = 0;
        for (const auto& [key, record] : model_) {
            const auto stored = base::parse_json(records_.get({"items", key}).value()).value();
            SCOPED_TRACE(register_.write() + '\n' + base::write_json(stored));
            const auto expected = write_current_form(key);
            const auto read = call("read", {{"id", key}});
            EXPECT_EQ(read.refusal.empty() ? base::write_json(read.result.events.at(0).data)
                                           : read.refusal,
                      expected);
            EXPECT_EQ(base::write_json(lineage.current_form(stored)), expected);
            EXPECT_TRUE(schema.check(lineage.current_form(stored)).has_value());
            old += record.version < register_.version ? 1 : 0;
        }
        return old;
    }

    /// Afterwards nothing may hold back a tag, not even a reference that was dropped.
    void update_and_delete_all() {
        while (!model_.empty()) {
            const auto key = model_.begin()->first;
            if (dice_.one_in(2)) write(key);
            check_records();
            remove(key);
        }
        for (int tag = 0; tag < kTags; ++tag)
            EXPECT_EQ(call("delete_tag", {{"id", std::to_string(tag)}}).refusal, "")
                << register_.write();
    }

  private:
    std::vector<std::string> find_hazards(const Register& declared) {
        return list_english(registers::compare_contract(
                                registers::make_contract_draft(compile_register(declared), ""),
                                network_.records(), network_.functions())
                                .obstacles);
    }

    void install() {
        contract_ = compile_register(register_);
        network_.add(contract_, "");
        functions_.clear();
        for (const auto& action : contract_.actions)
            functions_.emplace(action.name, workbench::make_function(action));
    }

    workbench::CallReport call(const std::string& name,
                               std::initializer_list<base::JsonMember> arguments) {
        auto action = Json::object(arguments);
        action.set("action", name);
        auto report = workbench::call(functions_.at(name), action, {}, {}, records_);
        records_.apply(report.result.diff);
        return report;
    }

    static std::optional<Json> read_member(const ModelRecord& record, const Member& member) {
        const auto found = record.values.find(member.names.back());
        return found == record.values.end() ? member.fallback : found->second;
    }

    [[nodiscard]] std::string write_current_form(const std::string& key) const {
        auto form = Json::object(
            {{register_.key.names.front(), key}, {"revision", model_.at(key).revision}});
        for (const auto& member : register_.members)
            if (const auto value = read_member(model_.at(key), member))
                form.set(member.names.front(), *value);
        return base::write_json(form);
    }

    void write(const std::string& key) {
        const auto old = model_.contains(key) ? model_.at(key) : ModelRecord{};
        ModelRecord next{{}, std::max(old.revision, last_revisions_[key]) + 1, register_.version};
        auto record = Json::object({{register_.key.names.front(), key}});
        bool is_duplicate = false;
        for (const auto& member : register_.members) {
            const bool stays = member.fallback || (member.kind == Kind::secret && old.revision > 0);
            auto value = stays ? read_member(old, member) : std::nullopt;
            if (!(stays || member.is_optional) || dice_.one_in(2)) {
                value = member.make_value(dice_);
                record.set(member.names.front(), *value);
            }
            if (!value) continue;
            next.values.emplace(member.names.back(), *value);
            for (const auto& [other_key, other] : model_)
                is_duplicate |=
                    member.is_unique && other_key != key && read_member(other, member) == value;
        }
        const auto report =
            old.revision == 0
                ? call("create_item", {{"record", record}})
                : call("update_item", {{"record", record}, {"revision", old.revision}});
        SCOPED_TRACE(register_.write() + '\n' + base::write_json(record));
        if (is_duplicate) {
            EXPECT_THAT(report.refusal, testing::HasSubstr("is already used by another record"));
            return;
        }
        EXPECT_EQ(report.refusal, "");
        model_[key] = std::move(next);
        EXPECT_EQ(records_.get({"items", key}), write_current_form(key));
    }

    void remove(const std::string& key) {
        EXPECT_EQ(call("delete_item", {{register_.key.names.front(), key}}).refusal, "")
            << register_.write();
        EXPECT_FALSE(records_.get({"items", key}).has_value());
        last_revisions_[key] = model_.extract(key).mapped().revision;
    }

    Dice dice_;
    Register register_;
    registers::OfflineRegistry network_;
    lang::Contract contract_;
    std::map<std::string, contract::Function> functions_;
    workbench::Records records_;
    std::map<std::string, ModelRecord> model_;
    std::map<std::string, decltype(ModelRecord::revision)> last_revisions_;  // of deleted records
};

}  // namespace

TEST(RegisterVersions, keep_the_records_of_all_earlier_ones_usable) {
    int old_records = 0;
    for (std::uint64_t seed = 1; seed <= 30 && !HasFailure(); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        Series series{seed};
        for (int upgrades = 0; upgrades < 6 && !HasFailure(); ++upgrades) {
            for (int calls = 0; calls < 8; ++calls) series.call_randomly();
            series.upgrade();
            old_records += series.check_records();
        }
        series.update_and_delete_all();
    }
    EXPECT_GT(old_records, 500);
}

}  // namespace register_versions
