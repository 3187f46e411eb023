// SPDX-License-Identifier: Apache-2.0
// Compares `unique` and `ref` with a plain model after random calls.  The model keeps no counts: it
// makes each change, and then looks at all records.
#include <gtest/gtest.h>

#include <algorithm>

#include "workbench/given.hpp"
#include "workbench/random_values.hpp"

namespace workbench {

using base::Json;

namespace {

constexpr const char* kTeams = R"(contract teams;
collection people owned, singular person {
    key id: string(1..1);
    code?: string(1..1) unique was sign;
    boss?: ref people;
    create, update, delete;
}
collection teams {
    key id: string(1..1);
    code?: string(1..1) unique;
    members: [ref people](0..3);
    create, update, delete;
}
collection mascots: ref teams;
action hand_over(id: string, to: string) by clerk for any owner {
    require(exists(people[id]), "there is no such person");
    people[id].owner = to;
}
action rename(id: string, to: string) {
    require(exists(teams[id]) && !exists(teams[to]), "these ids do not fit");
    let team = teams[id];
    delete teams[id];
    teams[to] = team with { id: to };
}
action adopt(id: string, to: string) { mascots[id] = to; }
action release(id: string, to: string) { delete mascots[id]; }
)";

/// It also has the notes that deletions leave in the index.
using Model = std::map<contract::RecordKey, Json>;

contract::RecordKey name_note(const std::string& collection, const std::string& id) {
    return {"teams_index", base::hex(base::sha256(collection + '#' + id))};
}

void leave_note(Model& model, const std::string& collection, Json record) {
    const auto id = *record.find("id")->string();
    for (const char* member : {"id", "code", "boss", "members"}) record.erase(member);
    model[name_note(collection, id)] = std::move(record);
}

std::int64_t take_last_revision(Model& model, const std::string& collection,
                                const std::string& id) {
    const auto note = model.extract(name_note(collection, id));
    return note ? *note.mapped().find("revision")->integer() : 0;
}

bool keeps_rules(const Model& model) {
    const auto has = [&](const char* collection, const Json& key) {
        return model.contains({collection, *key.string()});
    };
    std::set<std::string> codes;
    for (const auto& [key, record] : model) {
        if (key.collection == "mascots" && !has("teams", record)) return false;
        if (const Json* boss = record.find("boss"); boss && !has("people", *boss)) return false;
        if (const Json* members = record.find("members"))
            for (const Json& member : *members->array())
                if (!has("people", member)) return false;
        const Json* owner = record.find("owner");
        if (const Json* code = record.find("code"))
            if (!codes.insert((owner ? *owner->string() : "teams") + *code->string()).second)
                return false;
    }
    return true;
}

/// Makes a random call and applies it to the model.  `is_allowed` ignores `unique` and `ref`.
class RandomChange {
  public:
    RandomChange(Random& random, Model& model) : random_{random}, model_{model} {
        call.organisation = random_.pick(kRandomOrganisations);
        if (random_.one_in(4))
            change_by_hand();
        else
            change_declared(random_.one_in(3) ? "teams" : "people");
    }

    Invocation call{{}, Json::object(), "ann", {}, {"clerk"}};
    bool is_allowed = true;

  private:
    std::string pick_id() { return std::to_string(random_.below(4)); }

    void change_declared(const std::string& collection) {
        const auto id = pick_id();
        const bool is_person = collection == "people";
        auto record = Json::object({{"id", id}});
        if (!random_.one_in(3)) record.set("code", pick_id());
        if (is_person && random_.one_in(2)) record.set("boss", pick_id());
        Json::Array members;
        for (auto count = random_.below(4); count > 0; --count) members.emplace_back(pick_id());
        if (!is_person) record.set("members", members);
        const auto old = model_.extract({collection, id});
        const std::string verb = random_.pick(std::array{"create", "update", "delete"});
        call.action = verb + (is_person ? "_person" : "_team");
        is_allowed = old.empty() == (verb == "create") &&
                     (!old || !is_person || *old.mapped().find("owner") == Json{call.organisation});
        if (verb == "delete" && old) leave_note(model_, collection, old.mapped());
        if (verb == "delete") return call.arguments.set("id", id);
        call.arguments.set("record", record);
        const auto revision = old ? *old.mapped().find("revision")->integer()
                                  : take_last_revision(model_, collection, id);
        if (verb == "update") call.arguments.set("revision", revision);
        record.set("revision", revision + 1);
        if (is_person) record.set("owner", call.organisation);
        model_[{collection, id}] = record;
    }

    void change_by_hand() {
        call.action = random_.pick(std::array{"hand_over", "rename", "adopt", "release"});
        const auto id = pick_id();
        const auto to = call.action == "hand_over" ? call.organisation : pick_id();
        call.arguments = Json::object({{"id", id}, {"to", to}});
        if (call.action == "adopt") model_[{"mascots", id}] = to;
        if (call.action == "release") model_.erase({"mascots", id});
        if (call.action == "hand_over" && (is_allowed = model_.contains({"people", id}))) {
            Json& person = model_.at({"people", id});
            person.set("owner", to);
            person.set("revision", *person.find("revision")->integer() + 1);
        }
        if (call.action != "rename") return;
        is_allowed = model_.contains({"teams", id}) && !model_.contains({"teams", to});
        if (!is_allowed) return;
        Json& team = model_[{"teams", to}] = model_.extract({"teams", id}).mapped();
        leave_note(model_, "teams", team);
        team.set("id", to);
        team.set("revision", take_last_revision(model_, "teams", to) + 1);
    }

    Random& random_;
    Model& model_;
};

}  // namespace

TEST(Rules, unique_and_ref_agree_with_a_plain_model) {
    const auto contract = lang::compile(kTeams).value();
    const auto functions = make_functions(contract);
    Random random{1};
    std::map<std::string, int> applied;
    std::map<std::string, int> stopped_by_rules;
    for (int series = 0; series < 20; ++series) {
        Session session{contract, functions};
        Model model;
        for (int i = 0; i < 200; ++i) {
            auto changed = model;
            const RandomChange change{random, changed};
            const auto report = session.call(change.call).report;
            const bool is_valid = change.is_allowed && keeps_rules(changed);
            ASSERT_EQ(report.result.status,
                      is_valid ? contract::Status::applied : contract::Status::refused)
                << change.call.action << base::write_json(change.call.arguments) << report.refusal;
            if (change.is_allowed) ++(is_valid ? applied : stopped_by_rules)[change.call.action];
            if (!is_valid) continue;
            model = std::move(changed);
            // The same records, and an index that is counted from nothing.
            Session expected{contract, functions};
            for (const auto& [key, record] : model) {
                if (key.collection == "teams_index")
                    expected.records.put(key, record);
                else
                    put_given(expected, key, record);
            }
            ASSERT_EQ(base::write_json(session.records.to_json()),
                      base::write_json(expected.records.to_json()));
        }
    }
    for (const auto& action : contract.actions) {
        EXPECT_GT(applied[action.name], 5) << action.name;
        EXPECT_EQ(stopped_by_rules[action.name] > 0, action.name != "release") << action.name;
    }
}

}  // namespace workbench
