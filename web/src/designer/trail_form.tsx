// SPDX-License-Identifier: Apache-2.0
// What a new register offers to an inspector: its history, reasons and a sign-off.
import type {ComponentChildren as Children, JSX} from "preact";
import {t} from "../texts";
import {TextField, Tick} from "./controls";
import type {Choices, SignChoices} from "./requests";

const YEARS = [1, 2, 3, 5, 6, 7, 10, 15, 20, 25, 30, 50, 100];

const Details = ({children}: {children: Children}): JSX.Element => (
  <div class="details">{children}</div>
);

export const startSignOff = (): SignChoices => ({
  meaning: t.designer.trail.firstMeaning,
  role: "reviewer",
  not_author: true,
  locks: false,
});

export function SignFields({
  sign,
  onChange,
}: {
  sign: SignChoices;
  onChange: (sign: SignChoices) => void;
}): JSX.Element {
  const {trail} = t.designer;
  return (
    <>
      <div class="row">
        <TextField
          label={trail.meaning}
          value={sign.meaning}
          onChange={(meaning) => onChange({...sign, meaning})}
        />
        <TextField
          label={trail.signRole}
          value={sign.role}
          onChange={(role) => onChange({...sign, role})}
        />
      </div>
      <Tick
        label={trail.notAuthor}
        value={sign.not_author}
        onChange={(not_author) => onChange({...sign, not_author})}
      />
      <Tick
        label={trail.locks}
        value={sign.locks}
        onChange={(locks) => onChange({...sign, locks})}
      />
    </>
  );
}

type Props = {choices: Choices; hasPrivate: boolean; onChange: (part: Partial<Choices>) => void};

/** Public values stay in any case, so the history is offered only with private columns. */
export function TrailForm({choices, hasPrivate, onChange: change}: Props): JSX.Element {
  const {trail} = t.designer;
  return (
    <section class="trail">
      <h2>{trail.title}</h2>
      <p class="under">{trail.introduction}</p>
      {hasPrivate && (
        <Tick
          label={trail.history}
          value={choices.history}
          onChange={(history) => change({history})}
        />
      )}
      {hasPrivate && choices.history && (
        <Details>
          <div class="row">
            <label class="field">
              {trail.howLong}
              <select
                value={choices.history_years}
                aria-label={trail.howLong}
                onChange={({currentTarget}) => change({history_years: Number(currentTarget.value)})}
              >
                <option value={0}>{trail.untilErased}</option>
                {YEARS.map((years) => (
                  <option value={years}>{trail.years(years)}</option>
                ))}
              </select>
            </label>
            <TextField
              label={trail.eraseRole}
              value={choices.erase_role}
              onChange={(erase_role) => change({erase_role})}
            />
          </div>
          <p class="hint">{trail.periodAdvice}</p>
        </Details>
      )}
      <Tick
        label={trail.reasons}
        value={choices.reasons}
        onChange={(reasons) => change({reasons})}
      />
      <Tick
        label={trail.sign}
        value={!!choices.sign}
        onChange={(signs) => change({sign: signs ? startSignOff() : undefined})}
      />
      {choices.sign && (
        <Details>
          <SignFields sign={choices.sign} onChange={(sign) => change({sign})} />
        </Details>
      )}
    </section>
  );
}
