// The label of a button that sends a given command.

import type { Command } from "../wire/protocol";
import type { Translator } from "./i18n";

const optionNames: Readonly<Record<string, string>> = { preVote: "PreVote", checkQuorum: "CheckQuorum" };

export function commandLabel(command: Command, words: Translator): string {
  const fields: Readonly<Record<string, unknown>> = command;
  const label = (name: string, more = {}): string | undefined =>
    words.first([`command.${name}`], { ...fields, ...more });
  const asks = typeof fields["to"] === "string" ? ".to" : "";
  const found = (): string | undefined => {
    switch (command.do) {
      case "write":
        return label(`write${asks}`);
      case "read":
        return label(`read.${command.level ?? "linearizable"}${asks}`);
      case "cas":
        return label(command.expect ? "cas" : "cas.empty");
      case "cut":
        return label(command.both === true ? "cut" : "cut.oneWay");
      case "addServer":
        return label(command.learner === true ? "addLearner" : "addServer");
      case "workload":
        return label(command.clients === 0 ? "workload.stop" : "workload");
      case "align":
        return label(command.servers === undefined ? "align.any" : "align");
      case "partition": {
        const [alone, ...others] = command.groups.filter((group) => group.length === 1);
        const isolates = alone !== undefined && others.length === 0 && command.groups.length === 2;
        return isolates ? label("isolate", { server: alone[0] }) : label("partition");
      }
      case "network":
        return label(networkChange(command), { percent: Math.round((command.loss ?? 0) * 100) });
      case "configure":
        return optionLabel(fields, label, words);
      default:
        return label(command.do);
    }
  };
  return found() ?? words.t("command.other", { command: command.do });
}

function networkChange({ from, latency, loss }: Extract<Command, { do: "network" }>): string {
  const what = latency !== undefined ? "latency" : loss !== undefined ? "loss" : "other";
  return `network.${what}${from === undefined ? "" : ".link"}`;
}

function optionLabel(
  fields: Readonly<Record<string, unknown>>,
  label: (name: string, more?: object) => string | undefined,
  words: Translator,
): string | undefined {
  const timeout = fields["electionTimeout"];
  if (Array.isArray(timeout)) return label("electionTimeout", { low: timeout[0], high: timeout[1] });
  const switches = Object.keys(fields).filter((name) => typeof fields[name] === "boolean");
  const on = switches.map((name) => fields[name]);
  if (switches.length === 0 || on.some((value) => value !== on[0])) return label("configure");
  const names = switches.map((name) => optionNames[name] ?? label(`option.${name}`) ?? name);
  return label(on[0] === true ? "enable" : "disable", { option: words.list(names) });
}
