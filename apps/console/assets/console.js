"use strict";
// The server renders all pages. This script updates the open one after a change, and handles keys.
const root = document.documentElement;
root.dataset.theme = localStorage.theme || "";
const base = root.dataset.base;  // "/", or the path behind a proxy.

let busy = false, again = false, stream = null;
let seen = Date.now(), away = false;  // The last update, and whether patctl is unreachable since.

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

// The selected row is found again by its key.
async function renew() {
  if (busy) { again = true; return; }
  if (document.querySelector("#page [data-post$='/execute']")) return;  // A plan must not change while a user reads it.
  busy = true;
  try {
    const answer = await fetch(location.href, { headers: { "X-Part": "1" }, signal: AbortSignal.timeout(8000) });
    away = false;
    if (answer.ok) {
      const part = new DOMParser().parseFromString(await answer.text(), "text/html").getElementById("page");
      const marked = document.querySelector("[data-key].on")?.dataset.key;
      match(document.getElementById("page"), part);
      document.title = part.dataset.title;
      seen = Date.now();
      if (marked) mark([...document.querySelectorAll("[data-key]")].find((row) => row.dataset.key === marked));
    }
  } catch { away = true; }  // Also for a hung server, which the stream does not notice.
  busy = false;
  tell();
  if (again) { again = false; setTimeout(renew, 1000); }
}

// Buttons that change something. An error is shown beside the button.
addEventListener("submit", async (event) => {
  const form = event.target, said = form.querySelector("output");
  if (!form.dataset.post) return;
  event.preventDefault();
  form.classList.add("sent");
  const fields = Object.fromEntries(new FormData(form));
  try {
    const answer = await fetch(form.dataset.post,
      { method: "POST", headers: { "Content-Type": "application/json", "X-Patctl": "1" }, body: JSON.stringify(fields) });
    if (answer.ok) { if (form.dataset.then) location.href = form.dataset.then; return; }
    said.textContent = await answer.text();
  } catch { said.textContent = "patctl is not responding. Check the cluster before you try again"; }
  form.classList.remove("sent");
});

function mark(row) {
  document.querySelector("[data-key].on")?.classList.remove("on");
  row?.classList.add("on");
}

// Warns that the page is out of date.
function tell() {
  const sign = document.getElementById("live"), line = document.getElementById("away");
  const age = Math.round((Date.now() - seen) / 1000), time = new Date(seen).toISOString().slice(11, 19);
  sign.classList.toggle("off", away);
  sign.lastElementChild.textContent = away ? "waiting for patctl" : "live";
  line.hidden = !away || age < 3;
  line.textContent = `patctl is not responding. This page is ${age < 120 ? age + " s" : Math.floor(age / 60) + " min"} old, from ${time} UTC.`;
}

// Browsers allow six connections per server, so hidden tabs close theirs.
function listen() {
  stream?.close();
  stream = null;
  if (document.hidden) return;
  stream = new EventSource(base + "api/v1/stream");
  stream.onopen = () => { away = false; tell(); renew(); };
  stream.onerror = () => { away = true; tell(); };
  stream.addEventListener("fleet", (event) => {
    const open = document.querySelector("[data-cluster]")?.dataset.cluster;
    if (!open || JSON.parse(event.data).changed.includes(open)) renew();
  });
}

addEventListener("DOMContentLoaded", () => {
  document.getElementById("theme").onclick = () => {
    const dark = root.dataset.theme ? root.dataset.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
    localStorage.theme = root.dataset.theme = dark ? "light" : "dark";
  };
  listen();
  setInterval(() => { if (!document.hidden) renew(); }, 10000);  // Ages and lags.
  setInterval(() => { if (away) tell(); }, 1000);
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

let before = "";
addEventListener("keydown", (event) => {
  const field = document.querySelector(".search input");
  if (event.target === field) { if (event.key === "Escape") field.blur(); return; }
  if (event.ctrlKey || event.altKey || event.metaKey) return;
  if (event.target.matches("input") || document.querySelector("dialog[open]")) return;
  const rows = [...document.querySelectorAll("[data-key]")], at = rows.findIndex((row) => row.classList.contains("on"));
  const verdicts = ["now", "verdict:unknown", "verdict:degraded", "verdict:ok", ""];
  if (event.key === "?") document.getElementById("keys").showModal();
  else if (event.key === "/") { event.preventDefault(); field.focus(); field.select(); }
  else if (event.key === "j" || event.key === "k") {
    const next = rows[Math.min(Math.max(at + (event.key === "j" ? 1 : -1), 0), rows.length - 1)];
    mark(next);
    next?.scrollIntoView({ block: "nearest" });
  } else if (event.key === "Enter" && event.target.closest("a, button")) return;  // The browser activates it.
  else if (event.key === "Enter" && at >= 0) location.href = rows[at].href || rows[at].querySelector("a").href;
  else if (event.key === "Escape" && location.pathname !== base) location.href = base;
  else if (before === "g" && event.key === "f") location.href = base;
  else if (before === "g" && event.key === "e") location.href = base + "events";
  else if (before === "g" && event.key === "a") location.href = base + "audit";
  else if (event.key === "y") document.querySelector("button.copy")?.click();
  else if (event.key >= "1" && event.key <= "5") location.href = base + "?q=" + encodeURIComponent(verdicts[event.key - 1]);
  before = event.key;
});
