// SPDX-License-Identifier: Apache-2.0
// Makes statements from any entries, with the heads that a network would prove for them.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "archive/zip.hpp"
#include "base/assert.hpp"
#include "statements/check.hpp"
#include "statements/workbook_comparison.hpp"

namespace statements {

using Parts = std::map<std::string, std::string>;  // by name

inline std::string pack_parts(const Parts& parts) {
    archive::Memory bytes;
    archive::ZipWriter zip{bytes};
    for (const auto& [name, content] : parts) zip.add_part(name, content);
    zip.finish();
    return bytes.take();
}

struct Draft {
    Subject subject{.collections = {"tools"}, .at = {1'000}, .language = "en"};
    Proven proven{{}, {}, {9}, {2'000}, {10}};
    Parts parts{{kProofPart, "proof"}};

    Draft() {
        for (const auto& name : subject.list_trails()) {
            parts[name_trail_part(name)];
            proven.heads.emplace(name, ledger::TrailHead::start(name));
        }
    }

    void add_line(const std::string& trail, const Line& line, bool shows_body = true) {
        proven.heads.at(trail).add(base::sha256(line.label), line.hash_body());
        parts[name_trail_part(trail)] += line.write(shows_body);
    }

    [[nodiscard]] std::string pack() const {
        auto all = parts;
        all.emplace(kSubjectPart, subject.write());
        return pack_parts(all);
    }

    /// Returns the workbook that its maker would write.
    [[nodiscard]] std::string write_workbook() const {
        const archive::Memory zip{pack()};
        archive::Memory workbook;
        sheets::ZipSink sink{workbook};
        check(Contents::open(zip), proven, {.workbook = &sink});
        return workbook.take();
    }

    void attach_workbook(std::string bytes) {
        subject.workbook = base::sha256(bytes);
        parts[kWorkbookPart] = std::move(bytes);
    }

    /// Rows outside the memory must give the same report.
    [[nodiscard]] Findings verify() const {
        const auto report = [](const Findings& found) {
            return make_report(found, [](const std::string&, base::Json&) {});
        };
        archive::Memory scratch;
        auto findings = verify_within({});
        JOT_ASSERT(report(verify_within({&scratch, 0})) == report(findings));
        return findings;
    }

    [[nodiscard]] Findings verify_within(const RowLimit& limit) const {
        const archive::Memory zip{pack()};
        const auto contents = Contents::open(zip);
        if (!contents.workbook)
            return check(contents, proven, {.reports_rows = true, .row_limit = limit});
        WorkbookComparison workbook{contents};
        return check(contents, proven,
                     {.workbook = &workbook, .reports_rows = true, .row_limit = limit});
    }
};

}  // namespace statements
