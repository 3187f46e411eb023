// SPDX-License-Identifier: Apache-2.0
#include "published/page.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "base/percent.hpp"
#include "published/page_style.hpp"

namespace published {

std::string escape_html(std::string_view text) {
    std::string html;
    for (const char c : text) {
        switch (c) {
            case '&': html += "&amp;"; break;
            case '<': html += "&lt;"; break;
            case '>': html += "&gt;"; break;
            case '"': html += "&quot;"; break;
            default: html += c;
        }
    }
    return html;
}

std::string write_document(const Words& words, std::string_view title, std::string_view content) {
    return fmt::format(R"(<!doctype html>
<html lang="{}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{}</title>
<style>{}</style>
<main>{}</main>
</html>
)",
                       words.code, escape_html(title), kPageStyle, content);
}

namespace {

std::string_view write_class(const Listing::Column& column) {
    if (column.has_pictures) return R"( class="picture")";
    if (column.kind == &registers::kIntegerType || column.kind == &registers::kDecimalType)
        return R"( class="number")";
    if (column.kind == &registers::kDateType || column.kind == &registers::kInstantType)
        return R"( class="date")";
    return "";
}

std::string write_content(const Listing::Column& column, const std::string& cell) {
    if (!column.has_pictures || cell.empty()) return escape_html(cell);
    return fmt::format(R"(<a href="{0}"><img src="{0}" alt="{1}" loading="lazy"></a>)",
                       escape_html(cell), escape_html(column.label));
}

class PageWriter {
  public:
    explicit PageWriter(const Listing& listing) : listing_{listing} {}

    [[nodiscard]] std::string write() const {
        return write_document(words_, listing_.title(),
                              write_heading() + write_search() + write_summary() + write_table() +
                                  write_pages());
    }

  private:
    /// Returns what stays when this parameter changes.  Any change leads to the first page.
    [[nodiscard]] api::ListParameters::Pairs list_others(std::string_view changed) const {
        auto others = selection_.parameters;
        std::erase_if(others, [&](const auto& one) {
            return one.first == changed || one.first == "page" || one.first == "format";
        });
        return others;
    }

    [[nodiscard]] std::string link_to(std::string_view name, std::string_view value) const {
        std::string link = "?";
        for (const auto& [other, kept] : list_others(name))
            link +=
                fmt::format("{}={}&amp;", base::percent_encode(other), base::percent_encode(kept));
        return fmt::format("{}{}={}", link, name, base::percent_encode(value));
    }

    [[nodiscard]] std::string write_heading() const {
        return fmt::format(
            R"(<div class="bar"><h1 id="title">{}</h1><a href="{}" lang="{}">{}</a></div>)",
            escape_html(listing_.title()), link_to("lang", words_.other_code), words_.other_code,
            words_.other_language);
    }

    [[nodiscard]] std::string write_search() const {
        std::string hidden;
        for (const auto& [name, value] : list_others("q"))
            hidden += fmt::format(R"(<input type="hidden" name="{}" value="{}">)",
                                  escape_html(name), escape_html(value));
        return fmt::format(R"(<form role="search">{0}<input type="search" name="q" value="{1}" )"
                           R"(maxlength="200" aria-label="{2}"><button>{2}</button></form>)",
                           hidden, escape_html(selection_.search), words_.search);
    }

    [[nodiscard]] std::string write_summary() const {
        const auto total = matches_.rows.size();
        auto count = fmt::format("{} {}", total, total == 1 ? words_.entry : words_.entries);
        if (!selection_.search.empty() || !selection_.filters.empty())
            count += fmt::format(R"( <a href="?lang={}">{}</a>)", words_.code, words_.show_all);
        return fmt::format(R"(<div class="bar"><p>{}</p><p>{}: <a href="{}">CSV</a> )"
                           R"(<a href="{}">JSON</a></p></div>)",
                           count, words_.download, link_to("format", "csv"),
                           link_to("format", "json"));
    }

    [[nodiscard]] std::string write_header(const Listing::Column& column) const {
        if (column.has_pictures)
            return fmt::format(R"(<th scope="col" class="picture">{}</th>)",
                               escape_html(column.label));
        const auto reversed = '-' + column.name;
        const bool ascends = matches_.sort == column.name;
        std::string attributes{write_class(column)};
        auto label = escape_html(column.label);
        if (ascends || matches_.sort == reversed) {
            attributes += ascends ? R"( aria-sort="ascending")" : R"( aria-sort="descending")";
            label +=
                fmt::format(R"(<span aria-hidden="true">&nbsp;{}</span>)", ascends ? "↑" : "↓");
        }
        return fmt::format(R"(<th scope="col"{}><a href="{}" rel="nofollow">{}</a></th>)",
                           attributes, link_to("sort", ascends ? reversed : column.name), label);
    }

    [[nodiscard]] std::string write_table() const {
        const auto rows = matches_.cut_page(selection_);
        if (rows.empty()) return fmt::format(R"(<p class="sheet">{}</p>)", words_.no_entries);
        const auto& columns = listing_.columns();
        // The keyboard can scroll a wide table only if it can reach its frame.
        auto html = fmt::format(R"(<section class="{}" tabindex="0" aria-labelledby="title">)"
                                R"(<table aria-labelledby="title"><thead><tr>)",
                                columns.front().has_pictures ? "gallery" : "sheet");
        for (const auto& column : columns) html += write_header(column);
        html += "</tr></thead><tbody>\n";
        for (const Row* row : rows) {
            const auto cells = listing_.write_cells(*row);
            html += "<tr>";
            for (std::size_t i = 0; i < cells.size(); ++i)
                html +=
                    fmt::format(R"(<td data-label="{}"{}>{}</td>)", escape_html(columns[i].label),
                                write_class(columns[i]), write_content(columns[i], cells[i]));
            html += "</tr>\n";
        }
        return std::move(html) + "</tbody></table></section>";
    }

    [[nodiscard]] std::string write_pages() const {
        const auto page = selection_.page;
        const auto last = matches_.pages;
        if (page == 1 && last == 1) return {};
        const auto link = [&](std::int64_t target, std::string_view text) -> std::string {
            if (target < 1 || target > last) return {};
            return fmt::format(R"(<a href="{}">{}</a>)", link_to("page", std::to_string(target)),
                               text);
        };
        return fmt::format("<nav>{}<p>{} {} {} {}</p>{}</nav>",
                           link(std::min(page - 1, last), words_.previous), words_.page, page,
                           words_.of, last, link(page + 1, words_.next));
    }

    const Listing& listing_;
    const Selection& selection_ = listing_.selection();
    const Matches& matches_ = listing_.matches();
    const Words& words_ = choose_words(selection_.language);
};

}  // namespace

std::string write_page(const Listing& listing) { return PageWriter{listing}.write(); }

std::string write_notice_page(const Words& words, std::string_view notice,
                              std::string_view detail) {
    return write_document(words, notice,
                          fmt::format(R"(<h1>{}</h1><p class="bar" lang="en">{}</p>)",
                                      escape_html(notice), escape_html(detail)));
}

const std::string& content_policy() {
    static const auto kPolicy = [] {
        // Not all browsers accept base64url here.
        auto hash = base::base64url(base::view(base::sha256(kPageStyle)));
        std::ranges::replace(hash, '-', '+');
        std::ranges::replace(hash, '_', '/');
        return "default-src 'none'; style-src 'sha256-" + hash +
               "='; img-src 'self'; form-action 'self'; base-uri 'none'";
    }();
    return kPolicy;
}

}  // namespace published
