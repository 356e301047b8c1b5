import { useAbout } from "../app/about";
import { changed, choice, go, link, moment, param } from "../app/router";
import { Button } from "../ui/Button";
import { Card } from "../ui/Card";
import { Empty } from "../ui/Empty";
import { Field, Form } from "../ui/Form";
import { Page } from "../ui/Page";
import { Tabs } from "../ui/Tabs";
import { Outcome } from "./Outcome";
import { Plan } from "./Plan";

const SCOPES = ["namespace", "prefix", "key"] as const;
const TITLES = { namespace: "Namespace", prefix: "Prefix", key: "Key" };
const EXAMPLES = { namespace: "shop", prefix: "/config/", key: "/config/database" };

export function UndoPage() {
  const { source, kubernetes } = useAbout();
  const named = SCOPES.find((one) => param(one));
  const scope = named ?? choice("scope", SCOPES) ?? (kubernetes ? "namespace" : "prefix");
  const name = param(scope);
  const at = moment();
  if (source === "snapshot") {
    return (
      <Page title="Undo">
        <Empty icon="lock" title="A snapshot is never written">
          To put something back, add <code>--endpoints</code> and <code>--allow-writes</code>.
        </Empty>
      </Page>
    );
  }
  if (param("done")) return <Outcome />;
  const undo = param("undo");
  if (undo) {
    return (
      <Page title="Undo" hint="Return the keys of that write to what they were before it">
        <Plan key={undo + name} subject={{ undo, [scope]: name }} />
      </Page>
    );
  }
  const deletion = param("deletion");
  if (deletion && !named) {
    return (
      <Page
        title="Undo a deletion"
        hint={`All that was deleted in revision ${deletion}. Nothing is written until you confirm`}
      >
        <Plan key={deletion} subject={{ deletion }} />
      </Page>
    );
  }
  const tabs = SCOPES.filter((one) => kubernetes || one !== "namespace").map((one) => ({
    title: TITLES[one],
    href: link("/undo", { scope: one }),
    current: one === scope,
  }));
  const subject = {
    [scope]: name,
    at,
    until: moment("until"),
    deletion,
    deleteNewer: at === undefined ? undefined : param("deleteNewer") !== undefined,
    onlyMissing: param("onlyMissing") !== undefined,
  };
  if (named && !param("edit")) {
    return (
      <Page
        title={
          at === undefined
            ? "Undo a deletion"
            : subject.onlyMissing
              ? "Put back what is missing"
              : "Go back to a moment"
        }
        hint={
          <>
            {TITLES[scope]} <span class="key">{name}</span>. Nothing is written until you confirm
          </>
        }
        actions={
          <Button icon="edit" href={changed({ edit: 1 })}>
            Change
          </Button>
        }
      >
        <Plan key={JSON.stringify([scope, name, at, subject.until, subject.deletion])} subject={subject} />
      </Page>
    );
  }
  return (
    <Page title="Put back" hint="Nothing is written until you confirm">
      <Card title="What to put back" actions={<Tabs label="What to put back" tabs={tabs} />}>
        <Form label="Plan" onSubmit={(text) => go(link("/undo", { [scope]: text("name"), at: text("at")?.trim() }))}>
          <Field name="name" label={TITLES[scope]} placeholder={EXAMPLES[scope]} value={name} required />
          <Field
            name="at"
            label="As it was at (revision or time)"
            placeholder={scope === "prefix" ? "10m ago" : "Just before its deletion"}
            value={at}
            required={scope === "prefix"}
          />
          <Button look="primary">Show the plan</Button>
        </Form>
      </Card>
    </Page>
  );
}
