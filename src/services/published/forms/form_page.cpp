// SPDX-License-Identifier: Apache-2.0
#include "published/forms/form_page.hpp"

#include <vector>

#include <fmt/format.h>

#include "base/json.hpp"
#include "lang/rights/forms.hpp"
#include "published/page.hpp"
#include "text/normal_form.hpp"

namespace published {

namespace {

/// A browser would empty a field for dates that has a wrong one.  Its field for numbers would
/// follow the language of the device, and the numeric keyboard of a phone can lack the minus sign.
std::string write_input_type(const Field& field, const std::string& answer) {
    const bool has_sign = registers::read_limits(field.schema.document()).first < 0;
    if (field.control == Control::date && (answer.empty() || contract::parse_date(answer)))
        return R"( type="date" min="1000-01-01" max="9999-12-31")";
    if (field.control == Control::time &&
        (answer.empty() || contract::parse_instant(answer + ":00Z")))
        return R"( type="datetime-local" min="1000-01-01T00:00")";
    if (field.control == Control::integer && !has_sign) return R"( inputmode="numeric")";
    if (field.control == Control::decimal && !has_sign) return R"( inputmode="decimal")";
    if (field.type.pattern != nullptr)
        return fmt::format(R"( inputmode="{0}" autocomplete="{0}")", field.type.pattern->name);
    return R"( dir="auto")";
}

/// No control has `maxlength`, with which a browser would cut a pasted text without a word.
std::string write_control(const Field& field, const std::string& answer,
                          const std::string& attributes) {
    if (field.control == Control::lines)
        return fmt::format(R"(<textarea {} dir="auto" rows="4">{}</textarea>)", attributes,
                           escape_html(answer));
    if (field.control != Control::choice)
        return fmt::format(R"(<input {}{} value="{}">)", attributes,
                           write_input_type(field, answer), escape_html(answer));
    std::string options = R"(<option value="">–</option>)";
    for (const auto& [value, label] : field.choices)
        options += fmt::format(R"(<option value="{}"{}>{}</option>)", escape_html(value),
                               value == answer ? " selected" : "", escape_html(label));
    return fmt::format("<select {}>{}</select>", attributes, options);
}

/// A receipt has the name of the file in its place.
std::string write_file_control(const Field& field, const FormState& state,
                               const std::string& attributes, bool is_received) {
    if (!is_received)
        return fmt::format(R"(<input {} type="file" accept="{}">)", attributes,
                           fmt::join(lang::kFormFileTypes, ","));
    const auto chosen = state.file_names.find(field.name);
    return write_control(field, chosen == state.file_names.end() ? "" : chosen->second, attributes);
}

/// Returns the message, and adds what points to it.
std::string write_mistake(const std::string& field, const FormState& state,
                          std::string& attributes) {
    if (!state.mistakes.contains(field)) return {};
    const auto name = escape_html(field);
    attributes += fmt::format(R"( aria-invalid="true" aria-describedby="mistake-{}")", name);
    return fmt::format(R"(<p class="mistake" id="mistake-{}">{}</p>)", name,
                       escape_html(state.mistakes.at(field)));
}

std::string write_declaration(const Questionnaire& form, const FormState& state, bool is_received) {
    if (form.declaration.empty()) return {};
    auto attributes = fmt::format(
        R"(id="field-{0}" name="{0}" value="{1}" aria-required="true"{2}{3})", kDeclarationField,
        kTicked, state.sent.has_declared ? " checked" : "", is_received ? " disabled" : "");
    const auto mistake = write_mistake(std::string{kDeclarationField}, state, attributes);
    return fmt::format(R"(<div>{}<label class="tick" dir="auto"><input type="checkbox" {}>{})"
                       "</label></div>\n",
                       mistake, attributes, escape_html(form.declaration));
}

std::string write_field(const Field& field, const FormState& state, bool is_received) {
    const auto name = escape_html(field.name);
    auto label = escape_html(field.label);
    auto attributes = fmt::format(R"(id="field-{0}" name="{0}")", name);
    if (is_received) attributes += " disabled";
    std::vector<std::string> hints;
    if (field.control == Control::time) hints.push_back(escape_html(field.zone_name));
    if (field.control == Control::file) hints.push_back(field.describe_file_limits());
    if (field.is_required)
        attributes += R"( aria-required="true")";
    else
        hints.emplace_back(state.words->optional);
    if (!hints.empty()) label += fmt::format(" <span>({})</span>", fmt::join(hints, ", "));
    const auto mistake = write_mistake(field.name, state, attributes);
    return fmt::format("<div><label for=\"field-{}\">{}</label>{}{}</div>\n", name, label, mistake,
                       field.control == Control::file
                           ? write_file_control(field, state, attributes, is_received)
                           : write_control(field, state.sent.find_answer(field.name), attributes));
}

std::string write_refusal(const Questionnaire& form, const FormState& state) {
    if (state.refusal.empty()) return {};
    std::string links;
    for (const auto& field : form.fields)
        if (state.mistakes.contains(field.name))
            links += fmt::format(R"(<a href="#field-{}">{}</a> )", escape_html(field.name),
                                 escape_html(field.label));
    if (state.mistakes.contains(std::string{kDeclarationField}))
        links += fmt::format(R"(<a href="#field-{}">{}</a>)", kDeclarationField,
                             state.words->declaration);
    if (!state.file_names.empty())
        links += fmt::format("<p>{}</p>", state.words->choose_files_again);
    return fmt::format(
        R"(<div class="sheet" id="result" role="alert" tabindex="-1"><h2>{}</h2><p>{}</p>{}</div>)",
        state.words->not_sent, state.refusal, links);
}

/// The link to the other language would lose the answers, so only an empty form has it.
std::string write_form_heading(const Questionnaire& form, const FormState& state) {
    if (form.title.empty()) return {};
    const auto& words = *state.words->common;
    const auto link = fmt::format(R"(<a href="?lang={0}" lang="{0}">{1}</a>)", words.other_code,
                                  words.other_language);
    return fmt::format(R"(<div class="bar"><h1 dir="auto">{}</h1>{}</div>)",
                       escape_html(form.title), state.sent.answers.empty() ? link : "");
}

/// A receipt and a refusal both follow this, and so appear where the sender has pressed the button.
/// A page in a frame cannot scroll the site around it, so its top may be far above the screen.
std::string write_questions(const Questionnaire& form, const FormState& state, bool is_received) {
    const auto& office = form.office.empty() ? state.office : form.office;
    auto html = office.empty()
                    ? ""
                    : fmt::format(R"(<p class="office" dir="auto">{}</p>)", escape_html(office));
    html += fmt::format(R"({}<p dir="auto">{}</p>)", write_form_heading(form, state),
                        escape_html(form.introduction));
    std::string group;
    for (const auto& field : form.fields) {
        if (field.group != group && !group.empty()) html += "</fieldset>";
        if (field.group != group && !field.group.empty())
            html += fmt::format(R"(<fieldset><legend dir="auto">{}</legend>)",
                                escape_html(field.group));
        group = field.group;
        html += write_field(field, state, is_received);
    }
    if (!group.empty()) html += "</fieldset>";
    return html + write_declaration(form, state, is_received);
}

}  // namespace

std::string write_form_page(const Questionnaire& form, const FormState& state) {
    const auto& words = *state.words;
    auto html = fmt::format(R"(<form class="entry" method="post" action="?lang={}#result"{}>{}{})",
                            words.common->code,
                            form.takes_files() ? R"( enctype="multipart/form-data")" : "",
                            write_questions(form, state, false), write_refusal(form, state));
    html += fmt::format(
        R"(<input type="hidden" name="{}" value="{}"><p>{}</p><button>{}</button></form>)",
        kTicketField, escape_html(state.sent.ticket), state.retention, words.send);
    if (!base::is_utf8(html)) html = text::to_nfc(html);  // this replaces the wrong bytes
    return write_document(*words.common, state.refusal.empty() ? form.title : words.not_sent, html);
}

std::string write_receipt_page(const Questionnaire& form, const FormState& state,
                               std::string_view number) {
    const auto& words = *state.words;
    return write_document(
        *words.common, words.received,
        fmt::format(R"(<div class="entry">{}<div class="sheet" id="result" role="status" )"
                    R"(tabindex="-1"><h2>{}</h2><strong id="number">{}</strong><p>{}</p></div>)"
                    R"(<p>{}</p></div>)",
                    write_questions(form, state, true), words.received, escape_html(number),
                    words.keep_number, state.retention));
}

}  // namespace published
