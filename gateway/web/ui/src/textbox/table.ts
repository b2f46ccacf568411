// SPDX-License-Identifier: Apache-2.0

// Pasted tables.

import { isHidden } from "./appearance";

/** Reports whether a cell holds a list that belongs to a page's layout. */
function isPageColumn(cell: Element): boolean {
  if (!cell.querySelector("li")) return false;
  return Boolean(cell.querySelector("h1, h2, h3, h4, h5, h6") ?? cell.closest("table[role=presentation]"));
}

/** Reports whether an element is a table of data, as opposed to one that lays out a page. */
export function isDataTable(element: Element): element is HTMLTableElement {
  if (!(element instanceof HTMLTableElement) || element.querySelector("table")) return false;
  if ([...element.querySelectorAll("td, th")].some(isPageColumn)) return false;
  return element.rows.length > 1 && element.querySelector(":is(td, th):nth-child(2)") !== null;
}

function isShown(row: HTMLTableRowElement | undefined): boolean {
  return row !== undefined && !isHidden(row) && !isHidden(row.parentElement ?? row);
}

/** Returns a table's rows with tabs between the cells, as browsers copy them, or null if a cell has several lines. */
export function tabbedRows(table: HTMLTableElement, textOf: (cell: Element) => string): string[] | null {
  const rowText = (row: HTMLTableRowElement): string =>
    [...row.cells]
      .filter((cell: Element): boolean => !isHidden(cell))
      .map(textOf)
      .join("\t");

  const rows: string[] = [...table.rows].filter(isShown).map(rowText);
  return rows.some((row: string): boolean => row.includes("\n")) ? null : rows;
}

/** Returns Markdown on one line. A cell cannot hold blocks, so no-break spaces stand for indentation. */
function cellText(markdown: string): string {
  return markdown
    .replace(/^[ \t]+/gm, (indent: string): string => "\u00a0".repeat(indent.length))
    .replaceAll("|", "\\|")
    .replace(/\n+/g, "<br>");
}

/** Returns a table's lines in Markdown. It cannot merge cells, so their text is repeated. */
export function tableLines(table: HTMLTableElement, textOf: (cell: Element) => string): string[] {
  const grid: string[][] = [...table.rows].map((): string[] => []);
  for (const [y, row] of [...table.rows].entries()) {
    let x: number = 0;
    for (const cell of row.cells) {
      if (isHidden(cell) || !isShown(row)) continue;
      while (grid[y]?.[x] !== undefined) x++;

      const text: string = cellText(textOf(cell));
      for (const cells of grid.slice(y, y + (cell.rowSpan || grid.length))) {
        for (let i: number = 0; i < cell.colSpan; i++) cells[x + i] = text;
      }
    }
  }

  const rows: string[][] = grid.filter((_: string[], y: number): boolean => isShown(table.rows[y]));
  const width: number = Math.max(0, ...rows.map((cells: string[]): number => cells.length));
  const rule: string[] = Array<string>(width).fill("---");
  rows.splice(1, 0, rule);
  return rows.map(
    (cells: string[]): string => `| ${rule.map((_: string, x: number): string => cells[x] ?? "").join(" | ")} |`,
  );
}
