// SPDX-License-Identifier: Apache-2.0
#include "published/answers.hpp"

#include <string>
#include <string_view>
#include <utility>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "base/loose_json.hpp"
#include "published/listing.hpp"
#include "published/page.hpp"

namespace published {

namespace {

constexpr const char* kHtmlType = "text/html; charset=utf-8";

api::Response add_protection(api::Response response, const char* referrers = "no-referrer") {
    response.headers.emplace_back("Cache-Control", "no-store");
    response.headers.emplace_back("Content-Security-Policy", content_policy());
    response.headers.emplace_back("Referrer-Policy", referrers);
    return response;
}

/// A person gets a page in the place of the problem document.
api::Response present_problem(api::Response problem, const Selection& selection,
                              std::string_view Words::* notice) {
    if (selection.format == Format::html) {
        const auto& words = choose_words(selection.language);
        auto detail = base::loose::text_or_empty(base::parse_json(problem.body).value(), "detail");
        if (detail == kEnglish.*notice) detail.clear();
        problem.type = kHtmlType;
        problem.body = write_notice_page(words, words.*notice, detail);
    }
    return add_protection(std::move(problem));
}

api::Response present_listing(const Publication& publication, const Listing& listing) {
    const auto format = listing.selection().format;
    if (format == Format::html) return {200, kHtmlType, write_page(listing), {}};
    if (format == Format::csv) {
        const auto file = "attachment; filename=\"" + publication.view.collection + ".csv\"";
        return {
            200, "text/csv; charset=utf-8", listing.write_csv(), {{"Content-Disposition", file}}};
    }
    auto answer = listing.describe();
    if (!format) {
        answer.set("cells", listing.describe_cells());
        answer.set("version", publication.contract->version);
    }
    return api::json_response(answer);
}

}  // namespace

api::Response answer_selection(const Publication& publication, const Extract& extract,
                               const Selection& selection) {
    if (selection.mistake)
        return present_problem(*selection.mistake, selection, &Words::bad_request);
    const auto matches = find_matches(extract, selection, publication.view.sort);
    if (!matches)
        return present_problem(api::bad_request(matches.error()), selection, &Words::bad_request);
    return add_protection(
        present_listing(publication, {publication, extract, selection, *matches}));
}

api::Response answer_not_published(const Selection& selection) {
    return present_problem(api::not_found(std::string{kEnglish.not_found}), selection,
                           &Words::not_found);
}

api::Response answer_unavailable(const Selection& selection) {
    auto problem = api::problem(503, "Service Unavailable", std::string{kEnglish.unavailable});
    problem.headers.emplace_back("Retry-After", "5");
    return present_problem(std::move(problem), selection, &Words::unavailable);
}

/// Under `no-referrer`, a browser would send the form with `Origin: null`, which the node refuses.
api::Response answer_form_page(int status, std::string html) {
    return add_protection({status, kHtmlType, std::move(html), {}}, "same-origin");
}

}  // namespace published
