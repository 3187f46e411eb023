// SPDX-License-Identifier: Apache-2.0
// Lets a manager keep the views and forms on that her own version switches off.  The node has their
// previews only once the network has the version.
import type {JSX} from "preact";
import {useEffect} from "preact/hooks";
import {t} from "../../texts";
import "../../texts/en/sharing";
import {labelOfView} from "../../texts/format";
import {showInvisible} from "../../texts/names";
import {Loading} from "../../ui/basics";
import {Loaded} from "../../widgets/loaded";
import type {Compiled} from "../requests";
import {listEndedOffers} from "../switched_off";
import {FormPreview} from "./form_preview";
import {Preview} from "./preview";
import {
  type PublishedView,
  type PublishedViews,
  listOffers,
  readPublished,
  usePublished,
} from "./published";

/** Returns the offers that are on, that the version switches off, and that the user may switch. */
export async function findKeepable(compiled?: Compiled): Promise<PublishedView[]> {
  const names = listEndedOffers(compiled);
  if (names.length === 0) return [];
  const all = await readPublished();
  return listOffers(all).filter(
    ({contract, state, view}) =>
      all.may_switch &&
      state === "on" &&
      contract === compiled?.parsed?.name &&
      names.includes(view),
  );
}

/** `before` is the result of `findKeepable`.  `onDone` is called when none is left. */
type Props = {before: PublishedView[]; onDone: () => void};

function Previews({all, before, onDone}: Props & {all: PublishedViews}): JSX.Element {
  const words = t.publishing;
  const isEarlier = ({path, version}: PublishedView): boolean =>
    before.some((one) => one.path === path && one.version === version);
  const ended = listOffers(all).filter(({path}) => before.some((one) => one.path === path));
  const item = ended.find(({state, obstacle}) => state !== "on" && !obstacle);
  const isDone = !item && !ended.some(isEarlier);
  useEffect(() => void (isDone && onDone()), [isDone]);
  if (!item) return <Loading />;
  const Shown = all.forms.includes(item) ? FormPreview : Preview;
  return (
    <div class="sharing roomy">
      <p>{words.hasEnded(showInvisible(labelOfView(item.view)))}</p>
      <Shown key={item.path} item={item} action={words.keepOn} />
    </div>
  );
}

/** Shows one preview after the other. */
export const KeepOn = (props: Props): JSX.Element => (
  <Loaded query={usePublished()}>{(all) => <Previews all={all} {...props} />}</Loaded>
);
