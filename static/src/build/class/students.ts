// Divides a class's files among its students. Every file ends up with exactly one owner, or is unassigned.

import { type Contents, contentsOf, gradescopeMetadata, type Item, isAccessory } from "./files";
import {
  isSection,
  type Mark,
  markOf,
  type Person,
  personalPart,
  personIn,
  personOnReceipt,
  submitters,
} from "./names";

/** `index` is the file's place among the items. */
export type ClassFile = Item & Contents & { readonly index: number };

/** A file or a folder. */
export type Part = {
  readonly path: string;
  readonly label: string;
  /** The label without its extension. */
  readonly stem: string;
  readonly personal: string;
  readonly isFolder: boolean;
  readonly children: Part[];
  /** All files in or below it. */
  readonly files: ClassFile[];
  mark: Mark | undefined;
};

/** Those who handed in one piece of work. */
export type Owner = { people: readonly Person[]; readonly parts: Part[] };

export function divide(items: readonly Item[]): { owners: Owner[]; unassigned: ClassFile[] } {
  const root = treeOf(items);
  // A class may be wrapped in any number of folders.
  const chain = [root];
  for (let inner = wrappedIn(root); inner; inner = wrappedIn(inner)) chain.unshift(inner);
  const [folder = root] = chain;
  const owners = new Map<unknown, Owner>();
  if (folder !== root && isOneProject(folder)) {
    const { stem } = chain.find(({ personal }) => personal) ?? folder;
    owners.set(folder, { people: [personIn(stem)], parts: [folder] });
  } else divideClass(folder, owners);
  const owned = new Set([...owners.values()].flatMap(({ parts }) => parts.flatMap(({ files }) => files)));
  return { owners: [...owners.values()], unassigned: root.files.filter((file) => !owned.has(file)) };
}

/** These keep the cost of an absurd path small. */
const [maxDepth, maxLabel] = [40, 300];

function treeOf(items: readonly Item[]): Part {
  const root = newPart("", "", true);
  const folders = new Map<string, Part>();
  for (const [index, item] of items.entries()) {
    const labels = item.path.split("/");
    const name = labels.pop();
    const file = name && { ...item, ...contentsOf(item), index };
    let [parent, path] = [root, ""];
    for (const label of labels.slice(0, maxDepth)) {
      path += `${label}/`;
      if (label === "" || label === ".") continue;
      const folder = folders.get(path) ?? newPart(path.slice(0, -1), label, true);
      if (!folders.has(path)) parent.children.push(folder);
      folders.set(path, folder);
      if (file) folder.files.push(file);
      parent = folder;
    }
    if (!file) continue;
    root.files.push(file);
    parent.children.push({ ...newPart(item.path, name, false), files: [file] });
  }
  for (const folder of [root, ...folders.values()]) dropDoubtfulMarks(folder);
  return root;
}

function newPart(path: string, name: string, isFolder: boolean): Part {
  const label = name.slice(0, maxLabel);
  const stem = label.replace(isFolder ? /\.zip$/i : /(\.[cm]?js|\.tar)?\.\w+$/i, "");
  const mark = markOf(label, isFolder);
  return { path, label, stem, personal: personalPart(stem), isFolder, children: [], files: [], mark };
}

/** Names such as lab_1_2026001_ann.js would make a whole class one student. */
function dropDoubtfulMarks({ children }: Part): void {
  const weak = children.filter(({ mark }) => mark?.isWeak);
  if (new Set(weak.map(({ mark }) => mark?.key)).size > 1) return;
  const isAlone = weak.length === children.length && weak.flatMap(({ files }) => files).length === 1;
  if (!isAlone) for (const part of weak) part.mark = undefined;
}

const isCode = ({ kind }: ClassFile): boolean => kind === "code";
const hasWork = ({ files }: Part): boolean => files.some(({ kind }) => kind === "code" || kind === "closed");
/** Code under a name such as raft.js or src belongs to the folder's owner. */
const hasOwnCode = ({ children }: Part): boolean => children.some((one) => !one.personal && one.files.some(isCode));
const countPeople = (parts: readonly Part[]): number => new Set(parts.flatMap(({ personal }) => personal || [])).size;

function wrappedIn({ children }: Part): Part | undefined {
  const [only, second] = children.filter((one) => one.isFolder || one.mark || one.files[0]?.kind !== "other");
  return only?.isFolder && !only.mark && !second ? only : undefined;
}

function isOneProject(folder: Part): boolean {
  const isPerson = (one: Part): boolean =>
    one.mark !== undefined || (one.personal !== "" && (one.isFolder || one.files[0]?.kind === "closed"));
  const hasStrangers = folder.children.some((one) => one.files[0]?.kind === "script" && isLooseWork(one));
  return (
    hasOwnCode(folder) && folder.files.filter(isCode).length === 1 && !folder.children.some(isPerson) && !hasStrangers
  );
}

/** One student may have two or three versions under names that we don't know, but hardly more. */
const manyPeople = 4;

function hasPeople(folder: Part, least: number): boolean {
  const { children } = folder;
  const candidates = hasOwnCode(folder) ? children.filter(({ isFolder }) => isFolder) : children;
  return (
    children.filter(({ mark }) => mark?.isWeak).length > 1 ||
    children.some(({ mark }) => mark && !mark.isWeak) ||
    countPeople(candidates.filter(hasWork)) >= least ||
    children.some((one) => one.isFolder && hasPeople(one, least))
  );
}

/** Folders next to each other tend to be of one kind: parts of a class, or students. */
function areSections(parts: readonly Part[]): boolean {
  const folders = parts.filter((one) => one.isFolder && hasWork(one));
  const others = folders.filter((one) => !hasPeople(one, 2));
  const crowded = folders.length - others.length;
  return crowded >= others.length && crowded > others.filter((one) => one.personal && hasOwnCode(one)).length;
}

function holdsClass(folder: Part, isAmongSections: boolean): boolean {
  if (hasPeople(folder, isAmongSections ? 2 : manyPeople)) return true;
  if (isSection(folder.stem))
    return folder.children.some((one) => one.isFolder || hasWork(one)) && !isOneProject(folder);
  return isAmongSections && !hasOwnCode(folder) && !personIn(folder.stem).id && countPeople(folder.children) > 1;
}

function isLooseWork(part: Part): boolean {
  return !part.isFolder && part.files[0]?.kind !== "other" && !isAccessory(part.label);
}

function divideClass({ path, children }: Part, owners: Map<unknown, Owner>): void {
  const add = (key: unknown, person: Person, part: Part): Owner => {
    const owner = owners.get(key) ?? { people: [person], parts: [] };
    owners.set(key, owner);
    owner.parts.push(part);
    return owner;
  };
  const metadata = children.find(({ label }) => label === gradescopeMetadata);
  const listed = submitters(metadata?.files[0]?.text ?? "");
  for (const [label, people] of listed) owners.set(`${path}/${label}`, { people, parts: [] });
  const isAmongSections = areSections(children);
  const isExport = children.some(({ mark }) => mark);
  const keyOf = (part: Part): unknown => (part.personal ? `${path}//${part.personal}` : part);
  const rest: Part[] = [];
  for (const part of children) {
    const { mark, label, stem, files } = part;
    if (listed.has(label)) owners.get(`${path}/${label}`)?.parts.push(part);
    else if (mark) {
      const [owner, person] = [add(mark.key, mark, part), personOnReceipt(label, files[0]?.text)];
      if (person) owner.people = [person];
    } else if (holdsClass(part, isAmongSections)) divideClass(part, owners);
    // Two folders are two students, however similar their names are.
    else if (part.isFolder && label === stem && (part.personal || hasWork(part)))
      add(owners.has(keyOf(part)) ? part : keyOf(part), personIn(stem), part);
    else if (hasWork(part) || (part.isFolder ? part.personal : !isExport && isLooseWork(part)))
      add(keyOf(part), personIn(part.personal || stem), part);
    else rest.push(part);
  }
  // A report goes with the code of the same name or student ID.
  const keysByID = new Map(
    children.flatMap((one) => (owners.has(keyOf(one)) ? [[personIn(one.stem).id, keyOf(one)]] : [])),
  );
  for (const part of rest) {
    const person = personIn(part.stem);
    const namesake = person.id ? keysByID.get(person.id) : undefined;
    const isTheirs =
      !owners.has(keyOf(part)) && owners.get(namesake)?.people.some(({ name }) => part.stem.includes(name));
    if (isTheirs) add(namesake, person, part);
    else if (owners.has(keyOf(part)) || (person.id && !isExport)) add(keyOf(part), person, part);
  }
}
