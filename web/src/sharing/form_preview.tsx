// SPDX-License-Identifier: Apache-2.0
// The questions of a form, in the node's own texts.
import {apiPath} from "jotchain/transport";
import type * as Api from "jotchain/api";
import type {JSX} from "preact";
import {useQuery} from "../state/query";
import {client} from "../state/session";
import {language, t} from "../texts";
import {Loaded} from "../widgets/loaded";
import {SwitchOn} from "./preview";
import type {PublishedView} from "./published";

type Field = Api.FormField;
type Form = Api.FormPreview;

const Question = ({field: {label, required, choices}}: {field: Field}): JSX.Element => (
  <label class="field">
    <span>
      <bdi>{label}</bdi> {!required && `(${t.outsideForms.optional})`}
    </span>
    {choices.length > 0 ? (
      <select>
        <option>–</option>
        {choices.map((choice) => (
          <option key={choice}>{choice}</option>
        ))}
      </select>
    ) : (
      <input readOnly />
    )}
  </label>
);

function Questions({item, form}: {item: PublishedView; form: Form}): JSX.Element {
  const words = t.outsideForms;
  const open = form.fields.filter((field) => !field.private).map(({label}) => label);
  return (
    <>
      {item.state !== "on" && (
        <SwitchOn item={item} version={form.version} title={words.willSend}>
          {words.waits} {open.length > 0 && words.publicColumns(open.join(", "))}
        </SwitchOn>
      )}
      <div class="shared questions">
        <h3 dir="auto">{form.title}</h3>
        <p dir="auto">{form.introduction}</p>
        {form.fields.map((field) => (
          <Question key={field.name} field={field} />
        ))}
        <p class="under">{form.retention}</p>
      </div>
    </>
  );
}

export function FormPreview({item}: {item: PublishedView}): JSX.Element {
  const path = apiPath("published", item.collection, item.view);
  const query = {lang: language.value};
  const preview = useQuery<Form>([], (signal) => client.request(path, {query, signal}), [
    path,
    query,
    item.version,
  ]);
  return (
    <section aria-label={t.publishing.preview}>
      <h2>{t.publishing.preview}</h2>
      <Loaded query={preview}>{(form) => <Questions item={item} form={form} />}</Loaded>
    </section>
  );
}
