// SPDX-License-Identifier: Apache-2.0
#include "design/source_text.hpp"

#include <algorithm>
#include <utility>

namespace design {

SourceText::SourceText(std::string source) : source_{std::move(source)} {
    std::vector<lang::Diagnostic> ignored;
    tokens_ = lang::lex(source_, ignored);
    for (std::size_t at = 0; at < source_.size(); ++at)
        if (source_[at] == '\n') lines_.push_back(at + 1);
    std::vector<std::size_t> open;
    for (std::size_t index = 0; index < tokens_.size(); ++index) {
        partners_.push_back(index);
        if (is(index, "(") || is(index, "[") || is(index, "{")) open.push_back(index);
        if (open.empty() || !(is(index, ")") || is(index, "]") || is(index, "}"))) continue;
        std::swap(partners_[index], partners_[open.back()]);
        open.pop_back();
    }
}

const lang::Token& SourceText::at(std::size_t index) const {
    return tokens_[std::min(index, tokens_.size() - 1)];
}

bool SourceText::is(std::size_t index, std::string_view word) const {
    return at(index).kind != lang::Token::Kind::text && at(index).text == word;
}

std::size_t SourceText::find(TokenRange range, std::string_view word) const {
    for (auto index = range.first; index <= range.last;
         index = std::max(index, partners_[index]) + 1)
        if (is(index, word)) return index;
    return 0;
}

std::vector<TokenRange> SourceText::list_declarations() const {
    std::vector<TokenRange> declarations;
    for (std::size_t first = 0, index = 0; index + 1 < tokens_.size(); ++index) {
        index = std::max(index, partners_[index]);
        if (!is(index, ";") && (!is(index, "}") || is(index + 1, ";") || is(index + 1, "{")))
            continue;
        declarations.push_back({first, index});
        first = index + 1;
    }
    return declarations;
}

std::vector<TokenRange> SourceText::list_items(TokenRange declaration) const {
    std::vector<TokenRange> items;
    for (auto first = partners_[declaration.last] + 1; first < declaration.last;) {
        const auto last = find({first, declaration.last}, ";");
        if (last == 0) break;
        items.push_back({first, last});
        first = last + 1;
    }
    return items;
}

std::size_t SourceText::begin_of_line(int line) const {
    const auto index = static_cast<std::size_t>(line - 1);
    return index < lines_.size() ? lines_[index] : source_.size();
}

std::size_t SourceText::begin_of(std::size_t index) const {
    const auto [line, column] = at(index).position;
    return begin_of_line(line) + static_cast<std::size_t>(column - 1);
}

bool SourceText::has_own_lines(TokenRange item) const {
    return at(item.first - 1).position.line < at(item.first).position.line &&
           at(item.last).position.line < at(item.last + 1).position.line;
}

std::string SourceText::spell(TokenRange range) const {
    const auto begin = begin_of(range.first);
    return source_.substr(begin, begin_of(range.last) + at(range.last).size - begin);
}

void SourceText::replace(TokenRange range, std::string text) {
    splices_.push_back(
        {begin_of(range.first), begin_of(range.last) + at(range.last).size, std::move(text)});
}

void SourceText::remove_with_space(TokenRange range) {
    const auto end_of = [this](std::size_t index) { return begin_of(index) + at(index).size; };
    splices_.push_back({end_of(range.first - 1), end_of(range.last), ""});
}

void SourceText::insert_before(std::size_t index, std::string text) {
    splices_.push_back({begin_of(index), begin_of(index), std::move(text)});
}

void SourceText::add_after(TokenRange item, const std::string& statement) {
    if (!has_own_lines(item)) {
        splices_.push_back({begin_of(item.last) + 1, begin_of(item.last) + 1, ' ' + statement});
        return;
    }
    const auto line = begin_of_line(at(item.first).position.line);
    const auto next = begin_of_line(at(item.last).position.line + 1);
    const char* end = source_[next - 2] == '\r' ? "\r\n" : "\n";
    splices_.push_back(
        {next, next, source_.substr(line, begin_of(item.first) - line) + statement + end});
}

void SourceText::remove(TokenRange item) {
    if (!has_own_lines(item)) {
        const auto end = source_.find_first_not_of(' ', begin_of(item.last) + 1);
        splices_.push_back({begin_of(item.first), end, {}});
        return;
    }
    auto line = at(item.first).position.line;
    while (line - 1 > at(item.first - 1).position.line &&
           lang::line_of(source_, line - 1).contains("//"))
        --line;
    splices_.push_back({begin_of_line(line), begin_of_line(at(item.last).position.line + 1), {}});
}

std::string SourceText::finish() {
    std::ranges::stable_sort(splices_, {},
                             [](const Splice& one) { return std::pair{one.begin, one.end}; });
    std::string result;
    std::size_t copied = 0;
    for (const auto& [begin, end, text] : splices_) {
        if (begin < copied) continue;  // it is inside a removed statement
        result.append(source_, copied, begin - copied).append(text);
        copied = end;
    }
    return result.append(source_, copied);
}

}  // namespace design
