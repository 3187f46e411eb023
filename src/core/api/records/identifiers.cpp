// SPDX-License-Identifier: Apache-2.0
#include "api/records/identifiers.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <vector>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/rights/read_rights.hpp"
#include "base/loose_json.hpp"
#include "contract/formats.hpp"
#include "lang/ownership.hpp"
#include "registers/catalog.hpp"
#include "registers/numbers/number_series.hpp"
#include "registers/numbers/numbering.hpp"
#include "text/normal_form.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;
using registers::Numbering;

namespace {

constexpr std::size_t kCheckedIdentifiersMax = 2'000;
constexpr std::int64_t kNextIdentifiersMax = 10'000;
constexpr std::size_t kLookAlikesMax = 3;  // for one text

struct IdentifierRequest {
    std::string collection;
    std::string column;
    std::vector<std::string> texts;
    std::int64_t count = 0;
    std::string organisation = {};  // of the caller
};

class IdentifierCheck {
  public:
    IdentifierCheck(const IdentifierRequest& request, const ledger::State& state, base::Time now)
        : request_{request},
          state_{state},
          contract_{registers::find_owning_register(state, request.collection)},
          year_{std::stoi(contract::write_date(contract_->utc_offset.day_of(now)).value())} {}

    [[nodiscard]] registers::ContinuedSeries list_next(Queries& queries) const {
        registers::ContinuedSeries series;
        if (numbering_) {
            auto number = numbering_->begin_range(request_.organisation, year_);
            number.running.number = numbering_->read_highest(number, read_counter_);
            while (std::ssize(series.next) < request_.count) {
                ++number.running.number;
                series.next.push_back(numbering_->spell(number));
            }
        } else if (request_.count > 0 && table_->column(request_.column).is_key) {
            // A new record must not get the key of a deleted one, whose history it would continue.
            series = registers::continue_series(queries.list_all_keys(request_.collection), year_,
                                                static_cast<std::size_t>(request_.count));
        }
        return series;
    }

    void add_jumps(Json::Array& doubts) const {
        if (!numbering_) return;
        for (const auto& [text, next] :
             numbering_->list_jumps(request_.texts, request_.organisation, read_counter_))
            doubts.push_back(describe_doubt("jump", text, next));
    }

    /// Keys have an index for this; see `find_keys`.
    void add_look_alikes(Json::Array& doubts) const {
        if (!table_->column(request_.column).is_unique || request_.texts.empty()) return;
        std::map<std::string, std::set<std::string>> given;
        for (const auto& text : request_.texts) given[text::look_alike_key(text)].insert(text);
        std::map<std::string, std::map<std::string, std::string>> stored;  // keys by look and value
        state_.for_each_from({request_.collection, ""}, [&](auto collection, auto key, auto json) {
            if (collection != request_.collection) return false;
            if (!may_have_look(json, given)) return true;
            const auto record = table_->lineage.current_form(base::parse_json(json).value());
            const auto value = loose::text_or_empty(record, request_.column);
            // In an `owned` table, each organisation can have a value once.
            if (const auto look = text::look_alike_key(value);
                given.contains(look) &&
                (!table_->is_owned ||
                 loose::text_or_empty(record, lang::kOwnerMember) == request_.organisation))
                stored[look][value] = key;
            return true;
        });
        for (const auto& [look, others] : stored)
            for (const auto& text : given.at(look)) {
                if (others.contains(text)) continue;
                for (const auto& [other, key] : others | std::views::take(kLookAlikesMax))
                    doubts.emplace_back(describe_doubt("look_alike", text, other)).set("key", key);
            }
    }

  private:
    static Json describe_doubt(const char* kind, const std::string& text,
                               const std::string& other) {
        return Json::object({{"kind", kind}, {"other", other}, {"text", text}});
    }

    /// Most of the time of a search would go into parsing.  So this finds the text without that,
    /// unless it has an escape.  It can be that of a nested member.
    [[nodiscard]] bool may_have_look(std::string_view record, const auto& looks) const {
        return record.contains('\\') || std::ranges::any_of(stored_names_, [&](const auto& name) {
                   const auto start = '"' + name + R"(":")";
                   for (auto rest = record; rest.contains(start);) {
                       rest.remove_prefix(rest.find(start) + start.size());
                       if (looks.contains(text::look_alike_key(rest.substr(0, rest.find('"')))))
                           return true;
                   }
                   return false;
               });
    }

    const IdentifierRequest& request_;
    const ledger::State& state_;
    registers::SharedRegister contract_;
    int year_;
    registers::SharedTable table_ = registers::find_table(state_, request_.collection);
    std::optional<Numbering> numbering_ = Numbering::find(*table_, request_.column);
    std::vector<std::string> stored_names_ = table_->lineage.stored_names(request_.column);
    Numbering::CounterReader read_counter_ = [this](const std::string& key) {
        return registers::read_record(state_, {contract_->name_index(), key});
    };
};

Response answer_identifiers(const IdentifierRequest& request, Queries& queries,
                            const engine::View& view) {
    const IdentifierCheck check{request, queries.block().state, view.now};
    Json::Array doubts;
    check.add_jumps(doubts);
    check.add_look_alikes(doubts);
    const auto series = check.list_next(queries);
    return json_response(
        Json::object({{"doubts", std::move(doubts)},
                      {"needs_agreement", series.needs_agreement},
                      {"next", Json::Array(series.next.begin(), series.next.end())}}));
}

std::optional<IdentifierRequest> parse_identifier_request(const NodeRequest& request) {
    const auto body = base::parse_json(request.http.body);
    if (!body || !base::has_members(*body, {"column"}, {"count", "texts"})) return std::nullopt;
    IdentifierRequest parsed{request.path.at("collection"), loose::text_or_empty(*body, "column"),
                             loose::list_texts(*body, "texts")};
    if (const Json* texts = body->find("texts"))
        if (texts->array() == nullptr || texts->array()->size() != parsed.texts.size() ||
            parsed.texts.size() > kCheckedIdentifiersMax)
            return std::nullopt;
    if (body->find("count") != nullptr) parsed.count = loose::number_or(*body, "count", -1);
    if (parsed.count < 0 || parsed.count > kNextIdentifiersMax) return std::nullopt;
    return parsed;
}

}  // namespace

Outcome check_identifiers(const NodeRequest& request) {
    auto parsed = parse_identifier_request(request);
    if (!parsed)
        return bad_request(R"(The body must be {"column":NAME}. It can also have "texts", with at )"
                           R"(most 2,000 texts, and a "count" of at most 10,000.)");
    const auto table = registers::find_table(request.view.tip->state, parsed->collection);
    const auto* column = table->find(parsed->column);
    if (column == nullptr || !(column->is_unique || table->key == std::vector{column->name}))
        return not_found("The table has no such key or unique column.");
    if (const auto wallet = find_caller_wallet(request.view, request.http.caller))
        parsed->organisation = wallet->organisation();
    return Query{.answer = std::bind_front(answer_identifiers, std::move(*parsed)),
                 .is_long = true};
}

}  // namespace api
