// SPDX-License-Identifier: Apache-2.0
// The pages #design and #design/CONTRACT/add.  Only their components have the file, so a sign-out
// forgets it.
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {type ChosenFile, FileDrop} from "../import/file_drop";
import {Steps} from "../import/progress";
import {listParts} from "../state/registers";
import {type PageProps, linkTo} from "../state/router";
import {t} from "../texts";
import "../texts/en/import";
import {Button, Heading, NotFound} from "../ui/basics";
import {Approval, OwnGrants} from "./approval";
import {DesignStep} from "./workbook/design_step";
import {ImportStep} from "./workbook/import_step";
import {type Plan, loadPlan, storePlan} from "./workbook/plan";
import {useRegistration} from "./workbook/plan_state";
import {Destination} from "./proposal/destination";
import {findObstacle} from "./submit";

function findStep(isRegistered: boolean, file?: ChosenFile, plan?: Plan): number {
  if (!plan) return file ? 1 : 0;
  if (plan.sheets.every(({result}) => result)) return 4;
  return isRegistered ? 3 : 2;
}

function Designer({contract}: {contract?: string}): JSX.Element {
  const [addTo, setAddTo] = useState(contract);
  const [file, setFile] = useState<ChosenFile>();
  const [plan, setPlan] = useState(loadPlan);
  const step = findStep(useRegistration(plan, changePlan), file, plan);
  function changePlan(changed?: Plan): void {
    storePlan(changed);
    setPlan(changed);
    if (!changed) setFile(undefined);
  }
  const {designer} = t;
  return (
    <div class="import designer">
      <Heading
        title={(plan ? plan.isAddition : addTo) ? t.register.addWorkbook : designer.title}
        under={<bdi>{plan?.title ?? file?.name ?? designer.purpose}</bdi>}
      />
      <Steps names={designer.steps} current={step} />
      {step < 2 && <Destination addTo={addTo} onChange={setAddTo} />}
      {step === 0 && (
        <FileDrop title={designer.drop} advice={designer.dropAdvice} onChoose={setFile} />
      )}
      {step === 1 && (
        <DesignStep
          file={file!}
          addTo={addTo}
          onBack={() => changePlan()}
          onProposed={changePlan}
        />
      )}
      {step === 2 && plan!.change && <Approval id={plan!.change} advice={designer.comeBack} />}
      {step > 2 && (
        <>
          <OwnGrants roles={plan!.roles} />
          <ImportStep plan={plan!} file={file} onFile={setFile} onChange={changePlan} />
        </>
      )}
      {plan && (
        <div class="buttons after">
          {step === 4 && <Button href={linkTo("design", plan.contract)}>{designer.change}</Button>}
          <Button onClick={() => changePlan()}>
            {step === 4 ? (addTo ? t.import.another : designer.another) : designer.giveUp}
          </Button>
        </div>
      )}
    </div>
  );
}

export function DesignPage({args: [contract]}: PageProps): JSX.Element {
  if (contract && listParts(contract).length === 0) return <NotFound />;
  const obstacle = findObstacle();
  return obstacle ? (
    <>
      <Heading title={t.designer.title} />
      {obstacle}
    </>
  ) : (
    <Designer contract={contract} />
  );
}
