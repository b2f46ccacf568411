// SPDX-License-Identifier: Apache-2.0

// The script of the receipt that answers a library's own form.

import { expireReceipt } from "./receipt";

expireReceipt();
