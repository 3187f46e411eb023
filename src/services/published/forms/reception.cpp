// SPDX-License-Identifier: Apache-2.0
#include "published/forms/reception.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <map>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/access/same_origin.hpp"
#include "api/json_response.hpp"
#include "api/rights/read_rights.hpp"
#include "base/hash.hpp"
#include "ledger/organisations/organisation.hpp"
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

std::string name_own_office(const engine::View& node) {
    const auto own = api::find_node_wallet(node);
    const auto found = own && own->staff
                           ? ledger::find_organisation(node.tip->state, own->organisation())
                           : std::nullopt;
    return found ? found->name : "";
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
    state.file_names.clear();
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
        case inbox::Refusal::no_space_for_files:
            return refuse_entry(form, state, 503, words.too_many_files);
    }
    std::unreachable();
}

/// Gives the fields the present names of their columns.  Returns false if the form lacks one.
template <class Value>
bool follow_columns(const OfferedForm& offered, std::map<std::string, Value>& fields) {
    bool are_asked = true;
    for (auto& [name, value] : std::exchange(fields, {})) {
        const auto column = offered.contract->find_present_path(offered.form.collection, name);
        if (!std::ranges::contains(offered.form.columns, column) ||
            !fields.emplace(column, std::move(value)).second)
            are_asked = false;
    }
    return are_asked;
}

struct Answers {
    Json values = Json::object();            // by column
    std::vector<std::string> contents = {};  // of the files
};

void read_sent_file(const Field& field, FormState& state, Answers& answers) {
    const auto sent = state.sent.files.extract(field.name);
    auto file = field.read_file(sent ? &sent.mapped() : nullptr, *state.words);
    if (sent) state.file_names[field.name] = file && *file ? (*file)->name : "";
    if (!file) {
        state.mistakes[field.name] = std::move(file.error());
    } else if (auto& checked = *file) {
        checked->index = std::ssize(answers.contents);
        answers.values.set(field.name, checked->to_json());
        answers.contents.emplace_back(sent.mapped().content);
    }
}

/// Adds the mistakes to the state, and takes out its files, which are parts of the request.
Answers read_answers(const Questionnaire& form, FormState& state) {
    Answers answers;
    for (const auto& field : form.fields) {
        if (field.control == Control::file) {
            read_sent_file(field, state, answers);
            continue;
        }
        auto value = field.read(state.sent.find_answer(field.name), *state.words);
        if (!value)
            state.mistakes[field.name] = std::move(value.error());
        else if (!value->is_null())
            answers.values.set(field.name, std::move(*value));
    }
    state.sent.files.clear();
    if (!form.declaration.empty() && !state.sent.has_declared)
        state.mistakes[std::string{kDeclarationField}] = state.words->not_declared;
    return answers;
}

/// A browser divides the same files differently each time, so the body itself would not do.
std::string digest_answers(const OfferedForm& offered, const std::string& ticket,
                           const Submission& sent) {
    auto text = offered.name.path() + ticket;
    for (const auto& [name, answer] : sent.answers)
        text += base::hex(base::sha256(name)) + base::hex(base::sha256(answer));
    for (const auto& [name, file] : sent.files)
        text += base::hex(base::sha256(name)) + base::hex(base::sha256(file.content));
    return base::hex(base::sha256(text));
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
    state.office = name_own_office(node);
    return answer_form_page(200, write_form_page(offered.choose_language(words), state));
}

api::Response Reception::preview(const OfferedForm& offered, const api::Request& request,
                                 const engine::View& node) {
    const auto state = begin_page(request);
    auto answer = offered.choose_language(*state.words).describe();
    if (offered.form.office.empty()) answer.set("office", name_own_office(node));
    answer.set("retention", state.retention);
    answer.set("version", offered.contract->version);
    return api::json_response(answer);
}

std::expected<std::shared_ptr<void>, api::Response> Reception::admit_upload(
    const std::shared_ptr<const OfferedForm>& offered, const api::Request& request,
    std::uint64_t bytes) {
    const auto& words = *begin_page(request).words;
    const auto refuse = [&](int status, std::string_view reason) {
        return std::unexpected{
            answer_form_page(status, write_notice_page(*words.common, reason, ""))};
    };
    if (!api::has_content_type(request, api::kFormWithFilesType))
        return std::unexpected{api::problem(413, "Payload Too Large",
                                            "The body of this request has at most 128 KiB.")};
    if (!offered || !offered->english.takes_files()) return refuse(404, words.absent);
    if (bytes > api::kFormBodyBytesMax) return refuse(413, words.large_files);
    auto slot = uploads_->take(request.client, bytes);
    if (!slot) return refuse(503, words.busy_with_files);
    return slot;
}

void Reception::receive(const std::shared_ptr<const OfferedForm>& offered,
                        const api::Request& request, const engine::View& node,
                        const Respond& respond) {
    auto state = begin_page(request);
    const auto& words = *state.words;
    auto parsed = api::has_content_type(request, api::kFormWithFilesType)
                      ? Submission::parse_parts(request.body, request.content_type)
                      : Submission::parse(request.body);
    if (!parsed)
        return respond(
            answer_form_page(400, write_notice_page(*words.common, words.unreadable, "")));
    state.sent = std::move(*parsed);
    if (!offered) return respond(refuse_without_form(std::move(state)));

    const auto& form = offered->choose_language(words);
    auto ticket = std::exchange(state.sent.ticket, receipts_->make_ticket(offered->fingerprint));
    if (ticket.empty()) ticket = state.sent.ticket;
    const auto digest = digest_answers(*offered, ticket, state.sent);
    const bool are_answers_asked = follow_columns(*offered, state.sent.answers);
    const bool is_current = follow_columns(*offered, state.sent.files) && are_answers_asked &&
                            receipts_->is_current(ticket, offered->fingerprint);
    auto [values, contents] = read_answers(form, state);
    state.office = name_own_office(node);
    if (const auto number = receipts_->find_number(digest)) {
        state.mistakes.clear();
        return respond(present_outcome(form, state, *number));
    }

    const auto refuse = [&](int status, std::string_view reason) {
        respond(refuse_entry(form, state, status, reason));
    };
    if (inbox_ == nullptr || offered->find_obstacle(node)) return refuse(503, words.unavailable);
    if (!is_current) return refuse(409, words.outdated);
    if (!state.mistakes.empty()) return refuse(422, words.has_mistakes);
    if (values.members()->empty()) return refuse(422, words.empty);
    inbox::NewEntry entry{offered->form.collection,          offered->form.name,
                          offered->contract->version,        std::move(values),
                          offered->find_linked_collection(), form.declaration};
    if (!limits_.take(request.client, read_steady_ms())) return refuse(429, words.too_many);
    if (!limits_.take_files(request.client, inbox::weigh_files(entry), read_steady_ms()))
        return refuse(429, words.too_many_files);

    const auto answer = [offered, state, respond](const Receipts::Outcome& outcome) {
        respond(present_outcome(offered->choose_language(*state.words), state, outcome));
    };
    if (receipts_->await(digest, answer))
        inbox_->add(std::move(entry), std::bind_front(&Receipts::finish, receipts_, digest),
                    std::move(contents));
}

}  // namespace published
