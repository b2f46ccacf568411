// SPDX-License-Identifier: Apache-2.0

import { addressDoubt } from "../shared/addresses";
import type { Key } from "./texts";

/** Returns the question to ask once about a doubtful email address, or "". */
export function addressQuestion(email: string): Key | "" {
  return ({ incomplete: "email.short", misspelt: "email.typo", "": "" } as const)[addressDoubt(email)];
}
