// SPDX-License-Identifier: Apache-2.0
#include "published/forms/reception.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>

#include <string>
#include <string_view>
#include <utility>

#include "api/json_response.hpp"
#include "base/hash.hpp"
#include "published/answers.hpp"
#include "published/forms/form_page.hpp"
#include "published/page.hpp"
#include "registers/labels.hpp"

namespace published {

using base::Json;

namespace {

FormState begin_page(const api::Request& request) {
    const auto& words = choose_form_words(api::query_value(request.query, "lang").value_or(""));
    return {&words, fmt::format(fmt::runtime(words.retention), inbox::Inbox::days_kept())};
}

api::Response refuse_entry(const Questionnaire& form, FormState state, int status,
                           std::string_view reason) {
    state.refusal = reason;
    return answer_form_page(status, write_form_page(form, state));
}

/// A new version can switch a form off while somebody fills it in.  This page keeps the answers,
/// and depends only on the request.
api::Response refuse_without_form(FormState state) {
    Questionnaire form;
    for (const auto& [name, answer] : state.sent.answers)
        if (!answer.empty())
            form.fields.push_back(
                {.name = name, .label = registers::write_in_words(name), .is_required = true});
    state.retention.clear();
    return refuse_entry(form, state, 404, state.words->absent);
}

api::Response present_outcome(const Questionnaire& form, const FormState& state,
                              const Receipts::Outcome& outcome) {
    const auto& words = *state.words;
    if (outcome) return answer_form_page(200, write_receipt_page(form, state, *outcome));
    switch (outcome.error()) {
        case inbox::Refusal::full: return refuse_entry(form, state, 503, words.full);
        case inbox::Refusal::too_large: return refuse_entry(form, state, 413, words.too_large);
        case inbox::Refusal::unavailable: return refuse_entry(form, state, 503, words.unavailable);
    }
    std::unreachable();
}

/// Gives the answers the present names of their columns.  Returns false if the form lacks one.
bool follow_columns(const OfferedForm& offered, Submission& sent) {
    bool are_asked = true;
    for (auto& [name, answer] : std::exchange(sent.answers, {})) {
        const auto column = offered.table.lineage.find_column(name);
        if (std::ranges::count(offered.form.columns, column) == 0 ||
            !sent.answers.emplace(column, std::move(answer)).second)
            are_asked = false;
    }
    return are_asked;
}

/// Returns the values by column, and adds the mistakes to the state.
Json read_answers(const Questionnaire& form, FormState& state) {
    auto values = Json::object();
    for (const auto& field : form.fields) {
        auto value = field.read(state.sent.find_answer(field.name), *state.words);
        if (!value)
            state.mistakes[field.name] = std::move(value.error());
        else if (!value->is_null())
            values.set(field.name, std::move(*value));
    }
    return values;
}

std::int64_t read_steady_ms() {
    return std::chrono::steady_clock::now().time_since_epoch() / std::chrono::milliseconds{1};
}

}  // namespace

api::Response Reception::show(const OfferedForm& offered, const api::Request& request,
                              const engine::View& node) const {
    auto state = begin_page(request);
    const auto& words = *state.words;
    if (offered.find_obstacle(node))
        return answer_form_page(503, write_notice_page(*words.common, words.unavailable, ""));
    state.sent.ticket = receipts_->make_ticket(offered.fingerprint);
    return answer_form_page(200, write_form_page(offered.choose_language(words), state));
}

api::Response Reception::preview(const OfferedForm& offered, const api::Request& request) {
    const auto state = begin_page(request);
    auto answer = offered.choose_language(*state.words).describe();
    answer.set("retention", state.retention);
    answer.set("version", offered.contract->version);
    return api::json_response(answer);
}

void Reception::receive(const std::shared_ptr<const OfferedForm>& offered,
                        const api::Request& request, const engine::View& node,
                        const Respond& respond) {
    auto state = begin_page(request);
    const auto& words = *state.words;
    auto parsed = Submission::parse(request.body);
    if (!parsed)
        return respond(
            answer_form_page(400, write_notice_page(*words.common, words.unreadable, "")));
    state.sent = std::move(*parsed);
    if (!offered) return respond(refuse_without_form(std::move(state)));

    const auto& form = offered->choose_language(words);
    auto ticket = std::exchange(state.sent.ticket, receipts_->make_ticket(offered->fingerprint));
    if (ticket.empty()) ticket = state.sent.ticket;
    const auto digest = base::hex(base::sha256(offered->name.path() + ticket + request.body));
    if (const auto number = receipts_->find_number(digest))
        return respond(present_outcome(form, state, *number));

    const bool is_current =
        follow_columns(*offered, state.sent) && receipts_->is_current(ticket, offered->fingerprint);
    auto values = read_answers(form, state);
    const auto refuse = [&](int status, std::string_view reason) {
        respond(refuse_entry(form, state, status, reason));
    };
    if (inbox_ == nullptr || offered->find_obstacle(node)) return refuse(503, words.unavailable);
    if (!is_current) return refuse(409, words.outdated);
    if (!state.mistakes.empty()) return refuse(422, words.has_mistakes);
    if (values.members()->empty()) return refuse(422, words.empty);
    if (!limits_.take(request.client, read_steady_ms())) return refuse(429, words.too_many);

    const auto answer = [offered, state, respond](const Receipts::Outcome& outcome) {
        respond(present_outcome(offered->choose_language(*state.words), state, outcome));
    };
    if (receipts_->await(digest, answer))
        inbox_->add({offered->form.collection, offered->form.name, offered->contract->version,
                     std::move(values)},
                    std::bind_front(&Receipts::finish, receipts_, digest));
}

}  // namespace published
