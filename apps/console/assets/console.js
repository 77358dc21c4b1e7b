"use strict";
// The server renders all pages. This script updates the open one after a change, and handles keys.
const root = document.documentElement;
root.dataset.theme = localStorage.theme || "";
const base = root.dataset.base;  // "/", or the path behind a proxy.

let busy = false, again = false, stream = null;
let seen = Date.now();  // The last update.
let failure = null;  // Why the last refresh has failed.
const failures = {
  silent: { sign: "waiting for patctl", text: "patctl is not responding.", patience: 3 },
  refused: { sign: "no access", text: "Your access has ended. Reload the page to log in again.", patience: 0 },
  other: (status) => ({ sign: "not updated", text: `The update has failed (status ${status}).`, patience: 0 }),
};

// Updates an element to its new version, and keeps all equal parts with their selection, focus and scroll position.
function match(old, now) {
  for (const { name } of [...old.attributes]) if (!now.hasAttribute(name) && name !== "open") old.removeAttribute(name);
  for (const { name, value } of now.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  const key = (node) => node.dataset?.key, keyed = new Map([...old.children].filter(key).map((node) => [key(node), node]));
  let place = old.firstChild;
  for (const next of [...now.childNodes]) {
    let same = key(next) ? keyed.get(key(next)) : place;
    if (!same || same.nodeName !== next.nodeName || key(same) !== key(next)) same = null;
    if (!same) old.insertBefore(next, place);
    else {
      if (same === place) place = place.nextSibling; else old.insertBefore(same, place);
      if (same.nodeType !== Node.ELEMENT_NODE) { if (same.data !== next.data) same.data = next.data; }
      else if (!same.isEqualNode(next)) match(same, next);
    }
  }
  while (place) { const gone = place; place = place.nextSibling; gone.remove(); }
}

// A plan must not change while a user reads it.
const showsPlan = () => Boolean(document.querySelector("#page [data-post$='/execute']"));

const otherRole = () => document.querySelector(".user .chip").textContent === "viewer" ? "operator" : "viewer";

// The selected row is found again by its key.
function show(part) {
  const marked = document.querySelector("[data-key].on")?.dataset.key;
  match(document.getElementById("page"), part);
  document.title = part.dataset.title;
  seen = Date.now();
  if (marked) mark([...document.querySelectorAll("[data-key]")].find((row) => row.dataset.key === marked));
}

// Returns the failure, or null. The page of a plan only checks its access.
async function refresh() {
  const isPlan = showsPlan();
  const answer = await fetch(isPlan ? base + "icon.svg" : location.href,
    { headers: { "X-Part": "1" }, cache: "no-store", signal: AbortSignal.timeout(8000) });
  if (answer.status === 401 || answer.status === 403) return failures.refused;
  if (isPlan && answer.ok) return null;
  // A page with status 404 says what has become of a cluster or an operation.
  const part = new DOMParser().parseFromString(await answer.text(), "text/html").querySelector("#page[data-title]");
  if (!part) return failures.other(answer.status);
  show(part);
  if (answer.headers.get("X-Role") === otherRole()) location.reload();  // The user is not in the part.
  return null;
}

async function renew() {
  if (busy) { again = true; return; }
  busy = true;
  failure = await refresh().catch(() => failures.silent);  // Also for a hung server, which the stream does not notice.
  busy = false;
  tell();
  if (again) { again = false; setTimeout(renew, 1000); }
}

// Buttons that change something. An error is shown beside the button.
const sending = new WeakSet();
addEventListener("submit", async (event) => {
  const form = event.target, said = form.querySelector("output");
  if (!form.dataset.post) return;
  event.preventDefault();
  if (sending.has(form)) return;
  sending.add(form);
  form.classList.add("sent");
  const fields = Object.fromEntries(new FormData(form));
  const headers = { "Content-Type": "application/json", "X-Patctl": "1", "X-Patctl-Token": localStorage["token " + base] ?? "" };  // See link.js.
  try {
    const answer = await fetch(form.dataset.post, { method: "POST", headers, body: JSON.stringify(fields) });
    if (!answer.ok) said.textContent = await answer.text();
    else if (form.dataset.then) location.href = form.dataset.then;
    else await renew();
  } catch { said.textContent = "patctl is not responding. Check the cluster before you try again"; }
  sending.delete(form);
  form.classList.remove("sent");
});
// By the second click of a double click, the button of the next row can be in the same place.
addEventListener("click", (event) => {
  if (event.detail > 1 && event.target.closest("[data-post] button")) event.preventDefault();
});

function mark(row) {
  document.querySelector("[data-key].on")?.classList.remove("on");
  row?.classList.add("on");
}

// Shows whether the page is live, and warns if it is out of date. A hidden tab gets no updates.
function tell() {
  const sign = document.getElementById("live"), line = document.getElementById("away");
  const age = Math.round((Date.now() - seen) / 1000), time = new Date(seen).toISOString().slice(11, 19);
  const isLive = !failure && !showsPlan() && age < 30;
  sign.classList.toggle("off", !isLive);
  sign.lastElementChild.textContent = isLive ? "live" : failure?.sign ?? `as of ${time} UTC`;
  line.hidden = !failure || age < failure.patience;
  if (failure) line.textContent = `${failure.text} This page is ${age < 120 ? age + " s" : Math.floor(age / 60) + " min"} old, from ${time} UTC.`;
}

// Browsers allow six connections per server, so hidden tabs close theirs.
function listen() {
  stream?.close();
  stream = null;
  if (document.hidden) return;
  stream = new EventSource(base + "api/v1/stream");
  stream.onopen = stream.onerror = renew;
  stream.addEventListener("fleet", (event) => {
    const open = document.querySelector("[data-cluster]")?.dataset.cluster;
    // An empty path is a change of a DCS, such as a removed cluster.
    if (!open || JSON.parse(event.data).changed.some((path) => path === open || path === "")) renew();
  });
}

addEventListener("DOMContentLoaded", () => {
  document.getElementById("theme").onclick = () => {
    const dark = root.dataset.theme ? root.dataset.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
    localStorage.theme = root.dataset.theme = dark ? "light" : "dark";
  };
  listen();
  tell();
  setInterval(() => {
    if (document.hidden) return;
    renew();  // Ages and lags.
    if (stream?.readyState === EventSource.CLOSED) listen();  // A browser gives up after an error status.
  }, 10000);
  setInterval(tell, 1000);
});
addEventListener("visibilitychange", listen);

// Without TLS, only pages of localhost can use the clipboard API.
async function copy(button) {
  const code = button.parentElement.querySelector("code");
  try { await navigator.clipboard.writeText(code.textContent); }
  catch { getSelection().selectAllChildren(code); document.execCommand("copy"); }
  button.classList.add("done");
  setTimeout(() => button.classList.remove("done"), 1500);
}
addEventListener("click", (event) => {
  const button = event.target.closest("button.copy");
  if (button) copy(button);
});

// Esc returns to the clusters with their last search.
addEventListener("pageshow", () => { if (location.pathname === base) sessionStorage.search = location.search; });

let before = "";
addEventListener("keydown", (event) => {
  const field = document.querySelector(".search input");
  if (event.target === field) {
    if (event.key === "Escape") { event.preventDefault(); field.blur(); }  // The browser would empty the field.
    return;
  }
  if (event.ctrlKey || event.altKey || event.metaKey) return;
  if (event.target.matches("input") || document.querySelector("dialog[open]")) return;
  const rows = [...document.querySelectorAll("[data-key]")], at = rows.findIndex((row) => row.classList.contains("on"));
  const verdicts = ["now", "verdict:unknown", "verdict:degraded", "verdict:ok", ""];
  if (event.key === "?") document.getElementById("keys").showModal();
  else if (event.key === "/") { event.preventDefault(); field.focus(); field.select(); }
  else if (event.key === "j" || event.key === "k") {
    const next = rows[Math.min(Math.max(at + (event.key === "j" ? 1 : -1), 0), rows.length - 1)];
    mark(next);
    if (next) document.activeElement.blur();  // Enter opens this row, not a link that had the focus.
    next?.scrollIntoView({ block: "nearest" });
  } else if (event.key === "Enter" && event.target.closest("a, button")) return;  // The browser activates it.
  else if (event.key === "Enter" && at >= 0) location.href = rows[at].href || rows[at].querySelector("a").href;
  else if (event.key === "Escape" && location.pathname !== base) location.href = base + (sessionStorage.search ?? "");
  else if (before === "g" && event.key === "f") location.href = base;
  else if (before === "g" && event.key === "e") location.href = base + "events";
  else if (before === "g" && event.key === "a") location.href = base + "audit";
  else if (event.key === "y") document.querySelector("button.copy")?.click();
  else if (event.key >= "1" && event.key <= "5") location.href = base + "?q=" + encodeURIComponent(verdicts[event.key - 1]);
  before = event.key;
});
