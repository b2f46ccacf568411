// SPDX-License-Identifier: Apache-2.0

// Which text belongs to a link, as it is typed and corrected, and where the link then leads.

import type { Mark, Node } from "prosemirror-model";
import { type EditorState, Plugin, PluginKey, Selection, type Transaction } from "prosemirror-state";
import { ReplaceStep } from "prosemirror-transform";
import { type Link, newLink, retarget } from "./addresses";
import { setCaret, withoutFinalBreak } from "./lines";
import { marks, schema } from "./schema";

/** The link that further typing continues, if any. After a deletion it does so only to the end of the word. */
interface Retyping {
  link: Link | undefined;
  endsWithWord: boolean;
}

/** Consecutive content of a line that belongs to the same link, or to none. */
interface Run {
  link: Link | undefined;
  words: string;
  from: number;
  to: number;
}

/** Matches what ends a word. Apostrophes and hyphens do not. */
const wordEnd = /[\s.,;:!?()[\]"“”«»…–—、。，：；！？）،؛؟]/;

const retyping = new PluginKey<Retyping | null>("retyping");

const linkOf = (node: Node | null | undefined): Link | undefined =>
  marks.link.isInSet(node?.marks ?? [])?.attrs as Link | undefined;

/** Returns what identifies a link, also while its address is being edited. */
const identity = (link: Link | undefined): string | undefined => link?.address?.href ?? link?.href;

/** Returns the marks that text typed over the selection gets, apart from a link. */
export function stylesAt({
  selection: { $from, empty },
  storedMarks,
}: Pick<EditorState, "selection" | "storedMarks">): readonly Mark[] {
  return marks.link.removeFromSet(storedMarks ?? (empty ? $from.marks() : ($from.nodeAfter?.marks ?? [])));
}

function runsOf(line: Node, start: number): Run[] {
  const runs: Run[] = [];
  line.forEach((child: Node, offset: number): void => {
    const from = start + offset;
    const next = { link: linkOf(child), words: child.textContent, from, to: from + child.nodeSize };
    const last = runs.at(-1);
    if (last && identity(last.link) === identity(next.link))
      Object.assign(last, { words: last.words + next.words, to: next.to });
    else runs.push(next);
  });
  return runs;
}

/** Makes each link in a line whose words showed its address lead to what they now say, or nowhere. */
export function retargetLinks(tr: Transaction, line: Node, start: number): void {
  const runs = runsOf(line, start);
  for (const [index, { link, words, from, to }] of runs.entries()) {
    if (!link?.address) continue;

    const { href, unlinked } = retarget(link, words, runs[index - 1]?.words ?? "", runs[index + 1]?.words ?? "");
    const end = to - unlinked;
    if (end > from) tr.addMark(from, end, marks.link.create({ ...link, href }));
    if (end < to) tr.addMark(end, to, marks.link.create({ ...link, href: "" }));
  }
}

/** Returns the link that has all the words of a range. */
function linkAcross(doc: Node, from: number, to: number): Link | undefined {
  let link = linkOf(doc.nodeAt(from));
  doc.nodesBetween(from, to, (node: Node, pos: number): void => {
    const hasWords = node.isText ? node.text?.slice(Math.max(0, from - pos), to - pos).trim() : node.isLeaf;
    if (hasWords && identity(linkOf(node)) !== identity(link)) link = undefined;
  });
  return link;
}

/** Returns the link for text that replaces a range, and how many of its characters belong to that. */
function linkForText(state: EditorState, from: number, to: number, text: string): [Link | undefined, number] {
  const last = retyping.getState(state);
  const before = linkOf(state.doc.resolve(from).nodeBefore);
  const after = linkOf(state.doc.resolve(to).nodeAfter);
  if (before?.href && before.href === after?.href && from === to) return [before, text.length];

  const link = from < to ? linkAcross(state.doc, from, to) : last ? last.link : before;
  const upTo = (end: RegExp): number => (end.test(text) ? text.search(end) : text.length);

  // A link grows at its end only if that continues its address, or a correction.
  if (link?.isAddress && from < to) return [link, /^\s/.test(text) ? 0 : text.length];
  if (link?.isAddress) return [link, upTo(last ? /\s/ : /\s|^[.,;:!?)]/)];
  if (last?.endsWithWord) return [link, upTo(wordEnd)];
  return [link, last || from < to ? text.length : 0];
}

/** Gives text its link, after tr has put it in place of a range of the state's document. */
export function linkTypedText(
  tr: Transaction,
  state: EditorState,
  from: number,
  to: number,
  text: string,
): Transaction {
  const [link, length] = linkForText(state, from, to, text);
  const linked = link ? length : 0;
  if (linked > 0) tr.addMark(from, from + linked, marks.link.create(link));
  if (linked < text.length) tr.removeMark(from + linked, from + text.length, marks.link);

  const last = retyping.getState(state);
  const continues = linked === text.length && (last || !state.selection.empty);
  return tr.setMeta(retyping, continues ? { link, endsWithWord: last?.endsWithWord ?? false } : null);
}

/** Stores the marks for letters that will replace the state's selection, which tr has cleared. */
export function prepareMarks(tr: Transaction, state: EditorState): void {
  const { from, to } = withoutFinalBreak(state.selection);
  const [link, length] = linkForText(state, from, to, "a");
  const styles = stylesAt(state);
  tr.ensureMarks(link && length > 0 ? marks.link.create(link).addToSet(styles) : styles);
  if (from < to) tr.setMeta(retyping, { link, endsWithWord: false });
}

/** Returns what to retype after a transaction that deletes part of a link. */
function afterDeletion(tr: Transaction): Retyping | null {
  const [step] = tr.steps;
  if (!(step instanceof ReplaceStep) || step.slice.size > 0) return null;

  const link = linkAcross(tr.before, step.from, step.to);
  const { nodeBefore, nodeAfter } = tr.selection.$from;
  const remains = [nodeBefore, nodeAfter].some((node): boolean => identity(linkOf(node)) === identity(link));
  return { link: remains ? link : undefined, endsWithWord: true };
}

export const linkTyping = new Plugin<Retyping | null>({
  key: retyping,
  state: {
    init: (): null => null,
    apply(tr: Transaction, last: Retyping | null): Retyping | null {
      if (tr.getMeta(retyping) !== undefined) return tr.getMeta(retyping);
      if (tr.getMeta("appendedTransaction") || tr.getMeta("addToHistory") === false) return last;
      if (tr.docChanged) return afterDeletion(tr);
      return tr.selectionSet && !tr.getMeta("composition") ? null : last;
    },
  },
  props: {
    handleTextInput(view, from, to, text, insert): boolean {
      view.dispatch(linkTypedText(insert(), view.state, from, to, text));
      return true;
    },

    // These keys end a correction even if the caret cannot move.
    handleKeyDown({ state, dispatch }, e): void {
      if (/^(Arrow|Home|End|Page)/.test(e.key) && retyping.getState(state)) dispatch(state.tr.setMeta(retyping, null));
    },
  },
});

/** Returns the link that has the start of the selection in it or at its edge. */
export function linkAt({ $from, from, empty }: Selection): Run | undefined {
  const links = runsOf($from.parent, $from.start()).filter((run: Run): unknown => run.link);
  const run =
    links.find((other: Run): boolean => other.from <= from && from < other.to) ??
    links.find((other: Run): boolean => empty && other.to === from);
  return run?.link?.href ? run : undefined;
}

/** Returns what the Link dialog edits: the link at the selection, or else the words selected in its first line. */
export function linkText(selection: Selection): Run {
  const { $from, to } = withoutFinalBreak(selection);
  const $start = $from.parent.isTextblock ? $from : (Selection.findFrom($from, 1, true)?.$from ?? $from);
  const selected = $start.doc.textBetween($start.pos, Math.max($start.pos, Math.min(to, $start.end())), "", "\ufffc");
  const from = $start.pos + selected.length - selected.trimStart().length;
  const words = selected.trim();

  const run = linkAt(selection);
  if (run && from + words.length <= run.to) return run;
  return { link: run?.link, words: words.replaceAll("\ufffc", ""), from, to: from + words.length };
}

/** Links what linkText returns, or unlinks it if href is "". text replaces its words if it is given. */
export function setLink(tr: Transaction, href: string, text?: string): void {
  const { from, to, words } = linkText(tr.selection);
  if (text !== undefined) tr.replaceWith(from, to, schema.text(text, stylesAt(tr)));

  const end = text === undefined ? to : from + text.length;
  if (href) tr.addMark(from, end, marks.link.create(newLink(text ?? words, href)));
  else tr.removeMark(from, end, marks.link);

  setCaret(tr, end);
  tr.setMeta(retyping, { link: undefined, endsWithWord: false });
}
