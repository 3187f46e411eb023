// SPDX-License-Identifier: Apache-2.0
// Who may write and read the new tables, and their audit trail: a summary, and the forms behind it.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {t} from "../../texts";
import {formatList} from "../../texts/format";
import {Access, type Roles, type Ticks, nameHolders} from "../access";
import {TextField} from "../controls";
import type {Choices, Proposal} from "../requests";
import {SourceButton} from "../submit";
import {TrailForm} from "../trail_form";
import {AdjustButton} from "./adjust_button";
import {findSheetChoices, replaceSheetChoices} from "./choices";

type Props = {
  proposal: Proposal;
  choices: Choices;
  roles: Roles;
  ticks: Ticks;
  onChange: (part: Partial<Choices>) => void;
  onTicks: (ticks: Ticks) => void;
};

function RoleFields({proposal, choices, onChange}: Props): JSX.Element {
  const tables = proposal.sheets.filter((sheet) => !sheet.left_out);
  return (
    <>
      <TextField
        label={t.designer.role}
        value={choices.role}
        onChange={(role) => onChange({role})}
      />
      {tables.length > 1 && (
        <details class="field">
          <summary>{t.designer.ownRoles}</summary>
          <p class="under">{t.designer.ownRolesAdvice}</p>
          <div class="row">
            {tables.map(({name, label}) => (
              <TextField
                key={name}
                label={t.designer.roleIn(label)}
                placeholder={choices.role}
                value={findSheetChoices(choices, name).role}
                onChange={(role) =>
                  onChange(replaceSheetChoices(choices, {...findSheetChoices(choices, name), role}))
                }
              />
            ))}
          </div>
        </details>
      )}
    </>
  );
}

function Summary({choices, roles, ticks}: Props): JSX.Element {
  const {rights, rules} = t.designer;
  const trail = [
    choices.history && roles.read.length > 0 && rules.history,
    choices.reasons && rules.reasons,
    choices.sign && rules.sign,
  ];
  return (
    <div>
      {(["write", "read"] as const)
        .filter((kind) => roles[kind].length > 0)
        .map((kind) => (
          <p key={kind}>
            {rights[kind]}: <bdi>{formatList(nameHolders(kind, roles, ticks)) || rules.nobody}</bdi>
          </p>
        ))}
      <p class="under">{trail.filter(Boolean).join(" ")}</p>
    </div>
  );
}

export function RulesSection(props: Props): JSX.Element {
  const {proposal, choices, roles, ticks} = props;
  const [isOpen, setOpen] = useState(false);
  const {title} = t.designer.rules;
  return (
    <section class="proposed">
      <header>
        <h2>{title}</h2>
        <AdjustButton subject={title} isOpen={isOpen} onToggle={setOpen} />
      </header>
      {isOpen ? (
        <div class="adjustments">
          <TrailForm
            choices={choices}
            hasPrivate={roles.read.length > 0}
            onChange={props.onChange}
          />
          <Access roles={roles} ticks={ticks} onChange={props.onTicks}>
            <RoleFields {...props} />
          </Access>
          {proposal.source && (
            <p class="after">
              <SourceButton name={proposal.contract} source={proposal.source} />
            </p>
          )}
        </div>
      ) : (
        <Summary {...props} />
      )}
    </section>
  );
}
