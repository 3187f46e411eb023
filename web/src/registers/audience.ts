// SPDX-License-Identifier: Apache-2.0
// Who can read the values that are not private.
import {organisations, welcome} from "../state/network";
import {listDescriptions} from "../state/descriptions";
import {t} from "../texts";
import "../texts/en/forms";

/** People such as students sign in to read their own records, and are no colleagues. */
const hasOwnReaders = (): boolean =>
  listDescriptions().some(({rights}) =>
    rights?.read.some(({where}) => where.some(({variable}) => variable === "caller")),
  );

function nameReaders(): string {
  const {readers} = t.forms;
  if (!welcome.value?.closed) return readers.anyone;
  if (organisations.value.size > 1) return readers.organisations;
  return hasOwnReaders() ? readers.signedIn : readers.colleagues;
}

/** The sentence for each place at which the user decides that a value is not private. */
export const describePermanence = (): string => t.forms.permanent(nameReaders());
