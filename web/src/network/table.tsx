// SPDX-License-Identifier: Apache-2.0
import type {ComponentChildren as Children} from "preact";

/** The first cell of a row names it.  The key keeps the focus in a row when others are added. */
type Row = {key: string; cells: Children[]};
type Props = {title: string; columns: string[]; rows: Row[]; empty?: string; children?: Children};

/** A section with a short table.  A phone shows the cells of a row one below the other. */
export const TableSection = ({title, columns, rows, empty, children}: Props) => <section>
  <h2>{title}</h2>
  {rows.length === 0 ? <p class="hint">{empty}</p> : <table class="stack" aria-label={title}>
    <thead><tr>{columns.map((name) => <th scope="col">{name}</th>)}</tr></thead>
    <tbody>{rows.map(({key, cells: [first, ...others]}) => <tr key={key}>
      <th scope="row">{first}</th>
      {others.map((cell, index) => <td data-name={columns[index + 1]}>{cell}</td>)}
    </tr>)}</tbody>
  </table>}
  {children}
</section>;
