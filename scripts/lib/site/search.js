// Removes filler words from a search. The theme takes each word as a prefix, so "rebuild a replica" would find "alerts" and "add".
// This script runs before the theme starts its search worker, which receives each query in the field `data` of a message.
{
  const fillers = new Set(
    "a an and are at be can did do does for from how i if in is it me my of on or the to what when where which why with".split(" "));

  const withoutFillers = query => query.split(/\s+/).filter(word => !fillers.has(word.toLowerCase())).join(" ").trim() || query;

  window.Worker = class extends window.Worker {
    postMessage(message) {
      super.postMessage(typeof message.data === "string" ? { ...message, data: withoutFillers(message.data) } : message);
    }
  };
}
