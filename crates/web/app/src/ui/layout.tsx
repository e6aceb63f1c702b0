// The parts that screens are made of.

import { useSignal } from "@preact/signals";
import { ArrowLeft, type IconNode, TriangleAlert } from "lucide";
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { startErrand } from "../activity";
import { describe } from "../errors";
import { t } from "../i18n";
import { back } from "../navigation";
import { Icon, IconButton } from "./icon";

export function BackButton(): JSX.Element {
  return <IconButton shape={ArrowLeft} class="mirrored" label={t("back")} onClick={back} />;
}

/** A screen's heading. It takes the focus, so that a screen reader announces the screen. */
export function Title({ children, class: name }: { children: ComponentChildren; class?: string }): JSX.Element {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus({ preventScroll: true }), []);
  return <h1 ref={heading} class={name} tabIndex={-1}>{children}</h1>;
}

export function Screen({ title, children }: { title: string; children: ComponentChildren }): JSX.Element {
  return (
    <main class="screen">
      <header class="bar">
        <BackButton />
        <Title>{title}</Title>
      </header>
      <div class="scroll stack padded">{children}</div>
    </main>
  );
}

export function Warning({ children, severity }: { children: ComponentChildren; severity?: string }): JSX.Element {
  return (
    <div class="warning" role="alert" data-severity={severity}>
      <Icon shape={TriangleAlert} />
      <div>{children}</div>
    </div>
  );
}

/** Short statements, each with its symbol if it has one. */
export function Facts({ lines }: { lines: (string | [IconNode, string])[] }): JSX.Element {
  return <ul class="facts">{lines.map((line) => (typeof line === "string" ? <li key={line}>{line}</li> : <li key={line[1]}><Icon shape={line[0]} />{line[1]}</li>))}</ul>;
}

/** Content that opens on request. */
export function Details({ label = t("side-safety-details"), children }: { label?: string; children: ComponentChildren }): JSX.Element {
  return <details class="more"><summary>{label}</summary><div class="stack soft">{children}</div></details>;
}

interface OptionProps {
  shape: IconNode;
  label: string;
  detail?: string;
  isDanger?: boolean;
  onClick: () => void;
}

/** A line of a menu. */
export function Option({ shape, label, detail, isDanger, onClick }: OptionProps): JSX.Element {
  return (
    <button type="button" class={`option ${isDanger ? "bad" : ""}`} onClick={onClick}>
      <Icon shape={shape} />
      <span>
        {label}
        {detail && <small>{detail}</small>}
      </span>
    </button>
  );
}

interface SwitchProps {
  shape?: IconNode;
  label: string;
  detail?: string;
  isOn: boolean;
  isDisabled?: boolean;
  /** Draws a sliding switch in place of the box. */
  isToggle?: boolean;
  onChange: (isOn: boolean) => void;
}

/** The box shows `isOn` alone, so a change that fails leaves it as it was. */
export function Switch({ shape, label, detail, isOn, isDisabled, isToggle, onChange }: SwitchProps): JSX.Element {
  return (
    <label class={shape ? "option" : "switch"}>
      {shape && <Icon shape={shape} />}
      <span class="lines">
        <bdi>{label}</bdi>
        {detail && <small>{detail}</small>}
      </span>
      <input type="checkbox" role={isToggle ? "switch" : undefined} checked={isOn} disabled={isDisabled} onChange={(event) => ((event.currentTarget.checked = isOn), onChange(!isOn))} />
    </label>
  );
}

export function Choice({ label, value, options, onChange }: { label: string; value: string; options: Record<string, string>; onChange: (value: string) => unknown }): JSX.Element {
  return (
    <label class="field">
      {label}
      <select value={value} onChange={({ currentTarget: { value: chosen } }) => onChange(chosen)}>
        {Object.entries(options).map(([key, text]) => <option key={key} value={key}>{text}</option>)}
      </select>
    </label>
  );
}

interface FieldProps {
  label: string;
  name: string;
  type?: "text" | "password" | "url";
  value?: string;
  autocomplete?: string;
  isOptional?: boolean;
}

export function Field({ label, name, type = "text", value, autocomplete = "off", isOptional }: FieldProps): JSX.Element {
  const common = { name, autocomplete, defaultValue: value, required: !isOptional, dir: "auto" } as const;
  return (
    <label class="field">
      {label}
      {type === "password" ? <input type="password" {...common} /> : <input type="text" inputMode={type} autocapitalize={type === "url" ? "none" : undefined} {...common} />}
    </label>
  );
}

interface FormProps {
  submit: string;
  /** The label while `onSubmit` runs. */
  busy?: string;
  onSubmit: (text: (name: string) => string) => Promise<unknown>;
  /** Puts "Cancel" beside the button. */
  onCancel?: () => void;
  children?: ComponentChildren;
}

/** A form that keeps its input and shows the reason if `onSubmit` fails. */
export function Form({ submit, busy = submit, onSubmit, onCancel, children }: FormProps): JSX.Element {
  const [isBusy, problem] = [useSignal(false), useSignal("")];
  const run = async (form: HTMLFormElement): Promise<void> => {
    if (isBusy.value) return;
    [isBusy.value, problem.value] = [true, ""];
    const data = new FormData(form);
    await onSubmit((name) => String(data.get(name) ?? "")).catch((error: unknown) => (problem.value = describe(error)));
    isBusy.value = false;
  };
  return (
    <form class="stack" onSubmit={(event) => (event.preventDefault(), run(event.currentTarget))}>
      {children}
      {problem.value && <p class="bad" role="alert">{problem.value}</p>}
      <div class="pair">
        {onCancel && <button type="button" class="button" onClick={onCancel}>{t("cancel")}</button>}
        <button type="submit" class="button primary" aria-disabled={isBusy.value}>{isBusy.value ? busy : submit}</button>
      </div>
    </form>
  );
}

/** Opens the system's chooser. `capture` asks for the camera instead. */
export function chooseFiles(options: { accept?: string; multiple?: boolean; capture?: boolean; folder?: boolean }, onChosen: (files: File[]) => void): void {
  document.querySelector("input.unseen")?.remove();
  const { accept = "", multiple = false, capture } = options;
  const input = Object.assign(document.createElement("input"), { type: "file", accept, multiple, className: "unseen", tabIndex: -1, ariaHidden: "true" });
  if (options.folder) input.webkitdirectory = true;
  if (capture) input.setAttribute("capture", "environment");
  input.addEventListener("change", () => input.files?.length && onChosen([...input.files]));
  // Safari ignores an input that is not in the document, and a modal dialog makes the rest inert.
  document.querySelector("dialog")?.close();
  document.documentElement.append(input);
  startErrand();
  input.click();
}
