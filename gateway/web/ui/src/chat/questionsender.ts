// SPDX-License-Identifier: Apache-2.0

// Sends the start form's question, with its files, to be answered by email.

import { apiPath, call, newId, type Outcome, retryable } from "../shared/api";
import { postForm } from "../shared/file";
import { t } from "./texts";
import type { Problem, QuestionReceipt, QuestionRequest } from "./wire";

/** After this long the patron is told that the desk can't confirm anything: choosing another leader takes it two seconds. */
export const heldMs = 8000;

const rounds = 3;

export class QuestionSender {
  private pending: { id: string; json: string; files: File[] } | undefined;

  constructor(private readonly nodes: string[]) {}

  /** Returns the receipt, or a sentence that says why there is none. While nothing changes, another attempt has the same ID. */
  async send(question: Omit<QuestionRequest, "id">, files: File[]): Promise<QuestionReceipt | string> {
    const request: QuestionRequest = { ...question, id: this.idOf(JSON.stringify(question), files) };
    const begun = Date.now();
    for (let round = 1; round <= rounds; round++) {
      for (const base of this.nodes) {
        const got = await post(base, request, files);
        if (got.ok) {
          this.pending = undefined;
          return got.body;
        }
        if (got.problem.code === "unavailable" && Date.now() - begun > heldMs) return t("start.held");
        if (!retryable(got)) return refusalText(got.problem, files);
      }
      await new Promise((resolve) => setTimeout(resolve, 500 * round));
    }
    return t("ask.failed");
  }

  private idOf(json: string, files: File[]): string {
    const before = this.pending?.files ?? [];
    const sameFiles = before.length === files.length && files.every((file: File): boolean => before.includes(file));
    if (this.pending?.json !== json || !sameFiles) this.pending = { id: newId(), json, files };
    return this.pending.id;
  }
}

function post(base: string, request: QuestionRequest, files: File[]): Promise<Outcome<QuestionReceipt>> {
  if (!files.length) return call(base, "POST", "/questions", { body: request, ms: 10000 });

  const form = new FormData();
  form.append("request", JSON.stringify(request));
  for (const file of files) form.append("file", file);
  return postForm(`${base}${apiPath}/questions/with-files`, form);
}

function refusalText(problem: Problem, files: File[]): string {
  const name = problem.file_name ?? files.map((file: File): string => file.name).join(", ");
  if (problem.code === "throttled") return problem.file_name ? t("file.throttled", { name }) : t("ask.throttled");
  if (problem.code === "too-large" && name) return t("form.files.large", { name });
  if (problem.field === "file") return t("file.damaged", { name });
  if (problem.field === "email") return t("need.address");
  if (problem.field === "fields") return t("form.total");
  return t(problem.field?.startsWith("fields") ? "need.field" : "ask.failed");
}
