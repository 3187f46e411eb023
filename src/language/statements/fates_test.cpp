// SPDX-License-Identifier: Apache-2.0
#include "statements/fates.hpp"

#include <gtest/gtest.h>

#include <array>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "contract/disclosure.hpp"
#include "ledger/apply.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/private_values/digest_index.hpp"
#include "ledger/trails/head.hpp"
#include "registers/parser/parser.hpp"
#include "statements/statement_fixture.hpp"
#include "statements/trail_fates.hpp"

namespace statements {
namespace {

using base::Json;

/// Gives the same calls to the ledger's index and to a trail.  Each call has a block of its own.
class FatesAndIndex {
  public:
    void step(const std::string& seed) {
        const auto hash = base::sha256(seed);
        const auto draw = [&](std::size_t index, unsigned count) {
            return static_cast<unsigned char>(base::view(hash)[index]) % count;
        };
        const auto pick = [&](std::size_t index) { return draw(index, 2) == 0 ? "a" : "b"; };
        receipt_ = {};
        receipt_.id = {hash};
        ++height_;
        now_.seconds += draw(0, 4) == 0 ? 20'000'000 : 100;
        switch (draw(1, 5)) {
            case 0: declare(draw(2, 4)); break;
            case 1: erase(pick(2), pick(3)); break;
            case 2: move_value(pick(2), pick(3), pick(4), pick(5)); break;
            default: write(pick(2), pick(3));
        }
        state_ = state_.with(receipt_.changes);
        index_.add_block({height_}, now_, {receipt_}, state_);
    }

    void compare() const {
        Fates fates{retentions_};
        for (const auto& entry : entries_) fates.add(entry);
        compare(fates);
        compare(read_from_trail());
    }

  private:
    [[nodiscard]] Fates read_from_trail() const {
        Draft draft;
        for (const auto& entry : entries_) {
            auto label = Json::object({{"iat", entry.label.time.seconds}});
            if (entry.label.is_erasure) label.set("erasure", true);
            draft.add_line("tools", {base::write_json(label), base::write_json(entry.body), {}});
        }
        const archive::Memory zip{draft.pack()};
        Scope scope{{}, now_};
        scope.retentions = retentions_;
        return read_fates(open_trail(Contents::open(zip), draft.proven, "tools"), scope, now_,
                          false);
    }

    void compare(const Fates& fates) const {
        for (const auto& entry : entries_)
            for (const auto& place : entry.digests)
                ASSERT_EQ(fates.explain(entry.key, entry.number, place, now_).kind !=
                              Fate::Kind::withheld,
                          index_.find(ids_.at(place.digest)).value().is_removed_at(now_))
                    << base::write_json(entry.body) << place.digest;
    }

    void declare(std::size_t choice) {
        const std::string text = std::array{"{}", R"({"history":{}})", R"({"history":{"years":1}})",
                                            R"({"history":{"years":2}})"}
                                     .at(choice);
        receipt_.changes[ledger::contract_key("c")] = R"({"collections":{"tools":)" + text + "}}";
        retentions_.push_back(Retention::read(
            height_, registers::parse_table("tools", base::parse_json(text).value())));
    }

    Json seal() {
        auto digest = std::to_string(ids_.size());
        digest.resize(contract::kDigestLength, 'A');
        ids_[digest] = ledger::value_id(receipt_.id, digest);
        return contract::sealed_value(digest);
    }

    void write(const std::string& key, const std::string& member) {
        const auto value = seal();
        records_.at(key).set(member, value);
        call(Json::object({{"value", value}}));
    }

    void move_value(const std::string& key, const std::string& member, const std::string& to_key,
                    const std::string& to_member) {
        const Json* found = records_.at(key).find(member);
        if (found == nullptr) return;
        Json value = *found;
        records_.at(key).erase(member);
        records_.at(to_key).set(to_member, std::move(value));
        call(Json::object());
    }

    void call(Json action) {
        action.set("reason", seal());
        for (const auto& [key, record] : records_) {
            const auto text = base::write_json(record);
            if (state_.get({"tools", key}) == text) continue;
            receipt_.changes[{"tools", key}] = text;
            add_entry(
                Json::object({{"actions", Json::Array{action}}, {"key", key}, {"value", record}}));
        }
        ledger::find_digest_changes(action, state_, receipt_.changes, receipt_.digests);
    }

    void erase(const std::string& key, const std::string& member) {
        receipt_.digests.push_back({ledger::DigestChange::Kind::erased,
                                    ledger::RecordKey{"tools", key}, "",
                                    ledger::organisation_key(""), member});
        add_entry(Json::object({{"erased", Json::Array{member}}, {"key", key}}));
    }

    void add_entry(Json body) {
        body.set("height", height_);
        body.set("transaction", receipt_.id.hex());
        const Label label{.time = now_, .is_erasure = body.find("erased") != nullptr};
        entries_.push_back(Entry::from_body(std::ssize(entries_) + 1, label, std::move(body)));
    }

    ledger::State state_ = ledger::State{}.with({{ledger::trails_beginning_key(), "{}"}});
    ledger::DigestIndex index_;
    ledger::Receipt receipt_;
    std::int64_t height_ = 0;
    base::Time now_ = {};
    std::map<std::string, Json> records_{{"a", Json::object()}, {"b", Json::object()}};
    std::map<std::string, ledger::ValueId> ids_;  // by digest
    std::vector<Retention> retentions_;
    std::vector<Entry> entries_;
};

TEST(Fates, calls_exactly_those_values_erased_or_expired_that_the_ledger_removes) {
    for (int life = 0; life < 200; ++life) {
        FatesAndIndex both;
        for (int step = 0; step < 25; ++step) both.step(std::to_string((100 * life) + step));
        ASSERT_NO_FATAL_FAILURE(both.compare()) << life;
    }
}

}  // namespace
}  // namespace statements
