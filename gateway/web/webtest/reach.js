// SPDX-License-Identifier: Apache-2.0

// Lists the boxes that scroll by accident, and the main buttons that the mouse wheel cannot bring into sight.
// It runs in every engine, and restores the scroll positions that it changes.
(() => {
  const root = document.documentElement;
  const MENUS = "[open] > .dropdown-box, :popover-open";
  // These may cover the rest of the page, because the user opened them and can close them.
  const OVERLAYS = `${MENUS}, dialog[open], [role=dialog], .pane-aside > .pane, #pane > .patron-card, .at-hand`;
  const WIDE = "pre, table, .tabs, :has(> table):not(html, body, main, .scroll)";

  const faults = new Set();
  const describe = (e) => `<${e.localName}${e.hasAttribute("id") ? `#${e.getAttribute("id")}` : ""}${[...e.classList].map((c) => `.${c}`).join("")}>`;
  const report = (kind, e, detail) => faults.add(`${kind}: ${describe(e)}: ${detail}`);
  const descendants = (e) => [...e.querySelectorAll("*")].flatMap((d) => (d.shadowRoot ? [d, ...descendants(d.shadowRoot)] : [d]));
  const ancestry = (e) => (e ? [e, ...ancestry(e.parentElement ?? e.getRootNode().host)] : []);
  const style = (e) => getComputedStyle(e);
  const rect = (e) => (e === root ? new DOMRect(0, 0, innerWidth, innerHeight) : e.getBoundingClientRect());
  const visible = (e) => e.checkVisibility({ visibilityProperty: true }) && rect(e).width > 1 && !ancestry(e).some((a) => style(a).clipPath === "inset(50%)");
  const excess = (e, axis) => (axis === "X" ? e.scrollWidth - e.clientWidth : e.scrollHeight - e.clientHeight);

  /** Reports whether the wheel may scroll e. The viewport takes its overflow from html, or else from body. */
  function scrollable(e, axis) {
    const overflow = (of) => style(of)[`overflow${axis}`];
    const source = overflow(root) === "visible" ? document.body : root;
    return e === root ? !/hidden|clip/.test(overflow(source)) : e !== source && /auto|scroll/.test(overflow(e));
  }

  const scrolls = (e, axis) => excess(e, axis) > 1 && scrollable(e, axis);

  /** Returns e and the ancestors that move it when they scroll, from the inside out. */
  function chain(e) {
    const all = ancestry(e);
    const fixed = all.findIndex((a) => style(a).position === "fixed");
    return fixed < 0 ? all : all.slice(0, fixed + 1);
  }

  const elements = descendants(document);
  const boxes = elements.filter((e) => (excess(e, "X") > 1 || excess(e, "Y") > 1) && !e.matches("input, textarea, select") && visible(e));
  const positions = boxes.map((e) => [e, { top: e.scrollTop, left: e.scrollLeft, behavior: "instant" }]);
  const menus = elements.filter((e) => e.matches(MENUS) && visible(e));

  function restore() {
    for (const [e, position] of positions) e.scrollTo(position);
  }

  function checkScrolling(e) {
    if (scrolls(e, "X") && !e.matches(WIDE)) {
      const widest = descendants(e).find((d) => rect(d).right > rect(e).left + e.clientWidth + 1 && d.checkVisibility());
      report("scrolls sideways", e, `${excess(e, "X")} px${widest ? `, for ${describe(widest)}` : ""}`);
    }
    if (!scrollable(e, "Y") && e !== root && e.scrollTop > 1) report("scrolled away", e, `${e.scrollTop} px, which the wheel cannot undo`);
    if (!scrolls(e, "Y")) return;

    if (e.clientHeight < 48 && !e.matches("small")) report("scrolls in one line", e, `${excess(e, "Y")} px`);

    const outer = chain(e).find((a) => a !== e && scrolls(a, "Y"));
    const side = style(e).direction === "rtl" ? "left" : "right";
    if (outer && !menus.includes(e) && Math.abs(rect(outer)[side] - rect(e)[side]) < 20 && e.clientHeight > outer.clientHeight / 2) {
      report("two scrollbars", e, `beside that of ${describe(outer)}`);
    }
  }

  // Positioned elements that escape their scroll container make the page longer than its body.
  function checkPageEnd() {
    const beyond = root.scrollHeight - Math.max(root.clientHeight, root.offsetHeight);
    if (beyond > 1 && (scrolls(root, "Y") || root.scrollTop > 1)) report("scrolls past its end", root, `${beyond} px`);
  }

  function checkMenu(menu) {
    const scrolling = chain(menu).filter((e) => e !== menu && scrolls(e, "Y"));
    const { position } = menu.style;
    menu.style.position = "fixed";
    for (const e of scrolling.filter((e) => !scrolls(e, "Y"))) report("menu adds a scrollbar", e, describe(menu));
    menu.style.position = position;
    restore();
  }

  /** Returns the primary buttons of a form or dialog, or else its last control. A menu's last item always counts. */
  function mainButtons(owner) {
    const controls = [...owner.querySelectorAll(owner.matches("form") ? "button, [type=submit]" : "button, a[href], iframe")].filter(visible);
    const primary = controls.filter((e) => e.matches(".main, .primary"));
    return primary.length > 0 && !menus.includes(owner) ? primary : [...primary, ...controls.slice(-1)];
  }

  /** Says why the top, middle or bottom of a button cannot be clicked where it is now. */
  function obstacle(button) {
    const r = [...button.getClientRects()].at(-1);
    for (const y of [r.top + 3, r.top + r.height / 2, r.bottom - 3]) {
      const hit = button.getRootNode().elementFromPoint(r.left + r.width / 2, y);
      if (!hit) return "is outside the window";

      const overlay = hit.closest(OVERLAYS) ?? hit.shadowRoot?.querySelector(OVERLAYS);
      const excused = overlay && !overlay.contains(button) && !button.closest(MENUS);
      const transparent = style(button).pointerEvents === "none" && hit.contains(button);
      if (!button.contains(hit) && !excused && !transparent) return `is hidden by ${describe(hit)}`;
    }
  }

  // Unlike scrollIntoView, the wheel moves no box with hidden overflow, and does not leave an overlay that contains overscroll.
  function checkButton(button) {
    let why = obstacle(button);
    for (const e of chain(button)) {
      if (!why) break;
      if (!scrollable(e, "Y")) continue;

      for (const fraction of [0.5, 0.2, 0.8]) {
        if (!why) break;
        const left = e.matches(WIDE) ? rect(button).left - rect(e).left : 0;
        e.scrollBy({ left, top: rect(button).top + rect(button).height / 2 - rect(e).top - e.clientHeight * fraction, behavior: "instant" });
        why = obstacle(button);
      }
      if (e.matches(OVERLAYS) && /contain|none/.test(style(e).overscrollBehaviorY)) break;
    }

    if (why) report("out of reach", button, `“${(button.ariaLabel ?? button.textContent).replace(/\s+/g, " ").trim().slice(0, 40)}” ${why}`);
    restore();
  }

  boxes.forEach(checkScrolling);
  checkPageEnd();
  menus.forEach(checkMenu);

  const modal = elements.findLast((e) => e.matches(":modal"));
  const owners = (modal ? [modal, ...descendants(modal)] : elements).filter((e) => e.matches(`form, nav, ${OVERLAYS}`) && !e.closest("[inert]"));
  new Set(owners.flatMap(mainButtons)).forEach(checkButton);
  return [...faults];
})()
