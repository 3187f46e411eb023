// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string_view>

namespace published {

/// On a narrow screen, each row is a card, and the headers are a line of links that sort.
inline constexpr std::string_view kPageStyle = R"(
:root { color-scheme: light dark; --paper: #f3f3ee; --sheet: #fff; --ink: #172025;
  --muted: #55616a; --line: #e2e5e0; --edge: #7a8482; --accent: #0a6b67; --wrong: #b3261e; }
@media screen and (prefers-color-scheme: dark) {
  :root { --paper: #0e1316; --sheet: #151b1f; --ink: #e6ebed; --muted: #9dabb4; --line: #28323a;
    --edge: #6b7882; --accent: #62cbc4; --wrong: #ffb4ab; }
}
* { box-sizing: border-box; }
body { margin: 0; border-top: 4px solid var(--accent); background: var(--paper);
  color: var(--ink); font: 1rem/1.45 system-ui, sans-serif; }
main { max-width: 72rem; margin: auto; padding: 2rem 1rem; }
h1 { margin: 0; font-size: 1.75rem; line-height: 1.2; overflow-wrap: anywhere; }
p { margin: 0; color: var(--muted); overflow-wrap: anywhere; }
a { display: inline-block; padding: .3rem 0; color: var(--accent); }
p a { margin-left: .5rem; }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
.bar, nav { display: flex; flex-wrap: wrap; gap: .25rem 1.5rem; align-items: center;
  justify-content: space-between; margin: .75rem 0; }
nav { justify-content: center; }
form { display: flex; gap: .5rem; max-width: 32rem; margin-top: 1.25rem; }
input, select, textarea, button { padding: .55rem .9rem; border: 1px solid var(--edge);
  border-radius: .4rem; font: inherit; }
input, select, textarea { flex: 1; min-width: 0; background: var(--sheet); color: inherit; }
button { border-color: var(--accent); background: var(--accent); color: var(--sheet);
  font-weight: 600; cursor: pointer; }
.sheet { overflow-x: auto; border: 1px solid var(--line); border-radius: .5rem;
  background: var(--sheet); }
p.sheet { padding: 2.5rem 1rem; text-align: center; }
table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums; }
th, td { padding: .5rem 1rem; text-align: left; vertical-align: top; }
th a { color: var(--muted); font-size: .875rem; text-decoration: none; }
th a:hover { text-decoration: underline; }
th[aria-sort] a { color: var(--accent); }
td { max-width: 30rem; overflow-wrap: break-word; white-space: pre-line; }
tbody tr { border-top: 1px solid var(--line); break-inside: avoid; }
.number { text-align: right; }
td.number, td.date { white-space: nowrap; }
.entry { display: flex; flex-direction: column; gap: 1.1rem; max-width: 36rem; margin: auto;
  overflow-wrap: anywhere; }
.entry .bar { margin-bottom: 0; }
.entry p { white-space: pre-line; }
.entry p:empty { display: none; }
.entry :is(input, select, textarea) { display: block; width: 100%; min-height: 2.75rem;
  margin-top: .3rem; scroll-margin-top: 6rem; }
.entry fieldset { display: flex; flex-direction: column; gap: 1.1rem; min-width: 0; margin: 0;
  padding: 1rem; border: 1px solid var(--line); border-radius: .5rem; }
.entry legend { padding: 0 .35rem; font-weight: 600; }
.entry .office { margin: 0; color: var(--muted); font-weight: 600; }
.entry .tick { display: flex; gap: .75rem; font-weight: 400; white-space: pre-line; }
.entry .tick input { flex: none; width: 1.5rem; min-height: 1.5rem; height: 1.5rem; margin: 0; }
.entry button { min-height: 2.75rem; }
.entry .sheet { padding: 1rem; }
.entry .sheet a { margin-right: .75rem; }
h2 { margin: 0 0 .25rem; font-size: 1.15rem; }
label { font-weight: 600; }
label span { color: var(--muted); font-weight: 400; }
.mistake { color: var(--wrong); }
[aria-invalid], .sheet[role=alert] { border: 2px solid var(--wrong); }
#result { outline: none; }
.entry :disabled { border-color: var(--line); background: none; color: var(--muted); opacity: 1; }
#number { display: block; margin: .5rem 0; font: 600 1.6rem ui-monospace, monospace; }
@media screen and (max-width: 40rem) {
  main { padding-top: 1rem; }
  table, thead, tbody, tr { display: block; }
  tr { padding: .6rem 1rem; }
  th { display: inline-block; padding: 0 1rem 0 0; }
  th a { text-decoration: underline; }
  td, td.number { display: grid; grid-template-columns: 38% minmax(0, 1fr); gap: .75rem;
    max-width: none; padding: .1rem 0; text-align: left; }
  td::before { content: attr(data-label); color: var(--muted); white-space: normal; }
}
th.picture { color: var(--muted); font-size: .875rem; }
img { display: block; max-width: 10rem; max-height: 10rem; }
.gallery :is(table, thead, tr, td, td a) { display: block; max-width: none; padding: 0; }
.gallery th { display: inline-block; padding: 0 1rem .5rem 0; }
.gallery th.picture, .gallery td::before { display: none; }
.gallery tbody { display: grid; gap: 1rem;
  grid-template-columns: repeat(auto-fill, minmax(min(15rem, 100%), 1fr)); }
.gallery tbody tr { overflow: hidden; padding-bottom: .75rem; border: 1px solid var(--line);
  border-radius: .5rem; background: var(--sheet); }
.gallery td + td { padding: .1rem 1rem; color: var(--muted); text-align: left; }
.gallery td:nth-child(2) { padding-top: .6rem; color: var(--ink); font-weight: 600; }
.gallery img { width: 100%; max-width: none; max-height: none; aspect-ratio: 4 / 3;
  object-fit: contain; background: var(--line); }
@media print {
  body { background: none; }
  [role=search], .bar > :last-child:not(h1), nav a { display: none; }
}
)";

}  // namespace published
