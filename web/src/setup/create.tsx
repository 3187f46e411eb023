// SPDX-License-Identifier: Apache-2.0
// The form that creates a network.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {Card, CardForm, Input} from "../account/card";
import {language, t} from "../texts";
import "../texts/en/setup";
import {
  type ConfirmProps,
  FormOrConfirm,
  type Organisation,
  OrganisationFields,
  type Person,
  PersonFields,
  makePerson,
  readLabel,
  readOrganisation,
} from "./fields";
import {
  type ByLanguage,
  type Offer,
  type Template,
  enterOffice,
  explainRefusal,
  finishSetup,
  linkToOffice,
} from "./steps";

type Plan = {
  name: string;
  closed: boolean;
  template: Template;
  organisation?: Organisation;
  person: Person;
};

const AccessField = (): JSX.Element => (
  <fieldset class="roles">
    <legend>{t.closed.question}</legend>
    <p class="hint">{t.closed.permanent}</p>
    {(["closed", "open"] as const).map((access) => (
      <label class="tickbox">
        <input type="radio" name="access" value={access} defaultChecked={access === "closed"} />
        <span>
          {t.closed[access]} <small>{t.closed[`${access}Hint`]}</small>
        </span>
      </label>
    ))}
  </fieldset>
);

const translate = (texts: ByLanguage): string | undefined => texts[language.value] ?? texts.en;
const nameTemplate = ({name, title}: Template): string => translate(title) ?? name;

type TemplateProps = {templates: Template[]; chosen: Template; choose: (one: Template) => void};

const TemplateField = ({templates, chosen, choose}: TemplateProps): JSX.Element => (
  <fieldset class="roles">
    <legend>{t.setup.template}</legend>
    {templates.map((one) => (
      <label class="tickbox">
        <input type="radio" name="template" checked={one === chosen} onChange={() => choose(one)} />
        <span>
          {nameTemplate(one)} <small>{translate(one.summary)}</small>
        </span>
      </label>
    ))}
  </fieldset>
);

async function createNetwork({person, template, ...choices}: Plan, offer: Offer): Promise<void> {
  const token = await person.wallet.registrationRequest({
    name: person.name,
    organisation: choices.organisation?.id,
  });
  const addresses = await finishSetup({...choices, token, template: template.name}, person).catch(
    explainRefusal,
  );
  if (offer.public) await enterOffice(person);
  else linkToOffice(addresses, t.setup.created);
}

function describePlan(plan: Plan, offer: Offer, onBack: () => void): ConfirmProps {
  const {name, closed, template, organisation, person} = plan;
  const rows: [string, string][] = [
    [t.navigation.network, name],
    [t.setup.template, nameTemplate(template)],
    [t.closed.question, closed ? t.closed.closed : t.closed.open],
  ];
  if (organisation) rows.push([t.organisations.one, `${organisation.name} (${organisation.id})`]);
  return {
    person,
    rows,
    warning: t.setup.onlyAdmin,
    action: t.setup.create,
    onBack,
    onSubmit: () => createNetwork(plan, offer),
  };
}

/** An office usually brings its own register, so that choice comes first. */
export function CreateNetwork(offer: Offer): JSX.Element {
  const templates = offer.templates.toSorted(
    (a, b) => Number(b.name === "none") - Number(a.name === "none"),
  );
  const [template, setTemplate] = useState(templates[0]);
  const hasOrganisation = template.needs_organisation || offer.public;
  const [person, setPerson] = useState<Person>();
  const [plan, setPlan] = useState<Plan>();
  async function submit(data: FormData): Promise<void> {
    const made = {
      name: readLabel(data, "network"),
      closed: data.get("access") === "closed",
      template,
      organisation: hasOrganisation ? readOrganisation(data) : undefined,
      person: person ?? (await makePerson(data, offer.key_bits_max)),
    };
    setPerson(made.person);
    setPlan(made);
  }
  return (
    <FormOrConfirm confirm={plan && describePlan(plan, offer, () => setPlan(undefined))}>
      <Card title={t.account.create}>
        <CardForm action={person ? t.setup.next : t.account.makeAndSave} onSubmit={submit}>
          {(error) => (
            <>
              <Input name="network" label={t.setup.name} hint={t.account.nameHint} error={error} />
              <TemplateField templates={templates} chosen={template} choose={setTemplate} />
              {hasOrganisation && <OrganisationFields error={error} />}
              <AccessField />
              {!person && <PersonFields error={error} />}
            </>
          )}
        </CardForm>
      </Card>
    </FormOrConfirm>
  );
}
