// SPDX-License-Identifier: Apache-2.0
#include "api/records/identifiers.hpp"

#include <string>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/rights/read_rights.hpp"
#include "base/loose_json.hpp"
#include "contract/formats.hpp"
#include "registers/catalog.hpp"
#include "registers/numbers/number_series.hpp"
#include "registers/numbers/numbering.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;
using registers::Numbering;

namespace {

constexpr std::int64_t kNextIdentifiersMax = 10'000;

struct IdentifierRequest {
    std::string collection;
    std::string column;
    std::int64_t count = 0;
    std::string organisation = {};  // of the caller
};

class IdentifierSeries {
  public:
    IdentifierSeries(const IdentifierRequest& request, const ledger::State& state, base::Time now)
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

  private:
    const IdentifierRequest& request_;
    const ledger::State& state_;
    registers::SharedRegister contract_;
    int year_;
    registers::SharedTable table_ = registers::find_table(state_, request_.collection);
    std::optional<Numbering> numbering_ = Numbering::find(*table_, request_.column);
    Numbering::CounterReader read_counter_ = [this](const std::string& key) {
        return registers::read_record(state_, {contract_->name_index(), key});
    };
};

Response answer_identifiers(const IdentifierRequest& request, Queries& queries,
                            const engine::View& view) {
    const auto series =
        IdentifierSeries{request, queries.block().state, view.now}.list_next(queries);
    return json_response(
        Json::object({{"needs_agreement", series.needs_agreement},
                      {"next", Json::Array(series.next.begin(), series.next.end())}}));
}

std::optional<IdentifierRequest> parse_identifier_request(const NodeRequest& request) {
    const auto body = base::parse_json(request.http.body);
    if (!body || !base::has_members(*body, {"column"}, {"count"})) return std::nullopt;
    IdentifierRequest parsed{request.path.at("collection"), loose::text_or_empty(*body, "column")};
    if (body->find("count") != nullptr) parsed.count = loose::number_or(*body, "count", -1);
    if (parsed.count < 0 || parsed.count > kNextIdentifiersMax) return std::nullopt;
    return parsed;
}

}  // namespace

Outcome list_next_identifiers(const NodeRequest& request) {
    auto parsed = parse_identifier_request(request);
    if (!parsed)
        return bad_request(R"(The body must be {"column":NAME}. It can also have a "count" of at )"
                           R"(most 10,000.)");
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
