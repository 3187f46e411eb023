// SPDX-License-Identifier: Apache-2.0
// The words under which a text is found, and those that a search looks for.
//
// A searched word matches the beginning of a word.  If it is unspaced, it matches anywhere in a
// word.  An index knows only beginnings, so it also gets the fragments of unspaced words.
//
// No word or fragment has an ASCII character other than a small letter or a digit.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "text/search_folding.hpp"

namespace text {

/// Appends the folded words in all their spellings, each after a space: `O'Brien` gives `o`,
/// `brien` and `obrien`.
void append_search_words(std::string_view utf8, std::string& words);

/// The spellings of one searched word, each as one or more words.  A text matches if it has all
/// words of one spelling.
using SearchTerm = std::vector<std::vector<std::string>>;
/// A text must match all terms.  They come from the first 8 words.
std::vector<SearchTerm> parse_search(std::string_view utf8);

/// Returns a fragment for each character in the unspaced ones of these words, each after a space.
/// It has this character and the next few, and is not the beginning of a word.
std::string list_fragments(std::string_view words);
/// If a text contains this unspaced word, each result is the beginning of one of its fragments.
std::vector<std::string> cover_with_fragments(std::string_view word);

}  // namespace text
