// SPDX-License-Identifier: Apache-2.0
// A sheet with its own row numbers and letters.  It shows what becomes of each row, and the user
// changes that with one click or key.
import {type Signal, useComputed, useSignal} from "@preact/signals";
import type {
  SheetPicture,
  SheetPictureMark,
  SheetPictureRow,
  SheetPictureTable,
} from "jotchain/api";
import {Fragment, type JSX, type TargetedKeyboardEvent} from "preact";
import {t} from "../../texts";
import "../../texts/en/import";
import {formatNumber} from "../../texts/format";
import {describeRemark} from "../remarks";
import {
  type ColumnChoice,
  ROW_CHOICES,
  type RowChoice,
  type Spot,
  hasColumn,
  nameSheetColumn,
} from "./model";

type Props = {
  picture: SheetPicture;
  label: string;
  isBusy: boolean;
  isTaken?: (table: SheetPictureTable) => boolean;
  listChoices: (spot: Spot) => RowChoice[];
  onChoose: (choice: RowChoice, spot: Spot) => void;
  onUnfold: (above: number) => void;
  findColumnChoice?: (column: number) => ColumnChoice | undefined;
  onChooseColumn?: (column: number) => void;
};
type Place = {row: number; table?: number};
/** `pointed` has the buttons of the choices, and `focused` the only stop for the Tab key. */
type Shared = Props & {
  isTaken: NonNullable<Props["isTaken"]>;
  columns: number[];
  pointed: Signal<Place | undefined>;
  focused: Signal<Place>;
};
type RowProps = Shared & {row: SheetPictureRow};

const listSpots = (row: SheetPictureRow): Spot[] =>
  row.marks.length > 0 ? row.marks.map((mark) => ({row, mark})) : [{row}];
const placeOf = ({row, mark}: Spot): Place => ({row: row.row, table: mark?.table});

/** A change can give the row to another table. */
function findSpot(row: SheetPictureRow, place?: Place): Spot | undefined {
  const spots = place?.row === row.row ? listSpots(row) : [];
  return spots.find(({mark}) => mark?.table === place!.table) ?? spots.at(0);
}

const findRole = ({picture, isTaken}: Shared, {mark}: Spot): SheetPictureMark["role"] =>
  mark && isTaken(picture.tables[mark.table]) ? mark.role : "left_out";

function Cells(props: RowProps): JSX.Element {
  const {picture, isTaken, columns, row, pointed} = props;
  const frames = picture.tables.filter(
    (one) => isTaken(one) && row.row >= one.first_row && row.row <= one.last_row,
  );
  function draw(column: number): JSX.Element {
    const frame = frames.find((one) => hasColumn(one, column));
    const mark = row.marks.find(({table}) => hasColumn(picture.tables[table], column));
    const edges = frame && [
      row.row === frame.first_row && "top",
      row.row === frame.last_row && "bottom",
      column === frame.first_column && "left",
      column === frame.last_column && "right",
    ];
    return (
      <td
        data-role={findRole(props, {row, mark})}
        data-edges={edges?.filter(Boolean).join(" ")}
        onMouseEnter={() => mark && (pointed.value = placeOf({row, mark}))}
      >
        <bdi>{row.cells[column]}</bdi>
      </td>
    );
  }
  return <>{columns.map(draw)}</>;
}

function RowHeading(props: RowProps): JSX.Element {
  const {row, pointed, focused} = props;
  const words = t.import.picture;
  const own = useComputed(() => (focused.value.row === row.row ? focused.value : undefined)).value;
  function draw(spot: Spot, index: number): JSX.Element {
    const role = findRole(props, spot);
    const doubt = spot.mark?.doubt && describeRemark(spot.mark.doubt);
    const isDoubtful = !!doubt && role === "record";
    const table = row.marks.length > 1 && props.picture.tables[spot.mark!.table];
    const place = table ? `${nameSheetColumn(table.first_column)}: ` : "";
    const state = place + (isDoubtful ? words.doubtful : words.roles[role]);
    return (
      <button
        key={index}
        type="button"
        class="row-state"
        data-doubtful={isDoubtful}
        title={doubt}
        aria-label={`${t.import.row} ${row.row}: ${state}`}
        tabIndex={own && findSpot(row, own)!.mark === spot.mark ? 0 : -1}
        onFocus={() => (pointed.value = focused.value = placeOf(spot))}
        onClick={() => (pointed.value = placeOf(spot))}
      >
        {index === 0 && <b>{row.row}</b>} {(role !== "record" || isDoubtful) && state}
      </button>
    );
  }
  return <th scope="row">{listSpots(row).map(draw)}</th>;
}

function Choices(props: RowProps): JSX.Element {
  const {row, pointed, listChoices, onChoose} = props;
  const own = useComputed(() => (pointed.value?.row === row.row ? pointed.value : undefined)).value;
  const spot = findSpot(row, own);
  function choose(choice: RowChoice, button: HTMLElement): void {
    button.closest("tr")!.querySelector("button")!.focus(); // This button may disappear.
    onChoose(choice, spot!);
  }
  return (
    <td class="row-choices">
      {spot && (
        <div>
          {listChoices(spot).map((choice) => (
            <button
              key={choice}
              type="button"
              aria-keyshortcuts={String(ROW_CHOICES.indexOf(choice) + 1)}
              onClick={({currentTarget}) => choose(choice, currentTarget)}
            >
              <kbd aria-hidden="true">{ROW_CHOICES.indexOf(choice) + 1}</kbd>
              {t.import.picture.choices[choice]}
            </button>
          ))}
        </div>
      )}
    </td>
  );
}

/** Draws the empty or folded rows between a row and the one above it. */
function Between(props: RowProps & {above: number}): JSX.Element | null {
  const {row, above, columns, onUnfold} = props;
  if (above + 1 === row.row) return null;
  return (
    <tr class="rows-between" aria-hidden={row.folded === 0}>
      <td colSpan={columns.length + 2}>
        {row.folded > 0 && (
          <button type="button" onClick={() => onUnfold(above)}>
            {t.import.picture.folded(formatNumber(row.folded))}
          </button>
        )}
      </td>
    </tr>
  );
}

function Letter(props: Shared & {column: number}): JSX.Element {
  const {column, findColumnChoice, onChooseColumn} = props;
  const [letter, choice] = [nameSheetColumn(column), findColumnChoice?.(column)];
  return (
    <th scope="col">
      {choice ? (
        <button type="button" class="letter" tabIndex={-1} onClick={() => onChooseColumn!(column)}>
          {letter} <span>{t.import.picture.columnChoices[choice]}</span>
        </button>
      ) : (
        letter
      )}
    </th>
  );
}

/** Left and right lead to the letters, and down leads back to the rows. */
function findLetterMove({
  key,
  target,
  currentTarget,
}: TargetedKeyboardEvent<HTMLElement>): HTMLElement | null | undefined {
  const letters = [...currentTarget.querySelectorAll<HTMLElement>(".letter")];
  const at = letters.indexOf(target as HTMLElement);
  if (key === "ArrowDown" && at >= 0)
    return currentTarget.querySelector<HTMLElement>("[tabindex='0']");
  return key === "ArrowRight" ? letters[at + 1] : key === "ArrowLeft" ? letters[at - 1] : undefined;
}

function handleKey(event: TargetedKeyboardEvent<HTMLElement>, shared: Shared): void {
  if (event.ctrlKey || event.altKey || event.metaKey) return;
  const letter = findLetterMove(event);
  if (letter) {
    event.preventDefault();
    return letter.focus();
  }
  const row = (event.target as HTMLElement).closest("tr")!;
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>(".row-state")];
  const from = row.querySelector<HTMLElement>(".row-state[tabindex='0']");
  if (!from) return;
  const at = buttons.indexOf(from);
  const moves: Record<string, number> = {ArrowUp: at - 1, ArrowDown: at + 1, Home: 0};
  const next = buttons[event.key === "End" ? buttons.length - 1 : moves[event.key]];
  const place = shared.focused.value;
  const spot = shared.picture.rows.flatMap((one) => findSpot(one, place) ?? [])[0];
  const choice = ROW_CHOICES[Number(event.key) - 1];
  // The node may not have answered her last key yet.
  const isRepeated = choice === spot.mark?.role && choice !== "header";
  if (next) next.focus();
  else if (isRepeated || shared.listChoices(spot).includes(choice)) shared.onChoose(choice, spot);
  else return;
  event.preventDefault();
}

export function Picture(props: Props): JSX.Element {
  const {picture, label, isBusy} = props;
  const {rows} = picture;
  const pointed = useSignal<Place | undefined>(undefined);
  const focused = useSignal<Place>({row: rows[0].row});
  if (!rows.some(({row}) => row === focused.peek().row)) focused.value = {row: rows[0].row};
  const width = Math.max(...rows.map(({cells}) => cells.length));
  const columns = Array.from({length: width}, (_, index) => index);
  const shared = {...props, isTaken: props.isTaken ?? (() => true), columns, pointed, focused};
  return (
    <div class="sheet-picture" aria-busy={isBusy}>
      <table
        aria-label={label}
        onKeyDown={(event) => handleKey(event, shared)}
        onFocusOut={({currentTarget, relatedTarget}) =>
          currentTarget.matches(":hover") ||
          currentTarget.contains(relatedTarget as Node) ||
          (pointed.value = undefined)
        }
        onMouseLeave={({currentTarget}) =>
          (pointed.value = currentTarget.matches(":focus-within") ? focused.value : undefined)
        }
      >
        <thead>
          <tr>
            <td />
            {columns.map((column) => (
              <Letter {...shared} column={column} />
            ))}
            <td />
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <Fragment key={row.row}>
              <Between {...shared} row={row} above={rows[index - 1]?.row ?? 0} />
              <tr
                data-row={row.row}
                onMouseOver={() =>
                  pointed.peek()?.row === row.row || (pointed.value = {row: row.row})
                }
              >
                <RowHeading {...shared} row={row} />
                <Cells {...shared} row={row} />
                <Choices {...shared} row={row} />
              </tr>
            </Fragment>
          ))}
        </tbody>
      </table>
    </div>
  );
}
