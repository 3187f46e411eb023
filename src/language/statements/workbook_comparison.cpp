// SPDX-License-Identifier: Apache-2.0
#include "statements/workbook_comparison.hpp"

#include <algorithm>

#include "statements/refusal.hpp"

namespace statements {

namespace {

[[noreturn]] void refuse_other_parts() {
    throw Refusal{"the workbook has other sheets or parts than the trails give. It has been "
                  "changed, or saved by a spreadsheet program."};
}

/// Returns the value of the attribute in the last such tag, if that is complete.
std::string_view find_last_reference(std::string_view xml, std::string_view tag) {
    const auto start = xml.rfind(tag);
    if (start == std::string_view::npos) return {};
    xml.remove_prefix(start + tag.size());
    return xml.contains('"') ? xml.substr(0, xml.find('"')) : std::string_view{};
}

}  // namespace

WorkbookComparison::WorkbookComparison(const Contents& contents)
    : zip_{contents.zip, contents.workbook.value()} {
    if (contents.hash_part(*contents.workbook) != contents.subject.workbook)
        throw Refusal{
            "the workbook does not have the hash in statement.json. It has been changed."};
    try {
        parts_ = archive::read_directory(zip_);
    } catch (const archive::Error&) {
        refuse_other_parts();
    }
}

void WorkbookComparison::begin_part(const std::string& name, const std::string& sheet) {
    if (begun_ == parts_.size() || parts_[begun_].name != name) refuse_other_parts();
    reader_.emplace(zip_, parts_[begun_++]);
    place_ = sheet.empty() ? "the part " + name : "the sheet \"" + sheet + '"';
}

void WorkbookComparison::write(std::string_view xml) {
    for (std::size_t done = 0; done < xml.size();) {
        if (used_ == piece_.size()) {
            piece_ = reader_->read();
            used_ = 0;
        }
        const auto found = std::string_view{piece_}.substr(used_, xml.size() - done);
        const auto expected = xml.substr(done, found.size());
        if (found.empty() || found != expected) {
            const auto equal = std::ranges::mismatch(found, expected).in1 - found.begin();
            refuse(xml.substr(0, done + static_cast<std::size_t>(equal)));
        }
        used_ += found.size();
        done += found.size();
    }
}

void WorkbookComparison::end_part() {
    if (used_ != piece_.size() || !reader_->read().empty()) refuse({});
}

void WorkbookComparison::finish() {
    if (begun_ != parts_.size()) refuse_other_parts();
}

void WorkbookComparison::refuse(std::string_view matched) const {
    const auto cell = find_last_reference(matched, "<c r=\"");
    const auto row = find_last_reference(matched, "<row r=\"");
    const auto where = !cell.empty()  ? "cell " + std::string{cell} + " of "
                       : !row.empty() ? "row " + std::string{row} + " of "
                                      : "";
    throw Refusal{"the workbook differs from the trails in " + where + place_ + '.'};
}

}  // namespace statements
